// Ctrl+S, Reset and Download, for the graded answer or the scratch copy. Each returns what to tell the learner.
import * as Drafts from '../answers/drafts.js';
import * as Records from '../answers/records.js';
import * as Scratch from '../answers/scratch.js';
import * as Status from '../answers/status.js';
import * as files from '../common/files.js';
import { store } from '../common/store.js';
/** @import { SaveOutcome } from '../common/save-key.js' */

/** @typedef {{saveAgain(): SaveOutcome, reset(): string, download(): string}} FileActions */

const RESCUE = 'Download it before you leave this page.';

/** @param {string} stem @param {Draft} draft */
const download = (stem, draft) => `Downloaded ${files.save(`${stem}.rs`, draft.text, 'application/octet-stream')}.`;

/** @param {ExerciseStep} step @param {Draft} draft @returns {FileActions} */
export const ofAnswer = (step, draft) => ({
  saveAgain() {
    // Storing an untouched starter would mark the design as started.
    const isUntouched = draft.text === step.starter && !Records.read(Records.keyOf('draft', step.id));
    if (isUntouched && !store.saveError())
      return { note: 'There is nothing to save yet. Your code is saved as you type.' };
    return {
      subject: 'Your code is',
      saveError: isUntouched ? store.saveError() : draft.saveAgain(),
      rescue: RESCUE,
      note: Status.isClaimDue(step) ? 'Your claim is saved when you commit it.' : '',
    };
  },
  reset() {
    const isEdited = Drafts.answer(step) !== undefined;
    Drafts.replace(step, step.starter);
    return isEdited ? 'Reset. Your code is under “Other versions”.' : 'This is the starter file.';
  },
  download: () =>
    `${download(step.name, draft)} In a workbook folder, it replaces exercises/${step.design.folder}/${step.file}.`,
});

/** @param {ExerciseStep} step @param {Draft} copy @returns {FileActions} */
export const ofScratchCopy = (step, copy) => ({
  saveAgain: () => ({ subject: 'Your scratch copy is', saveError: copy.saveAgain(), rescue: RESCUE }),
  reset() {
    if (!Scratch.isEdited(step, copy)) return 'The scratch copy is the same as your passing answer.';
    return Scratch.reset(step, copy)
      ? 'Reset to your passing answer. Your edits are under “Other versions”.'
      : 'Not reset, because this browser’s storage is too full to keep your edits. Delete another version first.';
  },
  download: () => `${download(`${step.name}_scratch`, copy)} It is your scratch copy, not your graded answer.`,
});
