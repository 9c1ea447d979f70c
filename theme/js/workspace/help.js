// A step's hints, reference listings and solution, revealed by the same rules as in the terminal.
import * as Records from '../answers/records.js';
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';
import * as Editor from './editor.js';

const { disclosure, listing, note, spoilerGate, withCode } = Dom;
const { rustListing } = Editor;

/** @param {ExerciseStep} step @param {() => boolean} isRecorded Whether a hint goes into the progress. @returns {WorkspaceTab} */
export function hintsTab({ id, kind, hints }, isRecorded = () => true) {
  const spoiled = kind === 'predict' ? 'the reasoning' : 'the whole solution';
  const shown = make('ol', { className: 'workspace-hints' });
  const next = button('', () => {
    const taken = shown.children.length + 1;
    if (isRecorded()) Records.recordHints(id, taken);
    render(taken);
    [...shown.querySelectorAll('li')].at(-1)?.focus();
  });

  function render(taken = Records.record(id).hints) {
    const added = hints.slice(shown.children.length, taken);
    shown.append(...added.map(hint => make('li', { tabIndex: -1 }, ...withCode(hint.trim()))));
    const number = shown.children.length + 1;
    next.textContent = `Show hint ${number} of ${hints.length}${number === hints.length ? ` (gives away ${spoiled})` : ''}`;
    next.hidden = shown.children.length === hints.length;
  }

  Dom.live(render);
  const introduction = note(`Hint 1 is a question, hint 2 is the idea, and hint 3 gives away ${spoiled}.`);
  return { name: 'Hints', element: make('div', {}, introduction, shown, make('p', {}, next)) };
}

/** @param {string} name @param {string} introduction @param {string} source @returns {WorkspaceTab} */
function listingTab(name, introduction, source) {
  const element = make('div');
  return { name, element, onShow: () => element.replaceChildren(note(introduction), rustListing(name, source)) };
}

/**
 * Leaves out comment lines, which would bury the differences in the code.
 * @param {string} yours @param {string} ours
 */
function differences(yours, ours) {
  const [before, after] = [yours, ours].map(source =>
    source
      .replace(/^ *\/\/.*\n/gm, '')
      .trim()
      .split(/ *\n/),
  );
  const changes = dsr.codemirror.diffArrays(before, after, { maxEditLength: 1000 });
  if (!changes) return [note('The files are too different to compare.')];
  if (!changes.some(change => change.added || change.removed)) return [note('Your code is identical to ours.')];
  const lines = changes.map(({ added, removed, value }) => {
    const prefixed = (/** @type {string} */ sign) => value.map(line => `${sign} ${line}\n`).join('');
    if (added) return make('ins', {}, prefixed('+'));
    return removed ? make('del', {}, prefixed('−')) : prefixed(' ');
  });
  return [note('− only in yours · + only in ours · comments omitted'), listing('Differences', lines)];
}

/** @param {string} source */
function alternative(source) {
  const summary = /^(?:\/\/! .*\n)+/.exec(source)?.[0].replace(/^\/\/! /gm, '') ?? 'Another approach';
  return disclosure(summary, rustListing('Alternative solution', source));
}

/** @param {ExerciseStep} step @param {() => string} source @returns {WorkspaceTab} */
function solutionTab({ id, solution, alternatives, libraries }, source) {
  const element = make('div');
  const diff = make('div');
  const comparison = disclosure('Compare with your answer', diff);
  const compare = () => comparison.open && diff.replaceChildren(...differences(source(), solution));
  comparison.addEventListener('toggle', compare);
  Records.onChange(compare);

  function reveal() {
    if (!Records.wasSolved(id)) Records.recordSolutionShown(id);
    element.replaceChildren(
      rustListing('Our solution', solution),
      comparison,
      alternatives.length ? make('h4', {}, 'Alternative solutions') : '',
      ...alternatives.map(alternative),
      libraries ? make('h4', {}, 'Models of real libraries') : '',
      ...(libraries?.models ?? []).map(({ name, source }) => disclosure(name, rustListing(name, source))),
    );
  }

  function onShow() {
    const warning =
      'You haven’t solved this step yet, so try the hints first. ' +
      'If you look now, your progress will record that you saw the solution.';
    if (Records.wasSolved(id) || Records.record(id).solution_shown) reveal();
    else spoilerGate(element, [warning], 'Show the solution anyway', reveal);
  }

  return { name: 'Solution', element, onShow };
}

/**
 * @param {ExerciseStep} step
 * @param {{source: () => string, isGraded: () => boolean}} editor Describes the code in the editor.
 * @returns {WorkspaceTab[]}
 */
export function tabs(step, { source, isGraded }) {
  // The ignored tests, for the claim and the customers, don't decide whether the step passes.
  const tests = step.tests.replace(/\n(?:\/\/.*\n)*#\[test\]\n#\[ignore[^]*?\n}\n/g, '');
  return [
    hintsTab(step, isGraded),
    listingTab(
      'API',
      'The types and functions that this step uses. The editor completes and explains them too.',
      step.api.replace(/^ *#\[serde.*\n|, (?:Des|S)erialize/gm, '') || '// This step uses only Rust’s built-in types.',
    ),
    listingTab('Tests', 'Run checks your answer with these tests.', tests),
    solutionTab(step, source),
  ];
}
