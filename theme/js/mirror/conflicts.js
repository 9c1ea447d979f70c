// Combines the mirror with whatever a page wrote after storage was cleared, but before it was restored.
import * as Records from '../answers/records.js';
import { locate, store } from '../common/store.js';
import { isObject, parseStored } from '../common/values.js';

/** @typedef {import('./mirror.js').Entries} Entries */

/** The fields that list names. Any other list is a sequence, an interval or a review's comments. */
const SETS = ['pages', 'essays', 'steps', 'work', 'paths', 'places'];

const isBlank = (/** @type {any} */ value) => !value || value.length === 0;

/**
 * Adds to `preferred` whatever only `other` has.
 * @param {any} preferred @param {any} other @param {() => void} onLoss Reports a value that only `other` keeps.
 * @returns {any}
 */
function fill(preferred, other, onLoss, field = '') {
  if (isBlank(other)) return preferred ?? other;
  if (isBlank(preferred)) return other;
  if (isObject(preferred) && isObject(other)) {
    const fields = Object.keys({ ...preferred, ...other });
    return Object.fromEntries(fields.map(name => [name, fill(preferred[name], other[name], onLoss, name)]));
  }
  if (Array.isArray(preferred) && Array.isArray(other)) {
    if (SETS.includes(field)) return [...new Set([...preferred, ...other])];
    if (field === 'comments') return [...preferred, ...other.filter(({ id }) => !preferred.some(had => had.id === id))];
  }
  if (field !== 'updated' && JSON.stringify(preferred) !== JSON.stringify(other)) onLoss();
  return preferred;
}

/** An answer replaces a starter, and a displaced answer or scratch copy becomes a version. @param {string} name @param {string[]} texts */
function combineDrafts(name, texts) {
  const [preferred, other] = texts.map(Records.parse);
  if (other?.text === undefined || other.isStarter || other.text === preferred?.text) return { [name]: texts[0] };
  if (preferred?.text === undefined || preferred.isStarter) return { [name]: texts[1] };
  const hash = Records.hash(other.text);
  if (preferred.parent === hash) return { [name]: texts[0] };
  const [stem, reason] = Records.isScratchKey(name)
    ? [name.replace(/\.0+$/, ''), Records.SCRATCH]
    : [name.replace(/draft(?=[^/]*$)/, 'version'), 'conflict'];
  const version = { schema: 1, text: other.text, saved: new Date().toISOString(), reason };
  return { [name]: texts[0], [`${stem}.${hash}`]: JSON.stringify(version) };
}

/** @param {string} name @param {string} mirrored @param {string} local @param {boolean} isEdit @returns {Entries} */
function combine(name, mirrored, local, isEdit) {
  const { key } = locate(name);
  const texts = isEdit ? [local, mirrored] : [mirrored, local];
  if (key.startsWith('dsr.draft.') || Records.isScratchKey(key)) return combineDrafts(name, texts);
  const [preferred, other] = texts.map(text => parseStored(text, record => record));
  let isLossy = !preferred || !other;
  const combined = isLossy ? texts[0] : JSON.stringify(fill(preferred, other, () => (isLossy = true)));
  if (isEdit || !isLossy || !store.isWork(key)) return { [name]: combined };
  const suffix = key.startsWith('dsr.system.') ? Records.hash(local) : `.${Records.hash(local)}.unread`;
  return { [name]: combined, [name + suffix]: local };
}

/**
 * The entries to write to localStorage.
 * @param {Entries} mirrored @param {Entries} local
 * @param {boolean} isEdit Whether the page was showing the mirrored work, so that its writes are newer versions of it.
 *   Otherwise it started from blanks and starters, and the mirror takes precedence.
 * @returns {Entries}
 */
export function restored(mirrored, local, isEdit) {
  const differing = Object.entries(mirrored).filter(([name, text]) => local[name] !== text);
  return Object.fromEntries(
    differing.flatMap(([name, text]) =>
      name in local ? Object.entries(combine(name, text, local[name], isEdit)) : [[name, text]],
    ),
  );
}
