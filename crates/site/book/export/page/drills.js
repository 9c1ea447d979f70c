// Turns a drill's form into a written question, and gives its charts a fixed size.
import { all, one, retag } from './dom.js';

/** A chart's size, and the position of its plot among the axes' labels. */
const CHART = { viewBox: '0 0 146 88', x: '28', y: '10', width: '108' };

/** @param {HTMLElement} plot */
function fixSize(plot) {
  const chart = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  chart.setAttribute('viewBox', CHART.viewBox);
  chart.ariaLabel = plot.ariaLabel;
  for (const name of /** @type {const} */ (['x', 'y', 'width'])) plot.setAttribute(name, CHART[name]);
  plot.setAttribute('overflow', 'visible');
  // SVG 1.1, which EPUB uses, doesn't have this attribute.
  for (const line of all(plot, 'path')) line.removeAttribute('vector-effect');
  plot.replaceWith(chart);
  chart.append(plot);
}

/** @param {HTMLElement} main */
export function adaptDrill(main) {
  for (const form of all(main, '.drill-diagnosis')) {
    all(main, '.panel-chart').forEach(fixSize);
    for (const input of all(form, 'input')) input.replaceWith('☐');
    for (const option of all(form, '.answer-option')) retag(option, 'p');
    const offline = one(main, '.drill-offline');
    const advice = 'To check your diagnosis and try repairs, use the web edition or run ';
    offline.replaceChildren(advice, one(offline, 'code'), '.');
    // The heading belongs on the debrief's own page.
    one(main, '.drill-debrief').prepend(one(main, '#debrief'));
  }
}
