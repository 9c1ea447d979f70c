// The queue drawing: its stage, its two kinds of strip and its legend's marks.
import { Layers, STRIP_HEIGHT, box, path, round } from '../svg.js';
import { shape } from './marks.js';
import { failedAt, loadAt, rateOf, succeededAt, unpack } from './run.js';
import { drawStage } from './stage.js';

/** @typedef {import('./run.js').QueueRun} QueueRun */
/** @typedef {(attempt: import('./run.js').Attempt) => number} TimeOf */

/**
 * Each strip has bars for two rates. Its first is drawn upwards from the axis, and its second either hangs below the
 * axis or is stacked on the first.
 * @type {Record<string, {title: string, bars: number, isStacked: boolean, series: [string, TimeOf][]}>}
 */
const STRIPS = {
  outcomes: {
    title: 'Attempts that succeed (bars up) and fail (bars down). The stall is shaded.',
    bars: 40,
    isStacked: false,
    series: [
      ['succeeded', succeededAt],
      ['failed', failedAt],
    ],
  },
  load: {
    title: 'Load: first attempts, with retries on top. The dashed line is the capacity.',
    bars: 15,
    isStacked: true,
    series: [
      ['first', ({ isRetry, sent }) => (isRetry ? Infinity : sent)],
      ['retry', ({ isRetry, sent }) => (isRetry ? sent : Infinity)],
    ],
  },
};

/** A burst above this multiple of the capacity is cut off, or it would flatten every other bar. */
const TALLEST_BAR = 3;

/** @param {LiveData} data @param {LiveTimes} times @returns {LiveDrawing} */
export function queueDrawing(data, { from, until }) {
  const unpacked = new Map(
    data.positions.flatMap(({ runs }) => runs.map(run => [run, unpack(/** @type {QueueRecording} */ (run.recording))])),
  );
  const runs = [...unpacked.values()];
  const queueOf = (/** @type {LiveRun} */ run) => /** @type {QueueRun} */ (unpacked.get(run));
  const { title, bars, isStacked, series } = STRIPS[data.plot];
  const period = (until - from) / bars;
  const ends = Array.from({ length: bars }, (_, index) => from + (index + 1) * period);
  const rates = new Map(
    runs.map(run => [
      run,
      ends.map(end =>
        series.map(([, timeOf]) => Math.min(rateOf(run, timeOf, end - period, end), TALLEST_BAR * run.capacity)),
      ),
    ]),
  );
  const longest = Math.max(...runs.map(run => run.longest));
  const baseline = data.positions.find(({ isBaseline }) => isBaseline)?.runs[0];
  const scale = {
    longest,
    peakLoad: Math.max(...runs.flatMap(run => ends.map(end => loadAt(run, end)))),
    hasTray: runs.some(run => run.attempts.some(({ isRejected, decided, sent }) => isRejected || decided < sent)),
  };
  const allRates = [...rates.values()].flat();
  const [highestFirst, highestSecond] = [0, 1].map(index => Math.max(...allRates.map(pair => pair[index])));
  const highest = isStacked ? Math.max(...allRates.map(([a, b]) => a + b)) : highestFirst + highestSecond;

  return {
    unit: 's',
    stripTitle: title,
    stage: (run, name, time, width) =>
      drawStage(
        queueOf(run),
        { ...scale, roomFor: run === baseline ? queueOf(run).longest : longest },
        name,
        time,
        width,
      ),
    swatch: (look, x, y) => path(shape(look === 'retry', x, y, 10), look === 'gone' ? 'timed-out' : look),
    strip(liveRun, time, width) {
      const run = queueOf(liveRun);
      const xOf = (/** @type {number} */ at) => ((at - from) / (until - from)) * width;
      const heightOf = (/** @type {number} */ rate) => (rate / Math.max(highest, run.capacity)) * (STRIP_HEIGHT - 2);
      const axis = isStacked ? STRIP_HEIGHT : heightOf(highestFirst) + 1;
      const layers = new Layers(series.map(([name]) => name));
      rates.get(run)?.forEach((pair, index) => {
        if (ends[index] > time + 1e-6) return;
        const [first, second] = pair.map(heightOf);
        const [x, barWidth] = [xOf(ends[index] - period) + 0.7, width / bars - 1.4];
        layers.add(series[0][0], box(x, axis - first, barWidth, first));
        layers.add(series[1][0], box(x, isStacked ? axis - first - second - 1 : axis + 1, barWidth, second));
      });
      const stall = run.stall ? box(xOf(run.stall[0]), 0, xOf(run.stall[1]) - xOf(run.stall[0]), STRIP_HEIGHT) : '';
      const capacity = isStacked ? `M0 ${round(axis - heightOf(run.capacity))}H${width}` : '';
      const body =
        path(stall, 'track') + path(`M0 ${round(axis + 0.5)}H${width}`, 'axis') + layers + path(capacity, 'limit');
      return { body, height: STRIP_HEIGHT };
    },
  };
}
