// Simulates a goal's scenarios, and reports only on the latest settings.
import { getEngine } from '../engine.js';
import { SEED } from './judge.js';

/** The name under which a worker keeps a goal's run apart from the full lab's. */
const LAB = 'goal';
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** @typedef {{kind: string, token: number | null, picture: GoalPicture, more: boolean, error: string}} Message */

export class GoalRunner {
  /** Each scenario's latest picture. @type {(GoalPicture | undefined)[]} */
  pictures = [];
  /** @type {boolean[]} */
  #finished = [];
  #token = 0;
  #width = 0;
  #number;
  #onPicture;
  #onError;
  #engines;

  /**
   * @param {string} number The design.
   * @param {number} scenarios
   * @param {{onPicture: () => void, onError: (message: string) => void}} listeners
   */
  constructor(number, scenarios, { onPicture, onError }) {
    this.#number = number;
    this.#onPicture = onPicture;
    this.#onError = onError;
    // The first scenario uses the full lab's worker. The others get their own, so that all run in parallel.
    this.#engines = Array.from({ length: scenarios }, (_, index) => getEngine(number, index ? `${LAB}-${index}` : ''));
    for (const [index, engine] of this.#engines.entries())
      engine.listeners.set(LAB, (/** @type {Message} */ message) => this.#receive(index, message));
  }

  /** Every scenario's picture, once they have all finished. */
  get finishedRuns() {
    const isDone = this.#engines.every((_, index) => this.#finished[index]);
    return isDone ? /** @type {GoalPicture[]} */ (this.pictures) : undefined;
  }

  /**
   * Replaces any runs in progress.
   * @param {GoalSettings[]} runs One for each scenario.
   * @param {string[]} [series] The names in the charts.
   */
  async start(runs, series) {
    const token = this.#forget();
    try {
      await Promise.all(this.#engines.map(engine => engine.load()));
    } catch (error) {
      if (token === this.#token) this.#onError(/** @type {Error} */ (error).message);
      return;
    }
    if (token !== this.#token) return;
    const run = { kind: 'run', lab: LAB, number: this.#number, token, seed: SEED, width: this.#width, series };
    for (const [index, engine] of this.#engines.entries())
      engine.tell({ ...run, knobs: runs[index], calm: reducedMotion.matches });
  }

  stop() {
    this.#forget();
    for (const engine of this.#engines) engine.tell({ kind: 'close', lab: LAB });
  }

  /** Redraws the charts. @param {number} width */
  resize(width) {
    this.#width = width;
    for (const engine of this.#engines) engine.tell({ kind: 'width', lab: LAB, width });
  }

  /** Discards the results so far, and any that are on their way. Returns the next runs' token. */
  #forget() {
    this.pictures = [];
    this.#finished = [];
    return ++this.#token;
  }

  /** @param {number} index @param {Message} message */
  #receive(index, { kind, token, picture, more, error }) {
    // A worker that has crashed sends no token.
    if (token !== null && token !== this.#token) return;
    if (kind === 'error') {
      this.stop();
      this.#onError(error);
      return;
    }
    this.pictures[index] = picture;
    this.#finished[index] = !more;
    this.#onPicture();
  }
}
