// Illustrates a figure's text with a moment from every run, for paper and for the exported book.
import { make } from '../common/make.js';
import { exactReading } from './clock.js';
import { drawLegend, drawingOf, readData } from './drawings.js';
import { STRIP_HEIGHT, moved, svg, text } from './svg.js';

/** The widths of the PDF's text block and of a small e-reader, in CSS pixels. */
const WIDTHS = { wide: 620, narrow: 340 };
const GAP = 20;

/** @param {(width: number) => Sketch} draw @param {string} label */
function atBothWidths(draw, label) {
  const versions = Object.entries(WIDTHS).map(([className, width]) =>
    make('div', { className, innerHTML: svg(draw(width), width, label) }),
  );
  return make('div', { className: 'drawing live-still' }, ...versions);
}

/** Adds the stills, unless the figure has them. @param {Element} figure */
export function addStills(figure) {
  const data = readData(figure);
  const drawing = drawingOf(data);
  if (!drawing || !data.time || figure.querySelector('.live-still')) return;
  const { until } = data.time;
  // A system has rows of its own, which an unlabelled strip would seem to continue. Its strip's title is short.
  const [noteTitle, stripTitle] = data.system ? ['', drawing.stripTitle] : [drawing.stripTitle, ''];
  const note = `Each picture shows one moment of a run, above a strip for the whole run. ${noteTitle}`;
  const legend = `Legend: ${data.legend.map(([, words]) => words).join('; ')}.`;
  figure
    .querySelector('.live-positions')
    ?.before(
      make('p', { className: 'live-still' }, note),
      data.legend.length ? atBothWidths(width => drawLegend(data, drawing, width), legend) : '',
    );

  figure.querySelectorAll('.live-position').forEach((item, index) => {
    const { label, runs, still } = data.positions[index];
    const time = still ?? until;
    const draw = (/** @type {number} */ width) => {
      const each = (width - GAP * (runs.length - 1)) / runs.length;
      const stages = runs.map((run, side) => drawing.stage(run, data.sides[side] ?? label, time, each));
      const stripTop = stages[0].height + (stripTitle ? 26 : 6);
      const columns = runs.map((run, side) => {
        const strip = moved(0, stripTop, drawing.strip(run, until, each).body);
        return moved(side * (each + GAP), 0, stages[side].body + strip);
      });
      const title = stripTitle && text(0, stripTop - 4, stripTitle, 'strong');
      return { body: columns.join('') + title, height: stripTop + STRIP_HEIGHT };
    };
    const moment = `At ${exactReading(time, drawing.unit)}`;
    item.append(
      make('p', { className: 'live-still', innerHTML: `<i>${moment}.</i> ${drawing.narrate?.(runs[0], time) ?? ''}` }),
      atBothWidths(draw, `${moment}: ${label}. The text above describes it.`),
    );
  });
}
