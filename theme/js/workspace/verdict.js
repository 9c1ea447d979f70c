// Renders what came of a run: an error, a failure with its diagnosis, or a pass.
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';
/** @import { PageError } from '../answers/downloads.js' */

const { capitalise, withCode, note, listing } = Dom;
/** @type {Record<PageErrorKind, string>} */
const NOT_JUDGED = {
  download: 'a download failed',
  outdated: 'the book has been updated',
  timeout: 'the run took too long',
  memory: 'the simulator ran out of memory',
  browser: 'this browser can’t run the simulator',
  internal: 'the page hit an error',
};

/** Describes a test, even one that the page's data doesn't list. @param {ExerciseStep} step @param {string} test */
export function checkOf({ checks }, test) {
  const check = checks?.find(each => each.test === test);
  const words = capitalise(test.replaceAll('_', ' '));
  const title = words.replace(/\b(iops|lifo|slo)(?=s?\b)/gi, acronym => acronym.toUpperCase());
  return { title, about: check && check.about !== words ? check.about : '', limits: check?.limits ?? [] };
}

/** @param {ExerciseStep} step */
export const nounForTests = ({ kind }) => (kind === 'calculate' ? 'checks' : 'scenarios');

/** Undefined if the test got no verdict. @param {TestOutcome[] | undefined} outcomes @param {string} test */
export const passedIn = (outcomes, test) =>
  outcomes?.find(({ verdict }) => verdict.test === test && verdict.kind !== 'todo')?.verdict.passed;

/** @param {boolean | undefined} passed @param {string} title @param {...(Node | string)} children */
export const box = (passed, title, ...children) =>
  make(
    'div',
    { className: 'workspace-verdict', 'data-tone': Dom.toneOf(passed) },
    make('h4', {}, Dom.mark(passed), ...withCode(title)),
    ...children,
  );

/** @param {CodeProblem} problem @param {ResultActions} actions */
const placeOf = (problem, { goTo }) =>
  problem.line ? [button(`Line ${problem.line}`, () => goTo(problem), 'link'), ': '] : [];

/** @param {CodeProblem} problem @param {ResultActions} actions */
const located = (problem, actions) =>
  make('p', { className: 'workspace-problem' }, ...placeOf(problem, actions), ...withCode(problem.message));

/** @param {CodeProblem} problem @param {ResultActions} actions */
function rejection(problem, actions) {
  if (problem.kind === 'invalid') return box(false, 'Does not compile', located(problem, actions));
  return box(
    undefined,
    'Not judged: the page can’t run this code',
    located(problem, actions),
    note(
      'Check the line for a mistake first. The page runs a ',
      make('a', { href: '../../rust-you-need.html#rust-in-the-browser' }, 'subset of Rust'),
      ', so if the code is valid, write it another way, or ',
      button('download the file', actions.download, 'link'),
      ' and check it with ',
      make('a', { href: '../../setup.html' }, 'the toolchain'),
      '.',
    ),
  );
}

/** @param {PageError} error @param {() => void} retry */
export const notJudged = ({ kind, message }, retry) =>
  box(
    undefined,
    `Not judged: ${NOT_JUDGED[kind]}`,
    make('p', {}, message),
    note('This doesn’t count as an attempt.'),
    make(
      'p',
      { className: 'answer-actions' },
      kind === 'outdated' ? button('Reload the page', () => location.reload(), 'btn') : '',
      button('Try again', retry),
    ),
  );

/** Each `todo!` outside a comment. @param {string} source @returns {CodeProblem[]} */
const todos = source =>
  source.split('\n').flatMap((text, index) => {
    const match = /todo!(?:\("([^"]*))?/.exec(text.split('//')[0]);
    return match ? { kind: 'todo', line: index + 1, column: match.index + 1, message: match[1] ?? '`todo!`' } : [];
  });

/** @param {TestOutcome[]} outcomes */
const warnings = outcomes =>
  [...new Set(outcomes.flatMap(({ verdict }) => verdict.warnings ?? []))].map(text =>
    make('p', { className: 'answer-warnings' }, make('b', {}, 'Warning: '), ...withCode(text)),
  );

/**
 * What one test found.
 * @param {ExerciseStep} step @param {TestOutcome} outcome @param {ResultActions} actions
 */
export function findings(step, outcome, actions) {
  const { verdict, lines, objectives, fault } = outcome;
  if (verdict.passed) return [verdict.observed && make('p', {}, ...withCode(verdict.observed)), ...warnings([outcome])];
  const shown = verdict.diagnosis_pending ? lines.slice(0, 1) : [...lines];
  if (objectives && !step.scorecard) shown.push({ label: 'objectives', text: objectives });
  // The verdict usually quotes the fault, so only its place is left to add.
  const quoting = fault && shown.find(({ text }) => text.includes(fault.message));
  const entries = shown.map(line => {
    const place = fault && line === quoting ? placeOf(fault, actions) : [];
    return make(
      'div',
      {},
      make('dt', {}, capitalise(line.label)),
      ' ',
      make('dd', {}, ...place, ...withCode(line.text)),
    );
  });
  return [make('dl', {}, ...entries), fault?.line && !quoting ? located(fault, actions) : ''];
}

/** What a passing answer pays, and where the design takes that further. @param {ExerciseStep} step @param {StepRun} run */
function price({ seeAlso }, { card }) {
  const link = seeAlso && make('a', { href: `#workspace-${seeAlso.step}` }, `Open the ${seeAlso.step} step`);
  return [
    card?.price ? make('p', { className: 'workspace-price' }, ...withCode(card.price)) : '',
    link ? make('p', {}, ...withCode(seeAlso.text.trim()), ' ', link) : '',
  ];
}

/**
 * @param {ExerciseStep} step @param {StepRun} run
 * @param {Node | string} changes Only a pass includes them, because a failure is shown before they are known.
 * @param {ResultActions} actions
 */
export function render(step, run, changes, actions) {
  const { state, tests, outcomes, rejected, failure } = run;
  if (rejected) return rejection(rejected, actions);
  if (state === 'not-written') {
    return box(
      undefined,
      outcomes.some(({ verdict }) => verdict.passed) ? 'Right so far' : 'Not written yet',
      note(...withCode('Replace each `todo!(…)` with your code.')),
      ...todos(run.source).map(todo => located(todo, actions)),
    );
  }
  if (failure) {
    const { scenario, test } = failure.verdict;
    const where = scenario?.headline ?? scenario?.description ?? `“${checkOf(step, test).title}”`;
    const fails = run.isScratch ? 'The scratch copy fails' : run.isStarter ? 'The starter fails' : 'Fails';
    return box(false, `${fails} ${where}`, ...findings(step, failure, actions));
  }
  if (step.kind === 'attack')
    return box(true, 'Passes: your attack meets the task’s conditions', ...warnings(outcomes));
  const passes = run.isScratch ? 'The scratch copy passes' : 'Passes';
  return box(
    true,
    tests === 1 ? passes : `${passes} ${tests === 2 ? 'both' : `all ${tests}`} ${nounForTests(step)}`,
    ...price(step, run),
    changes,
    ...warnings(outcomes),
  );
}

/** @param {string | undefined} text What the answer printed. */
export const output = text => (text ? [make('h4', {}, 'Output'), listing('Output', [text])] : []);
