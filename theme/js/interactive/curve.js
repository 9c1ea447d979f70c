// Moves a curve's marker and numbers through the samples that the build embedded.
import { all, one } from './dom.js';

/** @param {HTMLElement} marker @param {number} index @param {string} text */
function moveMarker(marker, index, text) {
  const [x, y, badgeX, badgeY] = String(marker.dataset.positions).split(' ')[index].split(',');
  const [line, dot, badge] = marker.children;
  line.setAttribute('x1', x);
  line.setAttribute('x2', x);
  line.setAttribute('y1', y);
  dot.setAttribute('cx', x);
  dot.setAttribute('cy', y);
  badge.setAttribute('transform', `translate(${badgeX} ${badgeY})`);
  one(badge, 'text').textContent = text;
}

/** @param {HTMLElement} panel */
export function enhanceCurve(panel) {
  const slider = /** @type {HTMLInputElement} */ (one(panel, '[type=range]'));
  /** @type {Record<string, string[]>} */
  const columns = JSON.parse(String(slider.dataset.columns));
  const [values, sentences, markers] = ['value', 'first', 'positions'].map(name => all(panel, `[data-${name}]`));

  function show() {
    const index = slider.valueAsNumber;
    for (const value of values) value.textContent = columns[String(value.dataset.value)][index];
    const current = sentences.findLast(sentence => Number(sentence.dataset.first) <= index);
    for (const sentence of sentences) sentence.hidden = sentence !== current;
    for (const marker of markers) moveMarker(marker, index, columns.y[index]);
    slider.setAttribute('aria-valuetext', columns.x[index]);
    slider.parentElement?.style.setProperty('--at', String(index / Number(slider.max)));
  }

  slider.addEventListener('input', show);
  show();
}
