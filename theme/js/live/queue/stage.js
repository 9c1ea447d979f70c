// Draws a queue at one moment. Its parts are labelled in place, so that a still explains itself.
import { box, clamp, path, round, text, widthOf } from '../svg.js';
import { layOut } from './layout.js';
import { drawMarks, rejectedFrom } from './marks.js';
import { loadAt, rateOf } from './run.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./run.js').QueueRun} QueueRun */
/** @typedef {ReturnType<typeof drawMarks>} Marks */

/** A group of fewer marks gets no label, which would only flicker. */
const LABELLED_GROUP = 4;
const GAUGE_WIDTH = 150;

const limitLabelEnd = (/** @type {number} */ gate) => Math.max(gate + 4, widthOf('Queue limit'));

/** The callers, the lane and its limits. @param {QueueRun} run @param {Layout} layout @param {Marks} marks */
function drawQueue(run, { isNarrow, left, worker, line, top, middle, bottom, gate, lane }, marks) {
  const back = Math.min(line, ...marks.timedOut, ...marks.waiting) - 6;
  let body = path(`M${isNarrow ? left : left - 14} ${round(middle)}H${round(line)}`, 'axis');
  body += path(box(line, middle - lane / 2 - 4, worker - 18 - line, lane + 8), 'lane');
  if (back < line - 8) body += path(box(back, top, line - back, bottom - top), 'overflow');
  if (!isNarrow)
    body +=
      path(box(1, middle - 18, left - 16, 36), 'part') +
      text((left - 14) / 2, middle + 4.5, 'Callers', 'middle strong');
  body += path(`M${round(line)} ${top - 26}V${round(bottom)}`, 'limit');
  body += text(line + 6, top - 16, `${run.timeout} s of work = the timeout`);
  if (gate !== null) {
    body += path(box(gate - 4, top, 4, bottom - top + 6), 'solid');
    body += text(limitLabelEnd(gate), bottom + 19, 'Queue limit', 'end strong');
  }
  return body;
}

/** @param {QueueRun} run @param {Layout} layout @param {Marks} marks @param {number} time */
function drawWorker({ stall }, { width, isNarrow, worker, middle }, { useful, wasted }, time) {
  const isStalled = stall !== null && stall[0] <= time && time < stall[1];
  const [state, words] = isStalled
    ? ['stalled', 'Stalled']
    : wasted > useful
      ? ['wasted', 'Wasted work']
      : ['useful', 'Useful work'];
  const tone = `end strong ${state === 'useful' ? 'good' : 'bad'}`;
  return (
    path(box(worker - 18, middle - 18, 36, 36), `part worker ${state}`) +
    text(worker, middle - 23, 'Worker', 'middle strong') +
    text(width - 1, isNarrow ? middle + 33 : middle - 23, isNarrow ? words.split(' ')[0] : words, tone)
  );
}

/**
 * The feedback loop, from where attempts time out back to the callers. It thickens with the rate of retries.
 * @param {QueueRun} run @param {Layout} layout @param {Marks} marks @param {number} time
 */
function drawLoop(run, { isNarrow, left, line, top, middle }, { timedOut }, time) {
  const retries = rateOf(run, ({ isRetry, decided }) => (isRetry ? decided : Infinity), time - 4, time);
  if (retries < 0.1 * run.capacity || !timedOut.length) return '';
  const [to, tip] = isNarrow ? [left + 3, top + 10] : [(left - 14) / 2, middle - 19];
  const from = clamp(Math.min(...timedOut), left + 34, line - 14);
  const thickness = round(Math.min(4.5, 1 + (2 * retries) / run.capacity));
  return (
    `<path d="M${round(from)} ${top}q0-8-8-8H${to + 8}q-8 0-8 8V${round(tip - 7)}" class="loop" stroke-width="${thickness}"/>` +
    path(`M${to - 6} ${round(tip - 9)}h12l-6 9z`, 'retry') +
    text(isNarrow ? 0 : to, top - 16, isNarrow ? 'Failures → retries' : 'Failures cause retries', 'strong retries')
  );
}

