// Replays a run of the warm-up in its diagram and chart.
import { make } from '../common/make.js';

/** The chart's range, in seconds since the hang began. */
const [FROM, TO] = [-7, 33];
/** Animation that lasts more than 5 s would need a pause button (WCAG 2.2.2). */
const REPLAY_MS = 4800;
/** The gauge has a row for each server, up to this many. */
const MAX_ROWS = 8;

export class Replay {
  /** @param {HTMLElement} root @param {number} workersPerServer @param {number} duration of the hang, in seconds */
  constructor(root, workersPerServer, duration) {
    this.find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (root.querySelector(selector));
    this.workersPerServer = workersPerServer;
    this.system = this.find('.warm-up-system');
    this.workers = this.find('.warm-up-workers');
    this.bars = this.find('.warm-up-bars');
    this.workers.style.setProperty('--columns', String(workersPerServer));
    Object.assign(this.find('.warm-up-hang').style, this.#span(0, duration));
  }

  /** @param {number} from @param {number} to */
  #span(from, to) {
    return { left: `${(100 * (from - FROM)) / (TO - FROM)}%`, width: `${(100 * (to - from)) / (TO - FROM)}%` };
  }

  /** Clears the last run, and draws idle workers. @param {number} servers */
  reset(servers) {
    const cells = Math.min(servers || MAX_ROWS, MAX_ROWS) * this.workersPerServer;
    this.workers.replaceChildren(...Array.from({ length: cells }, () => make('i')));
    this.bars.replaceChildren();
    this.system.classList.remove('is-hung', 'is-saturated');
    this.find('[data-show=clock]').textContent = '';
  }

  /** Shows that there is no run to replay. @param {number} servers */
  showOverload(servers) {
    this.reset(servers);
    this.find('[data-show=load]').textContent = 'overloaded';
    this.find('[data-show=health]').textContent = 'healthy';
    this.find('.warm-up-plot').ariaLabel = 'An empty chart, because the hang was not simulated.';
  }

  /** Ends on the last second of the hang, which is the moment that the result describes. @param {WarmUpRun} run @param {number} servers */
  async play(run, servers) {
    this.reset(servers);
    const samples = run.samples.filter(({ seconds }) => seconds > FROM && seconds <= TO);
    const isAnimated = !matchMedia('(prefers-reduced-motion: reduce)').matches;
    const start = performance.now();
    this.system.classList.toggle('is-playing', isAnimated);
    for (const [i, sample] of samples.entries()) {
      const bar = make('i');
      Object.assign(bar.style, this.#span(samples[i - 1]?.seconds ?? FROM, sample.seconds));
      if (sample.onTime !== null) bar.style.setProperty('--on-time', `${100 * sample.onTime}%`);
      this.bars.append(bar);
      this.#show(sample, run.duration);
      const wait = start + (REPLAY_MS * (i + 1)) / samples.length - performance.now();
      if (isAnimated && wait > 0) await new Promise(resolve => setTimeout(resolve, wait));
    }
    this.system.classList.remove('is-playing');
    this.#show(samples.findLast(({ seconds }) => seconds <= run.duration) ?? samples[0], run.duration);
    const points = samples.filter(({ seconds, onTime }) => seconds % 5 === 0 && onTime !== null);
    const values = points.map(({ seconds, onTime }) => `${Math.round(100 * Number(onTime))}% at ${seconds} s`);
    this.find('.warm-up-plot').ariaLabel =
      `Pages loaded within 1 s, by seconds since the hang began: ${values.join(', ')}.`;
  }

  /** @param {WarmUpSample} sample @param {number} duration */
  #show(sample, duration) {
    const { seconds, utilisation, queued } = sample;
    const isHung = seconds > 0 && seconds <= duration;
    const cells = [...this.workers.children];
    const rows = cells.length / this.workersPerServer;
    // Fill column by column, because the load is spread over the servers.
    cells.forEach((cell, i) => {
      const rank = (i % this.workersPerServer) * rows + Math.floor(i / this.workersPerServer);
      cell.classList.toggle('is-busy', rank < Math.round(utilisation * cells.length));
    });
    this.system.classList.toggle('is-hung', isHung);
    this.system.classList.toggle('is-saturated', isSaturated(sample));
    // One server can have a short queue while others are idle, which would look like a contradiction here.
    const queue = isSaturated(sample) ? `, ${Math.round(queued).toLocaleString('en-GB')} queued` : '';
    this.find('[data-show=load]').textContent = `${Math.round(100 * utilisation)}% busy${queue}`;
    this.find('[data-show=health]').textContent = isHung ? 'hung' : 'healthy';
    this.find('[data-show=clock]').textContent =
      seconds <= 0 ? 'before the hang' : isHung ? `${seconds} s into the hang` : 'after the hang';
  }
}

/** Whether requests find hardly any free worker. @param {WarmUpSample} sample */
export const isSaturated = ({ utilisation }) => utilisation > 0.9;
