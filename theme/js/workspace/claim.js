// The claim that follows a pass: asks for an interval, measures the answer and commits both, like `cargo learn claim`.
import * as Records from '../answers/records.js';
import { button, make } from '../common/make.js';
import { claimOutcome } from '../common/marking.js';
import * as typed from '../common/typed.js';
import { widthRule } from '../worksheets/intervals.js';
import * as Dom from './dom.js';
import * as Runner from './runner.js';
import * as Simulator from './simulator.js';
/** @import { Experiment } from './experiment.js' */

/** @typedef {ExerciseStep & {claim: StepClaim, given: ExerciseStep['rivals'][0]}} ClaimStep */

/** The panel's one line while it is folded. @param {CommittedClaim} [committed] */
function headline(committed) {
  if (!committed) return 'predict a new scenario';
  const { interval, value, text } = committed;
  return `${text}, ${claimOutcome(Number(value), text, interval).side} your interval`;
}

/** @param {ClaimStep} step @param {CommittedClaim} committed @param {Experiment} experiment */
function resultOf({ claim, rivals }, { interval, value, text, unit }, experiment) {
  const { side, detail } = claimOutcome(Number(value), text, interval);
  const result = detail === null ? text : `${text} (${typed.withUnit(typed.forDisplay(detail), unit)})`;
  const outcome = `Your claim measured ${result}, which is ${side} your interval of ${typed.interval(interval, unit)}.`;
  const results = rivals.flatMap(rival => [make('dt', {}, rival.name), make('dd', {}, rival.claim.text)]);
  return make(
    'div',
    {},
    make('p', { className: 'answer-summary', tabIndex: -1 }, make('b', {}, outcome)),
    make('dl', {}, ...results),
    make('p', {}, ...Dom.withCode(claim.explanation)),
    make(
      'p',
      { className: 'claim-again' },
      button('Edit and rerun in this scenario', () => experiment.switchTo({ kind: 'claim' })),
    ),
    make(
      'p',
      { className: 'answer-note' },
      'This is the result at the time of your claim. It is included when you export, and no rerun changes it.',
    ),
  );
}

/** @param {ClaimStep} step @param {string} source @param {AbortSignal} signal */
async function measure(step, source, signal) {
  const { verdict } = await Runner.measureClaim(Runner.submission(step, source), signal);
  if (verdict.measurement) return verdict.measurement;
  throw new Error(`your answer did not run in the claim’s scenario (${verdict.observed})`);
}

/** @param {ClaimStep} step @param {Draft} draft @param {Experiment} experiment */
function claimForm(step, draft, experiment) {
  const [{ unit }, { scale }] = [step.given.claim, step.claim];
  const status = make('p', { role: 'status' });
  const [low, high] = ['low', 'high'].map(name =>
    make('input', {
      type: 'text',
      name,
      inputMode: 'decimal',
      autocomplete: 'off',
      maxLength: 40,
      required: true,
    }),
  );
  const actions = make('span', { className: 'answer-actions' });
  const review = make('button', { className: 'btn' }, 'Commit claim…');
  const form = make(
    'form',
    {},
    make(
      'div',
      { className: 'answer-actions' },
      make('label', {}, 'Your 90% interval: from ', low, make('span', { className: 'sr' }, ` ${unit}`)),
      make('label', {}, 'to ', high, ` ${unit}`),
      actions,
    ),
    status,
    make('p', { className: 'answer-note' }, `${widthRule(scale)} A miss doesn’t undo your pass.`),
  );

  /** @param {string} message @param {...HTMLElement} buttons */
  function show(message, ...buttons) {
    const hadFocus = actions.contains(document.activeElement);
    status.className = '';
    status.replaceChildren(...Dom.withCode(message));
    actions.replaceChildren(...buttons);
    low.readOnly = high.readOnly = !buttons.includes(review);
    // The last button is the safe one, so pressing Enter twice commits nothing.
    if (hadFocus || low.readOnly) buttons.at(-1)?.focus();
  }

  /** @param {Error} error */
  function showError(error) {
    const cause = error.name === 'AbortError' ? 'you cancelled the measurement' : error.message.replace(/\.$/, '');
    show(`Nothing was committed: ${cause}.`, review);
    status.className = 'answer-error';
  }

  /** @param {number[]} interval */
  async function commit(interval) {
    const controller = new AbortController();
    show(
      'Measuring your answer…',
      button('Cancel', () => controller.abort()),
    );
    Records.commitClaim(step.id, { ...(await measure(step, draft.text, controller.signal)), interval });
  }

  async function confirmInterval() {
    // The simulator explains whatever the page can't read, and knows some more units.
    const [from, to] = [low.value, high.value].map(text => {
      const { value } = typed.read(text, unit, scale === 'share' ? 100 : Infinity);
      return value === undefined ? text : typed.bare(value);
    });
    const request = { low: from, high: to, unit, scale };
    const progress = Dom.progress('Checking the interval…');
    status.replaceChildren(progress.element);
    await Simulator.load({ onProgress: progress.downloading });
    const { interval, problem } = await Simulator.send('interval', request);
    if (problem) throw new Error(problem);
    const answer = `your graded answer${experiment.goal ? ', not the scratch copy' : ''}`;
    show(
      `Commit ${typed.interval(interval, unit)} for ${answer}? You can’t change it afterwards.`,
      button('Commit', () => commit(interval).catch(showError), 'btn'),
      button('Go back', () => show('', review)),
    );
  }

  form.addEventListener('submit', (/** @type {Event} */ event) => {
    event.preventDefault();
    confirmInterval().catch(showError);
  });
  show('', review);
  return form;
}

/**
 * Its parent must hide it unless the draft passes.
 * @param {ExerciseStep} step @param {StepClaim} claim @param {Draft} draft The graded answer. @param {Experiment} experiment
 */
export function panel(step, claim, draft, experiment) {
  const given = step.rivals.find(({ name }) => name === claim.against);
  // A new design has no comparisons until its first verification.
  if (!given) return null;
  const body = make('div');
  // The line is often at the bottom of the pane, where it would unfold out of sight.
  const onclick = () => requestAnimationFrame(() => summary.parentElement?.scrollIntoView({ block: 'nearest' }));
  /** @type {HTMLElement} */
  const summary = make('summary', { onclick });
  /** @type {string | undefined} */
  let shown = '';
  Dom.live(() => {
    const committed = Records.step(step.id).claim;
    if (JSON.stringify(committed) === shown) return;
    shown = JSON.stringify(committed);
    const hadFocus = body.contains(document.activeElement);
    const claimStep = { ...step, claim, given };
    summary.replaceChildren(make('b', {}, 'Claim:'), ` ${headline(committed)}`);
    body.replaceChildren(
      committed ? resultOf(claimStep, committed, experiment) : claimForm(claimStep, draft, experiment),
    );
    if (hadFocus) body.querySelector('p')?.focus();
  });
  const about = step.scorecard?.compare.find(({ name }) => name === given.name)?.about;
  const comparison = `For comparison, an answer called “${given.name}” gets ${given.claim.text}.${about ? ` (${about})` : ''}`;
  return make(
    'details',
    { className: 'answer-panel claim-panel', id: `workspace-${step.kind}-claim` },
    summary,
    make('p', {}, ...Dom.withCode(`${claim.question} ${comparison}`)),
    body,
  );
}
