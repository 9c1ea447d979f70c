// A measurement that follows a verdict, so that the verdict doesn't wait for it.
import { PageError } from '../answers/downloads.js';
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';

/** Keeps the focus where it was or, if that control has gone, on the panel. @param {HTMLElement} panel @param {...(Node | string)} parts */
export function redraw(panel, ...parts) {
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  const hadFocus = panel.contains(focused);
  panel.replaceChildren(...parts);
  if (hadFocus) (focused.isConnected ? focused : panel).focus({ preventScroll: true });
}

/** @template T */
export class LaterResult {
  /** Finished measurements, so that returning to the graded answer needs no run. @type {WeakMap<StepRun, T>} */
  #finished = new WeakMap();
  /** @type {{run: StepRun, controller: AbortController, error?: PageError} | undefined} */
  #current;

  /**
   * @param {(run: StepRun, signal: AbortSignal) => Promise<T>} measure
   * @param {(value?: T) => void} onChange Receives the value, if it has just arrived.
   */
  constructor(measure, onChange) {
    this.measure = measure;
    this.onChange = onChange;
  }

  get value() {
    return this.#current && this.#finished.get(this.#current.run);
  }

  /** Abandons any earlier measurement. @param {StepRun} [run] */
  follow(run) {
    // A failure is shown again once it has been diagnosed.
    if (run && run.source === this.#current?.run.source && !this.#current.error) return;
    this.#current?.controller.abort();
    const current = (this.#current = run && { run, controller: new AbortController() });
    this.onChange();
    if (current && !this.#finished.has(current.run)) void this.#start(current);
  }

  /** What to show until there is a value. @param {string} subject Such as "the customers". */
  placeholder(subject) {
    const { run, error } = this.#current ?? {};
    if (!run) return '';
    if (!error) return Dom.progress(`Checking ${subject}…`).element;
    const retry = button('Try again', () => this.follow(run), 'link');
    return make('p', {}, `Could not check ${subject}. ${error.message} `, retry);
  }

  /** @param {{run: StepRun, controller: AbortController, error?: PageError}} current */
  async #start(current) {
    try {
      this.#finished.set(current.run, await this.measure(current.run, current.controller.signal));
    } catch (error) {
      current.error = PageError.from(error);
    }
    if (current === this.#current) this.onChange(this.value);
  }
}
