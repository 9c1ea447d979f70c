// Stores the text of each step. Text that would be overwritten by anything but typing becomes a saved version.
//
// Every edit is saved at once, and other tabs follow it. If two tabs edit the same text, the draft's `parent` reveals
// the conflict, and the displaced text becomes a version. Only the reader deletes versions. If the browser refuses a
// write, the text lasts until the page closes, and exports still include it.
import { store } from '../common/store.js';
import { date } from '../common/values.js';
import * as Designs from './designs.js';
import * as Records from './records.js';

const { SCRATCH, keyOf, parse, read, write, hash, notify } = Records;
/** The drafts that are in an editor on this page. @type {Map<string, Draft>} */
const opened = new Map();

/** A stored starter follows the current one. @param {ExerciseStep} step */
function storedText(step) {
  const { text, isStarter } = read(keyOf('draft', step.id)) ?? {};
  return text !== undefined && (isStarter || Designs.isStarter(step, text)) ? step.starter : text;
}

/** The text in the step's editor, unless it is a starter. @param {ExerciseStep} step */
export function answer(step) {
  const text = opened.get(step.id)?.text ?? storedText(step);
  return text === undefined || Designs.isStarter(step, text) ? undefined : text;
}

/**
 * Each version has its own key, so that two tabs never write to one list. Returns whether the version is new.
 * @param {string} id @param {string} text @param {string} reason @param {string} [saved]
 */
export function keepVersion(id, text, reason, saved = new Date().toISOString()) {
  const key = `${keyOf('version', id)}.${hash(text)}`;
  const kept = read(key);
  // Code that has been the answer belongs in an export, even if it began as a scratch copy.
  const isPromoted = kept?.reason === SCRATCH && reason !== SCRATCH;
  if (!text.trim() || (kept && !isPromoted)) return false;
  write(key, { text, saved, reason });
  return !kept;
}

/** Returns false if there is no space for the version, so that the text must stay where it is. @param {string} id @param {string} text */
export function keepBeforeReplacing(id, text, reason = 'replaced') {
  const key = `${keyOf('version', id)}.${hash(text)}`;
  const isNew = keepVersion(id, text, reason);
  if (!store.isUnsaved(key) || !store.isFull()) return true;
  if (isNew) store.remove(key);
  return false;
}

/** A step's saved versions, oldest first. @param {string} id @returns {SavedVersion[]} */
export function versions(id) {
  return store
    .keys()
    .filter(key => key.startsWith(`${keyOf('version', id)}.`))
    .flatMap(key => {
      const { text, saved = '', reason = '' } = read(key) ?? {};
      return text && date(saved) ? { key, text, saved, reason } : [];
    })
    .sort((a, b) => Date.parse(a.saved) - Date.parse(b.saved));
}

/** Stores other text, and keeps the current text as a version. @param {ExerciseStep} step @param {string} text */
export function replace(step, text) {
  const current = answer(step);
  if (current !== undefined && current !== text) keepVersion(step.id, current, 'replaced');
  const draft = opened.get(step.id);
  if (draft) draft.save(text);
  else write(keyOf('draft', step.id), { text, parent: hash(current ?? step.starter) });
}

/** @param {ExerciseStep} step */
export function open(step) {
  const draft = track(step.id, {
    key: keyOf('draft', step.id),
    initial: step.starter,
    stored: () => storedText(step),
    isOriginal: text => Designs.isStarter(step, text),
    fields: text => ({ isStarter: Designs.isStarter(step, text) }),
    conflictReason: 'conflict',
  });
  opened.set(step.id, draft);
  return draft;
}

/** Keeps an editor's text in step with storage and with other tabs. @param {string} id @param {DraftPlace} place @returns {Draft} */
export function track(id, { key, initial, stored, isOriginal, fields, conflictReason }) {
  let editedHere = false;
  /** Another tab's text, which the store hides while it holds a refused write. @type {string | undefined} */
  let hiddenText;
  const draft = { text: stored() ?? initial, conflicted: false, save, saveAgain: () => put(draft.text) };

  /** @param {string} text */
  function keepConflicting(text) {
    if (!isOriginal(text) && keepVersion(id, text, conflictReason)) draft.conflicted = true;
  }

  /** @param {string} text */
  function save(text) {
    // Unchanged text needs saving only if the site's data has been cleared.
    if (text !== draft.text || (stored() === undefined && !isOriginal(text))) put(text);
  }

  /** @param {string} text */
  function put(text) {
    const before = hiddenText ?? stored();
    if (before !== undefined && before !== draft.text && before !== text) keepConflicting(before);
    const saveError = write(key, { text, parent: hash(draft.text), ...fields(text) });
    draft.text = text;
    editedHere = true;
    hiddenText = undefined;
    notify();
    return saveError;
  }

  addEventListener('storage', event => {
    if (event.key !== key) return;
    const [edit, text] = [parse(event.newValue), stored()];
    if (store.isUnsaved(key)) hiddenText = edit?.text;
    if (text === undefined || text === draft.text) return;
    if (editedHere && edit?.parent !== hash(draft.text)) keepConflicting(draft.text);
    draft.text = text;
    editedHere = false;
    notify();
  });
  return draft;
}

/** Makes sure that what the editors show is stored. */
export const flush = () => opened.forEach(draft => draft.save(draft.text));

/** @param {string} key */
export function deleteVersion(key) {
  store.remove(key);
  notify();
}

/** Retries refused writes, and returns a warning if any work would still be lost with this page. */
export function storageWarning() {
  const keys = store.keys().filter(key => Records.stepOfKey(key) && store.isUnsaved(key));
  // A version's key is its own. Retrying any other key could overwrite what another tab has saved since.
  const isOwn = (/** @type {string} */ key) => key.startsWith('dsr.version.') && !Records.isScratchKey(key);
  const unsaved = keys.filter(key => !isOwn(key) || store.set(key, store.get(key) ?? ''));
  if (!unsaved.length) return '';
  // An export leaves out the scratch copy.
  const rescue = !unsaved.some(Records.isScratchKey)
    ? 'export it'
    : `${unsaved.every(Records.isScratchKey) ? '' : 'export it and '}download your scratch copy`;
  return `${store.saveError()}. Your latest work will be lost when you leave this page, so ${rescue} first.`;
}
