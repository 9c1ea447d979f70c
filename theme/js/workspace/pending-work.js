// The line below a failure that says what is still to come, or what was stopped.
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';
import { redraw } from './later-result.js';
import * as Verdict from './verdict.js';
/** @import { PageError } from '../answers/downloads.js' */

/** @param {ExerciseStep} step @param {StepResult} result */
export const finishedSoFar = (step, { outcomes, tests }) =>
  `${outcomes.length} of ${tests} ${Verdict.nounForTests(step)}`;

export class PendingWork {
  element = make('div', { className: 'workspace-pending', tabIndex: -1 });
  #progress = Dom.progress();
  #cancelButton;

  /** @param {ExerciseStep} step @param {() => void} cancel */
  constructor(step, cancel) {
    this.step = step;
    this.#cancelButton = button('Cancel', cancel, 'link');
  }

  /** @param {StepResult} result */
  showRunning({ pending, outcomes, tests }) {
    if (pending === 'tests') {
      this.#progress.set(`Running the other ${Verdict.nounForTests(this.step)}…`, {
        done: outcomes.length,
        total: tests,
      });
    } else {
      this.#progress.set('Changing one setting at a time to find the cause…', { done: 0, total: 0 });
    }
    // Moving the button would take the focus from it.
    if (!this.element.contains(this.#cancelButton)) redraw(this.element, this.#progress.element, this.#cancelButton);
  }

  /** @param {StepResult} result @param {PageError} [error] The reason, unless the work was cancelled. */
  showStopped(result, error) {
    const what =
      result.pending === 'tests'
        ? `Stopped after ${finishedSoFar(this.step, result)}.`
        : 'Stopped before finding the cause.';
    redraw(this.element, Dom.note(`${what} ${error?.message ?? 'Press Run to start again.'}`));
  }

  clear() {
    redraw(this.element);
  }
}
