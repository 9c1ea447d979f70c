// Whether a step's editor holds its scratch copy, and what the learner is trying with it.
import * as Records from '../answers/records.js';
import * as Scratch from '../answers/scratch.js';
import { button, make } from '../common/make.js';
import { parseStored } from '../common/values.js';

export class Experiment {
  /** Null while the editor holds the graded answer. @type {ExperimentGoal | null} */
  goal = null;
  #purpose = make('span');

  /** @param {ExerciseStep} step @param {() => void} onSwitch Called once the goal has changed. */
  constructor(step, onSwitch) {
    this.step = step;
    this.onSwitch = onSwitch;
    this.copy = Scratch.open(step);
    this.banner = make(
      'div',
      { className: 'scratch-banner' },
      make('p', {}, make('b', {}, 'Scratch copy', this.#purpose, '.'), ' It is saved, but never graded or submitted.'),
      button('Back to your graded answer', () => this.switchTo(null)),
    );
    // Otherwise a reload would put the graded answer under the hands of someone who is still experimenting.
    this.key = `dsr.scratch:${location.pathname}#${step.kind}`;
    this.#setGoal(this.#remembered());
  }

  /** @param {ExperimentGoal | null} goal */
  switchTo(goal) {
    if (!this.goal) Scratch.reload(this.step, this.copy);
    this.#setGoal(goal);
    this.onSwitch();
  }

  /** @param {ExperimentGoal | null} goal */
  #setGoal(goal) {
    this.goal = goal;
    this.banner.hidden = !goal;
    this.#purpose.textContent =
      goal?.kind === 'customers' ? `, trying for ${goal.graded.asked}` : ', for the claim’s scenario';
    try {
      if (goal) sessionStorage.setItem(this.key, JSON.stringify({ schema: 1, goal }));
      else sessionStorage.removeItem(this.key);
    } catch {
      // Storage is blocked, so a reload loses the copy too.
    }
  }

  #remembered() {
    const { id, customers } = this.step;
    const { passing, claim } = Records.step(id);
    try {
      return parseStored(sessionStorage.getItem(this.key), (/** @type {{goal: ExperimentGoal}} */ { goal }) => {
        // The learner may have deleted their data since, or the book may have changed.
        const isPossible = goal.kind === 'claim' ? claim : customers && goal.graded.rows.length;
        return isPossible && (passing ?? Scratch.storedText(id)) !== undefined ? goal : null;
      });
    } catch {
      return null;
    }
  }
}
