// Measures the scratch copy in the claim's scenario, and shows the result beside the committed one.
import * as Records from '../answers/records.js';
import { make } from '../common/make.js';
import * as Dom from './dom.js';
import { LaterResult, redraw } from './later-result.js';
import * as Runner from './runner.js';
/** @import { Experiment } from './experiment.js' */

/** @param {string} label @param {string} value */
const entry = (label, value) => make('div', {}, make('dt', {}, label), make('dd', {}, value));

export class ClaimRerun {
  element = make('div', { className: 'claim-rerun', tabIndex: -1 });
  /** @type {LaterResult<TestOutcome>} */
  #outcome;

  /** @param {ExerciseStep} step @param {Experiment} experiment @param {(text: string) => void} announce */
  constructor(step, experiment, announce) {
    this.step = step;
    this.experiment = experiment;
    this.#outcome = new LaterResult(
      ({ source }, signal) => Runner.measureClaim(Runner.submission(step, source), signal),
      outcome => {
        this.#draw();
        if (!outcome) return;
        const result = outcome.verdict.measurement?.text ?? 'no result';
        announce(`In the claim’s scenario, the scratch copy gets ${result}. Your claim measured ${this.#claim?.text}.`);
      },
    );
  }

  /** Before the commit, a rerun would give away the answer. */
  get #claim() {
    return this.experiment.goal?.kind === 'claim' ? Records.step(this.step.id).claim : undefined;
  }

  /** A copy that fails the step is measured too, because that may be the price of doing better here. @param {StepRun} [run] */
  show(run) {
    const hasVerdict = run?.isScratch && ['passes', 'fails'].includes(run.state);
    this.#outcome.follow(this.#claim && hasVerdict ? run : undefined);
  }

  #draw() {
    const [claim, verdict] = [this.#claim, this.#outcome.value?.verdict];
    if (!claim) return this.element.replaceChildren();
    const stopped = verdict && !verdict.measurement ? `The scratch copy did not finish: ${verdict.observed}` : '';
    redraw(
      this.element,
      make('h4', {}, 'In the claim’s scenario'),
      make('dl', {}, entry('When you committed', claim.text), entry('Scratch copy', verdict?.measurement?.text ?? '–')),
      verdict ? stopped && make('p', {}, ...Dom.withCode(stopped)) : this.#outcome.placeholder('the claim’s scenario'),
      Dom.note(...Dom.withCode(this.step.claim?.question ?? '')),
    );
  }
}
