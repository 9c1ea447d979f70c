// Where the parts of a queue go. Attempts travel from the callers on the left to the workers on the right. The lane in
// front of the workers holds one timeout's worth of work, and a longer queue piles up behind it.
import { clamp } from '../svg.js';

/** Below this width, the lane has two rows and the callers have no box. */
const NARROW = 560;
const MAX_PILE_HEIGHT = 76;

/**
 * What a figure's runs share, so that all of them are drawn to one scale.
 * @typedef {object} Scale
 * @property {number} longest The most attempts in any queue.
 * @property {number} roomFor The most attempts that this stage must hold. A baseline's can be lower than the others'.
 * @property {number} peakLoad The highest load, in attempts/s.
 * @property {boolean} hasTray Whether any attempt backs off or is rejected, which needs a row below the queue.
 */

/** @typedef {ReturnType<typeof layOut>} Layout */

/**
 * The largest spacing, up to `pitch`, at which the figure's longest pile fits, and the rows that `count` marks then need.
 * @param {number} longest @param {number} count @param {number} room @param {number} pitch
 */
function fitPile(longest, count, room, pitch) {
  let spacing = pitch;
  const rowsFor = (/** @type {number} */ marks) =>
    Math.max(1, Math.ceil(marks / Math.max(1, Math.floor(room / spacing) - 1)));
  while (spacing > 1 && rowsFor(longest) * spacing > MAX_PILE_HEIGHT) spacing -= 0.1;
  return { rows: Math.max(rowsFor(count), Math.min(rowsFor(longest), 3)), pitch: spacing };
}

/** @param {import('./run.js').QueueRun} run @param {Scale} scale @param {number} width */
export function layOut(run, scale, width) {
  const isNarrow = width < NARROW;
  const [left, worker] = isNarrow ? [4, width - 46] : [86, width - 112];
  const front = worker - 27;
  const laneLength = Math.round(run.capacity * run.timeout);
  const laneRows = isNarrow ? 2 : 1;
  const pitch = Math.min(14, (0.42 * (front - left) * laneRows) / laneLength);
  const line = front - ((laneLength - 0.5) / laneRows) * pitch - (isNarrow ? 3 : 0);
  const room = line - left - (isNarrow ? 14 : 34);
  const pile = fitPile(scale.longest - laneLength, scale.roomFor - laneLength, room, pitch);
  const half = Math.max((pile.rows * pile.pitch) / 2 + 4, 21);
  const top = isNarrow ? 46 : 54;
  const [middle, bottom] = [top + half, top + 2 * half];

  /** @type {(index: number, place: number) => number[]} */
  const inLane = (index, place) => [
    front - (index / laneRows) * pitch,
    middle + ((place % laneRows) - (laneRows - 1) / 2) * pitch,
  ];
  /** @type {(index: number, place: number) => number[]} */
  const inPile = (index, place) => [
    line - (0.8 + (index - laneLength) / pile.rows) * pile.pitch,
    middle + ((place % pile.rows) - (pile.rows - 1) / 2) * pile.pitch,
  ];
  /** @type {(from: number[], to: number[], fraction: number) => number[]} */
  const between = (from, to, fraction) => from.map((start, axis) => start + (to[axis] - start) * fraction);

  /**
   * The centre and size of a queued attempt. Its row follows from its place, so it moves in a straight line.
   * @param {number} index How many attempts are ahead of it. It is fractional while the queue moves up.
   * @param {number} place
   */
  function slot(index, place) {
    const size = 0.8 * (index > laneLength - 0.5 ? pile.pitch : pitch);
    const lane = inLane(clamp(index, 0, laneLength - 1), place);
    const [x, y] =
      index >= laneLength
        ? inPile(index, place)
        : index < 0
          ? between(lane, [worker, middle], clamp(-index))
          : between(lane, inPile(laneLength, place), clamp(index - laneLength + 1));
    return { x, y, size };
  }

  const gate = run.limit === null ? null : slot(run.limit, 0).x - (isNarrow ? 5 : 3);
  const tray = bottom + 35;
  const end = bottom + (scale.hasTray ? 50 : 26);
  return { width, isNarrow, left, worker, line, top, middle, bottom, tray, end, gate, slot, lane: laneRows * pitch };
}
