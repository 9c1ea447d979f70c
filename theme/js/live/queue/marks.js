// Draws one mark for each attempt: backing off, on its way, queued, being served, or just finished.
import { Layers, clamp, cross, disc, round, square, tick } from '../svg.js';

// These are simulated seconds. They only pace the marks' movements, which take no time in the recording.
const FLIGHT = 0.55;
const STEP_UP = 0.1;
const EXIT = 1.1;
const DISCARD = 1.5;
/** The backoff that puts a retry at the far end of the tray. */
const LONGEST_BACKOFF = 20;

/** @param {number} fraction */
const ease = fraction => fraction * fraction * (3 - 2 * fraction);

/** @param {boolean} isRetry @param {number} x @param {number} y @param {number} size */
export const shape = (isRetry, x, y, size) => (isRetry ? square(x, y, size * 0.88) : disc(x, y, size));

/**
 * Returns the marks, and what the labels need to know about them.
 * @param {import('./run.js').QueueRun} run @param {import('./layout.js').Layout} layout @param {number} time
 */
export function drawMarks(run, layout, time) {
  const { width, isNarrow, left, worker, top, middle, bottom, tray, gate, slot } = layout;
  const layers = new Layers(['trail', 'timed-out', 'retry', 'first', 'tick', 'cross']);
  /** The x coordinates of the queued attempts. @type {{timedOut: number[], waiting: number[]}} */
  const queued = { timedOut: [], waiting: [] };
  const seen = { backingOff: 0, rejected: 0, useful: 0, wasted: 0 };
  const small = isNarrow ? 5.5 : 7.5;
  let served = 0;
  for (const { isRejected, started } of run.attempts)
    if (!isRejected) served += ease(clamp((time - started) / STEP_UP + 1));

  run.attempts.forEach((attempt, number) => {
    const { place, isRetry, isRejected, decided, sent, started, finished, timedOut } = attempt;
    const hasTimedOut = time >= timedOut;
    /** @type {(x: number, y: number, size: number) => void} */
    const mark = (x, y, size) =>
      layers.add(hasTimedOut ? 'timed-out' : isRetry ? 'retry' : 'first', shape(isRetry, x, y, size));
    // Multiples of the golden ratio spread the marks evenly, and give the same picture every time.
    const scatter = ((number * 0.618) % 1) - 0.5;

    if (time < sent - FLIGHT) {
      if (time < decided) return;
      const remaining = clamp((sent - FLIGHT - time) / LONGEST_BACKOFF);
      mark(left + 8 + remaining * (worker - left - 70), tray + scatter * 18, small);
      seen.backingOff++;
    } else if (time < sent) {
      const { x, y, size } = slot(Math.max(0, place - served), place);
      const [toX, toY] = isRejected ? [(gate ?? x) - 9, middle] : [x, y];
      const [fromX, fromY] = [
        isNarrow ? left : left - 8,
        sent - decided > FLIGHT ? tray : middle + scatter * (bottom - top) * 0.5,
      ];
      const at = (/** @type {number} */ f) => [fromX + (toX - fromX) * f, fromY + (toY - fromY) * ease(f)].map(round);
      const progress = 1 - (sent - time) / FLIGHT;
      const [nowX, nowY] = at(progress);
      // It is small and has a trail, so that a still doesn't show it as queued.
      mark(nowX, nowY, Math.min(size, small));
      layers.add('trail', `M${nowX} ${nowY}L${at(Math.max(0, progress - Math.min(0.3, 26 / Math.abs(toX - fromX))))}`);
    } else if (isRejected) {
      if (time >= sent + DISCARD) return;
      layers.add(
        'cross',
        cross(rejectedFrom(layout) - ((time - sent) / DISCARD) * (isNarrow ? 70 : 130), tray + scatter * 16, 6),
      );
      seen.rejected++;
    } else if (time < started) {
      const { x, y, size } = slot(place - served, place);
      mark(x, y, size);
      queued[hasTimedOut ? 'timedOut' : 'waiting'].push(x);
    } else if (time < finished) {
      mark(worker, middle, 17);
    } else if (time < finished + EXIT) {
      const [x, y] = [worker + 25 + ((time - finished) / EXIT) * (width - worker - 31), middle + scatter * 22];
      if (hasTimedOut) mark(x, y, small);
      else layers.add('tick', tick(x, y));
      seen[hasTimedOut ? 'wasted' : 'useful']++;
    }
  });
  return { body: String(layers), ...queued, ...seen };
}

/** Where rejected attempts land in the tray. @param {import('./layout.js').Layout} layout */
export const rejectedFrom = ({ gate, left, isNarrow }) => Math.max(gate ?? 0, left + (isNarrow ? 76 : 60)) - 6;
