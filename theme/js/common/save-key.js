// Ctrl+S, or Cmd+S, wherever the page saves the reader's work. The browser would offer to save the web page instead.
import { make } from './make.js';

/**
 * @typedef {object} SaveOutcome
 * @property {string} [subject] Such as "Your code is". Leave it out if there was nothing to save.
 * @property {string | null} [saveError] Why it wasn't saved.
 * @property {string} [rescue] How to keep it in that case.
 * @property {string} [note] What saving doesn't cover, or why there was nothing to save.
 */

const SHOW_MS = 5000;
const SHOW_ERROR_MS = 15_000;

/** @param {KeyboardEvent} event */
function isSaveKey({ key, code, ctrlKey, metaKey, altKey, shiftKey }) {
  if (!(ctrlKey || metaKey) || altKey || shiftKey) return false;
  // A Latin layout can put S anywhere. On any other, browsers go by the key's position.
  return /^[ -~]$/.test(key) ? key.toLowerCase() === 's' : code === 'KeyS';
}

/** Several bundles can use this module on one page, so the notice is shared through the document. */
const noticeArea = () =>
  document.querySelector('.save-notice') ??
  document.body.appendChild(make('div', { className: 'save-notice', role: 'status' }));

/** @param {SaveOutcome} outcome */
function show({ subject, saveError, rescue, note }) {
  const sentences = saveError
    ? [`${subject} not saved.`, `${saveError}.`, rescue]
    : [subject && `${subject} saved in this browser.`, note];
  // Screen readers announce a new element even if its text is the same as the last one's.
  const message = make('p', { className: saveError ? 'save-error' : '' }, sentences.filter(Boolean).join(' '));
  noticeArea().replaceChildren(message);
  setTimeout(() => message.remove(), saveError ? SHOW_ERROR_MS : SHOW_MS);
}

/**
 * Saves on Ctrl+S while the focus is in `area`, and says what came of it.
 * @param {HTMLElement} area
 * @param {() => SaveOutcome | Promise<SaveOutcome>} save Must write again, because storage may have been freed or cleared.
 */
export function onSaveKey(area, save) {
  // A live region has to exist before its first message.
  noticeArea();
  area.addEventListener('keydown', async event => {
    if (!isSaveKey(event)) return;
    event.preventDefault();
    if (!event.repeat) show(await save());
  });
}
