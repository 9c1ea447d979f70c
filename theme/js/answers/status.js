// The status of a step's current text. A pass by any other text doesn't count here, whereas the sidebar counts every
// step that has ever passed, as the terminal does.
import { store } from '../common/store.js';
import { shortView } from '../short-version/view.js';
import * as Designs from './designs.js';
import * as Drafts from './drafts.js';
import * as Records from './records.js';

const LABELS = { untouched: 'Not started', unjudged: 'No verdict yet', failing: 'Failing', solved: 'Solved' };

/** The lines of a worksheet that decide its verdict. @param {string} [toml] */
const judgedLines = toml => toml?.match(/^(first|mechanism) = .*/gm)?.join();

/** The step's answer, as it would be exported. @param {ExerciseStep} step */
export const answerOf = step => (step.kind === 'predict' ? Designs.worksheetText(step.design) : Drafts.answer(step));

/** Whether a pass by this text counts for the step's answer. @param {ExerciseStep} step @param {string} [passing] */
export function isPassing(step, passing) {
  const text = answerOf(step);
  return step.kind === 'predict' ? judgedLines(text) === judgedLines(passing) : text === passing;
}

/** @param {ExerciseStep} step @returns {keyof typeof LABELS} */
export function of(step) {
  if (step.kind === 'predict' && !store.hasContent(`dsr.worksheet.${step.design.number}`)) return 'untouched';
  const text = answerOf(step);
  if (text === undefined || Designs.hasStarterCode(step, text)) return 'untouched';
  const { passing, failing } = Records.step(step.id);
  if (Records.hash(text) === failing) return 'failing';
  return isPassing(step, passing) ? 'solved' : 'unjudged';
}

/** A short version has no claim. @param {ExerciseStep} step */
export const isClaimDue = step =>
  !shortView && Boolean(step.claim) && of(step) === 'solved' && !Records.step(step.id).claim;

/** @param {ExerciseStep} step */
export function label(step) {
  const status = of(step);
  if (isClaimDue(step)) return 'Solved, claim due';
  if (status === 'failing' && step.kind === 'predict') return 'Misses to explain';
  return LABELS[status] + (status !== 'solved' && Records.wasSolved(step.id) ? ' (passed earlier)' : '');
}
