// What the page, its printout and the exported book share: a figure's data, its drawing and its legend.
import { gridDrawing } from './grid.js';
import { queueDrawing } from './queue/drawing.js';
import { text, widthOf } from './svg.js';
import { systemDrawing } from './system/drawing.js';

const DRAWINGS = { system: systemDrawing, queue: queueDrawing, grid: gridDrawing };

/** @param {Element} figure @returns {LiveData} */
export const readData = figure => JSON.parse(figure.querySelector('script')?.textContent ?? '');

/** Returns null for a chart, which the build has already drawn. @param {LiveData} data */
export const drawingOf = data =>
  data.drawing === 'chart' || !data.time ? null : DRAWINGS[data.drawing](data, data.time);

/** @param {LiveData} data @param {LiveDrawing} drawing @param {number} width @returns {Sketch} */
export function drawLegend({ legend }, drawing, width) {
  const lineHeight = 19;
  let [x, y, body] = [0, 10, ''];
  for (const [look, words] of legend) {
    const entryWidth = 19 + 0.92 * widthOf(words);
    if (x > 0 && x + entryWidth > width) [x, y] = [0, y + lineHeight];
    body += (drawing.swatch?.(look, x + 7, y) ?? '') + text(x + 19, y + 4.5, words);
    x += entryWidth + 24;
  }
  return { body, height: y + 10 };
}
