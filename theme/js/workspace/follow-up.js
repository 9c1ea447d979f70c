// What comes below a verdict: the customers, the claim and its reruns, and the link to the next step.
import * as Status from '../answers/status.js';
import { make } from '../common/make.js';
import { ClaimRerun } from './claim-rerun.js';
import * as Claim from './claim.js';
import { Customers } from './customers.js';
/** @import { Experiment } from './experiment.js' */

const librariesLink = () =>
  make(
    'p',
    {},
    'Optional, 10 min: ',
    make('a', { href: '#libraries' }, 'see how real libraries do in these scenarios'),
    '.',
  );

export class FollowUp {
  /** Reads out the results that arrive after the verdict. It must stay outside the tabs, which can be hidden. */
  announcer = make('div', { className: 'sr', 'aria-live': 'polite' });
  /** @type {StepRun | undefined} */
  #run;

  /** @param {ExerciseStep} step @param {Draft} draft @param {Experiment} experiment @param {HTMLElement} nextLink */
  constructor(step, draft, experiment, nextLink) {
    this.step = step;
    this.draft = draft;
    this.experiment = experiment;
    const announce = (/** @type {string} */ text) => this.announcer.replaceChildren(text);
    this.measures = [
      step.customers ? new Customers(step, step.customers, experiment, announce) : [],
      step.claim ? new ClaimRerun(step, experiment, announce) : [],
    ].flat();
    this.claim = step.claim && Claim.panel(step, step.claim, draft, experiment);
    this.measured = make('div', {}, ...this.measures.map(({ element }) => element));
    this.onwards = make('div', {}, this.claim ?? '', step.libraries ? librariesLink() : '', nextLink);
    this.element = make('div', {}, this.measured, this.onwards);
  }

  /** Starts the measurements that follow a run, and abandons those of any other. @param {StepRun} [run] */
  show(run) {
    this.#run = run;
    if (!run) this.announcer.replaceChildren();
    for (const each of this.measures) each.show(run);
  }

  /** @param {boolean} isRunning */
  refresh(isRunning) {
    const isSolved = Status.of(this.step) === 'solved';
    // "Try" starts from the graded answer, so the customers' figures must be that answer's.
    const isCurrent = isSolved && this.#run?.source === this.draft.text;
    this.measured.hidden = this.experiment.goal ? isRunning && !this.#run : isRunning || !isCurrent;
    // Below a scratch copy's failure, these would come between the diagnosis and its example.
    this.onwards.hidden = isRunning || !isSolved || Boolean(this.#run?.isScratch && this.#run.state !== 'passes');
  }

  /** @param {boolean} isOpen */
  setClaimOpen(isOpen) {
    if (this.claim) this.claim.open = isOpen;
  }
}
