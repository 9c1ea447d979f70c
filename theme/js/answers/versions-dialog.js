// The "Other versions" dialog.
import { button, capitalise, make } from '../common/make.js';
import * as Dom from '../workspace/dom.js';
import { withoutTask } from '../workspace/task-comment.js';
import * as Drafts from './drafts.js';
import { SCRATCH, isScratchKey } from './records.js';
/** @import { OtherVersion } from './versions.js' */

const REASONS = new Map([
  ['passing', 'your last passing answer'],
  ['conflict', 'edited in two tabs'],
  ['imported', 'added by an import'],
  ['replaced', 'your version before it was replaced'],
  [SCRATCH, 'an earlier scratch copy'],
]);

/** @param {OtherVersion} version */
function titleOf({ key, name, reason, saved }) {
  const origin = key && isScratchKey(key) ? 'your scratch copy' : (REASONS.get(reason) ?? 'saved');
  const when = saved && new Date(saved).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
  return `${capitalise(name)}: ${[origin, when].filter(Boolean).join(', ')}`;
}

/**
 * Resolves to the version that the reader restored, if any.
 * @param {OtherVersion[]} versions @param {boolean} [intoScratch] Whether they are restored into a scratch copy.
 * @returns {Promise<OtherVersion | undefined>}
 */
export function browse(versions, intoScratch = false) {
  /** @type {OtherVersion | undefined} */
  let restored;
  const items = versions.map((version, index) => {
    const { key, text } = version;
    const failure = make('p', { className: 'answer-error', role: 'alert' });
    const restore = () => {
      try {
        version.restore();
        restored = version;
        dialog.close();
      } catch (error) {
        failure.textContent = `Could not restore this version: ${/** @type {Error} */ (error).message}.`;
      }
    };
    const remove = () => {
      if (!key || !confirm('Delete this version? This cannot be undone.')) return;
      Drafts.deleteVersion(key);
      item.remove();
      dialog.querySelector('button')?.focus();
    };
    const item = Dom.disclosure(
      titleOf(version),
      Dom.listing(titleOf(version), [withoutTask(text)]),
      make(
        'p',
        { className: 'answer-actions' },
        button('Restore', restore, 'btn'),
        key ? button('Delete', remove) : '',
      ),
      failure,
    );
    item.open = index === 0;
    return item;
  });
  const note = items.length ? 'If you restore a version, the one that it replaces is saved here.' : 'There are none.';
  let warning = '';
  if (intoScratch) warning = ' Restoring changes the scratch copy, not your graded answer.';
  else if (versions.some(({ reason }) => reason === SCRATCH))
    warning = ' Restoring a scratch copy makes it your graded answer.';
  const dialog = Dom.dialog('Other versions', Dom.note(note + warning), ...items);
  return new Promise(resolve => dialog.addEventListener('close', () => resolve(restored)));
}