/** Names the two parts of a backlog, and what is in the tray. @param {Layout} layout @param {Marks} marks */
function drawLabels(layout, { timedOut, waiting, backingOff, rejected }) {
  const { width, isNarrow, left, worker, bottom, tray, gate } = layout;
  const centreOf = (/** @type {number[]} */ xs) => (Math.min(...xs) + Math.max(...xs)) / 2;
  const bracket = (/** @type {number[]} */ xs) =>
    path(`M${round(Math.min(...xs) - 3)} ${round(bottom + 2)}v4H${round(Math.max(...xs) + 3)}v-4`, 'bracket');
  let body = '';
  if (timedOut.length >= LABELLED_GROUP) {
    const [timedOutWords, waitingWords] = [isNarrow ? 'Callers gone' : 'Callers have gone', 'Still waiting'];
    const [timedOutWidth, waitingWidth] = [timedOutWords, waitingWords].map(widthOf);
    // The queue limit's label takes the place of the second.
    const hasWaiting = waiting.length >= LABELLED_GROUP && gate === null;
    const earliest = gate === null ? (hasWaiting ? waitingWidth + 6 : 0) : limitLabelEnd(gate) + 8;
    const timedOutX = clamp(centreOf(timedOut) - timedOutWidth / 2, earliest, worker - 8 - timedOutWidth);
    body += bracket(timedOut) + text(timedOutX, bottom + 19, timedOutWords, 'ink');
    if (hasWaiting) {
      const waitingX = clamp(centreOf(waiting) - waitingWidth / 2, 0, timedOutX - waitingWidth - 6);
      body += bracket(waiting) + text(waitingX, bottom + 19, waitingWords, 'ink');
    }
  }
  if (backingOff) body += text(isNarrow ? width - 1 : left - 6, tray + 4, 'Backing off', 'end retries');
  if (rejected) body += text(rejectedFrom(layout) + 10, tray + 4, 'Rejected', 'bad');
  return body;
}

/**
 * Compares the recent load with the capacity.
 * @param {QueueRun} run @param {number} peak @param {number} time @param {number} right @param {number} y
 */
function drawLoad(run, peak, time, right, y) {
  const load = loadAt(run, time);
  const start = right - GAUGE_WIDTH;
  const lengthOf = (/** @type {number} */ rate) => GAUGE_WIDTH * clamp(rate / Math.max(peak, 1.5 * run.capacity));
  const tick = start + lengthOf(run.capacity);
  const isOver = Math.round(load) > run.capacity;
  return (
    text(start - 7, y + 9, `Load: ${Math.round(load)} attempts/s`, `end digits ${isOver ? 'strong bad' : 'ink'}`) +
    path(box(start, y, GAUGE_WIDTH, 10), 'track') +
    path(box(start, y, lengthOf(load), 10), isOver ? 'failed' : 'enough') +
    path(box(tick - 1, y - 3, 2, 16), 'solid') +
    text(tick, y - 5, `capacity: ${round(run.capacity)}`, 'middle')
  );
}

/**
 * @param {QueueRun} run @param {import('./layout.js').Scale} scale @param {string} title
 * @param {number} time @param {number} width @returns {Sketch}
 */
export function drawStage(run, scale, title, time, width) {
  const layout = layOut(run, scale, width);
  const { isNarrow, end } = layout;
  const marks = drawMarks(run, layout, time);
  const body =
    text(0, isNarrow ? 13 : 20, title, 'title') +
    drawLoad(run, scale.peakLoad, time, width - 1, isNarrow ? end + 13 : 15) +
    drawQueue(run, layout, marks) +
    drawWorker(run, layout, marks, time) +
    drawLoop(run, layout, marks, time) +
    drawLabels(layout, marks) +
    marks.body;
  return { body, height: isNarrow ? end + 28 : end };
}
