// A system's marks. They are the queue's and the grid's, with the same meanings.
import { LAYERS as GRID_LAYERS, addMachine } from '../grid.js';
import { shape } from '../queue/marks.js';
import { Layers, clamp, cross, square, tick } from '../svg.js';

/** @type {Record<SystemMark, (layers: Layers, x: number, y: number, size: number) => void>} */
const MARKS = {
  request: (layers, x, y, size) => layers.add('first', shape(false, x, y, size)),
  retry: (layers, x, y, size) => layers.add('retry', shape(true, x, y, size)),
  'timed-out': (layers, x, y, size) => layers.add('timed-out', shape(false, x, y, size)),
  success: (layers, x, y) => layers.add('tick', tick(x, y)),
  failure: (layers, x, y, size) => layers.add('cross', cross(x, y, 0.75 * size)),
  stored: (layers, x, y, size) => addMachine(layers, 'healthy', x, y, size),
  unreplicated: (layers, x, y, size) => addMachine(layers, 'flagged', x, y, size),
  lost: (layers, x, y, size) => addMachine(layers, 'broken', x, y, size),
  empty: (layers, x, y, size) => layers.add('vacant', square(x, y, size - 1)),
};

/**
 * The size for a mark that stands for less than the others do, so that it is neither hidden nor exaggerated.
 * @param {number} fraction @param {number} size
 */
export const sizeFor = (fraction, size) => size * Math.sqrt(clamp(fraction, 0.3));

/** Any amount gets at least one mark. @param {number} amount In marks. */
export const countFor = amount => amount && Math.max(1, Math.round(amount));

export class Marks extends Layers {
  constructor() {
    super([...GRID_LAYERS, 'vacant', 'timed-out', 'retry', 'tick', 'cross']);
  }

  /** @param {SystemMark} mark @param {number} x @param {number} y @param {number} size */
  place(mark, x, y, size) {
    MARKS[mark](this, x, y, size);
  }
}
