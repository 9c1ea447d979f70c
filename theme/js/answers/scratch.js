// Stores a step's scratch copy: code that the reader experiments with, and that is never graded or submitted.
//
// It is one of the step's other versions, so it is listed, restored, backed up and mirrored like the rest. Its key has
// zeros in place of a hash, so that every edit overwrites it. The text that a reset, an import or another tab
// displaces becomes an ordinary version with the same reason, which keeps it out of the exported answers too.
import { store } from '../common/store.js';
import * as Drafts from './drafts.js';
import * as Records from './records.js';

const { SCRATCH, scratchKeyOf: keyOf } = Records;

/** Undefined until the reader edits the copy. @param {string} id */
export const storedText = id => Records.read(keyOf(id))?.text;

/** What a new copy starts from. @param {ExerciseStep} step */
const original = step => Records.step(step.id).passing ?? Drafts.answer(step) ?? step.starter;

/** @param {ExerciseStep} step @param {Draft} copy */
export const isEdited = (step, copy) => copy.text !== original(step);

/** Adds another browser's copy, as an earlier one if there is one here. Returns whether it is new. @param {string} id @param {SavedVersion} version */
export function adopt(id, { text, saved = new Date().toISOString() }) {
  const ours = storedText(id);
  if (ours !== undefined) return ours !== text && Drafts.keepVersion(id, text, SCRATCH, saved);
  Records.write(keyOf(id), { text, saved, reason: SCRATCH });
  return true;
}

/** Keeps any edits as an earlier copy. Returns false if there is no space. @param {ExerciseStep} step @param {Draft} copy */
export const keepEdits = (step, copy) =>
  !isEdited(step, copy) || Drafts.keepBeforeReplacing(step.id, copy.text, SCRATCH);

/** Starts again from the passing answer. Returns false if there is no space to keep the edits. @param {ExerciseStep} step @param {Draft} copy */
export function reset(step, copy) {
  if (!keepEdits(step, copy)) return false;
  store.remove(keyOf(step.id));
  reload(step, copy);
  return true;
}

/** Catches up with storage or, if nothing is stored, with the passing answer. @param {ExerciseStep} step @param {Draft} copy */
export function reload(step, copy) {
  const text = storedText(step.id) ?? original(step);
  if (text === copy.text) return;
  copy.text = text;
  Records.notify();
}

/** @param {ExerciseStep} step @returns {Draft} */
export function open(step) {
  const key = keyOf(step.id);
  const copy = Drafts.track(step.id, {
    key,
    initial: original(step),
    stored: () => storedText(step.id),
    isOriginal: text => text === original(step),
    fields: () => ({ saved: new Date().toISOString(), reason: SCRATCH }),
    conflictReason: SCRATCH,
  });
  // An import or a deletion on this page goes straight to storage.
  store.onWrite(write => write.key === key && reload(step, copy));
  // Another tab's reset removes the key, which a draft would ignore.
  addEventListener('storage', event => event.key === key && event.newValue === null && reload(step, copy));
  return copy;
}
