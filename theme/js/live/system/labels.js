// Writes a system's labels next to what they name, and keeps neighbours apart.
import { text, widthOf } from '../svg.js';

/** @typedef {import('./frame.js').Label} Label */

export const LINE_HEIGHT = 14;
const SPACE_BETWEEN = 8;

/** @param {number} x @param {number} y @param {Label} label */
export const write = (x, y, { words, tone }, classes = 'ink') =>
  words ? text(x, y, words, `digits ${classes}${tone ? ` strong ${tone}` : ''}`) : '';

/**
 * Moves items along a line, keeping their order, until none overlap and all are between two ends.
 * @param {{centre: number, size: number}[]} items @param {number} low @param {number} high
 * @returns {number[]} Their centres.
 */
export function spread(items, low, high) {
  let edge = low;
  const centres = items.map(({ centre, size }) => (edge = Math.max(edge, centre - size / 2) + size) - size / 2);
  edge = high;
  for (let index = items.length - 1; index >= 0; index--) {
    centres[index] = Math.min(centres[index], edge - items[index].size / 2);
    edge = centres[index] - items[index].size / 2;
  }
  return centres;
}

/**
 * Writes labels in a row, each as near as possible to its `centre`.
 * @param {(Label & {centre: number})[]} labels From left to right.
 * @param {number} y @param {number} left @param {number} right
 */
export function writeRow(labels, y, left, right) {
  const shown = labels.filter(({ words }) => words);
  const items = shown.map(({ words, centre }) => ({ centre, size: widthOf(words) + SPACE_BETWEEN }));
  const centres = spread(items, left - SPACE_BETWEEN / 2, right + SPACE_BETWEEN / 2);
  return shown.map((label, index) => write(centres[index], y, label, 'middle ink')).join('');
}
