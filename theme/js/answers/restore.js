// How a backup's entries merge with this browser's, for the kinds in kinds.js that have no module of their own.
import { store } from '../common/store.js';
import { isTooNew, parseStored } from '../common/values.js';
import { progress } from '../progress.js';
/** @import { Entry } from './kinds.js' */
/** @import { Merge } from './merge.js' */

/** @param {unknown} a @param {unknown} b */
const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @param {Merge} merge @param {string} key @param {string} text @param {string} name */
function put(merge, key, text, name) {
  store.set(key, text);
  merge.imported.add(name);
}

/** @param {Merge} merge @param {Entry} entry @param {string} name */
export const ifMissing = (merge, { key, text }, name) =>
  merge.plan(() => store.get(key) === null && put(merge, key, text, name));

/** A different value that was set aside here keeps its key. @param {Merge} merge @param {Entry} entry @param {string} name */
export const unread = (merge, { key, text }, name) =>
  merge.plan(() => {
    if (store.keys().some(other => other.endsWith('.unread') && store.get(other) === text)) return;
    put(merge, store.unreadKey(key.replace(/\.unread$/, ''), text), text, name);
  });

/** The pages read, the essays read or the steps solved, unless the list is damaged. @param {Entry} entry @returns {string[] | undefined} */
export const namesIn = ({ key, text }) =>
  progress.parse(key, text)?.[progress.LISTS[/** @type {keyof typeof progress.LISTS} */ (key)]];

/** @param {Merge} merge @param {Entry} entry @param {string} name */
export const list = (merge, entry, name) =>
  merge.plan(() => {
    const before = progress.listed(entry.key);
    const added = namesIn(entry)?.filter(each => !before.has(each));
    if (!added?.length) return;
    progress.change(entry.key, added);
    merge.imported.add(name);
  });

/** If the two versions of a description differ, both are kept. @param {Merge} merge @param {Entry} entry @param {string} name */
export const system = (merge, { key, text }, name) =>
  merge.plan(() => {
    if (store.get(key) === null) put(merge, key, text, name);
    else if (!store.keys().some(other => other.startsWith('dsr.system.') && store.get(other) === text))
      put(merge, `${key}-${Date.now().toString(36)}`, text, name);
  });

/**
 * Fills in blanks, so a worksheet that was started again after the browser lost it gets its first commit back.
 * @param {Merge} merge @param {Entry} entry @param {string} name
 */
export const worksheet = (merge, { key, text }, name) =>
  merge.plan(() => {
    if (store.get(key) === text) return;
    if (isTooNew(store.get(key))) {
      merge.notes.push(`Skipped ${name}: this browser’s version is from a newer release. Keep the backup.`);
      return;
    }
    const [ours, theirs] = [parseStored(store.get(key), stored => (stored.design ? stored : null)), JSON.parse(text)];
    if (!ours) {
      store.setAside(key);
      // With no space for its copy, the unreadable record has to stay where it is.
      if (store.isFull() && store.isUnsaved(store.unreadKey(key, store.get(key) ?? '')))
        merge.notes.push(`Not imported: ${name}. This browser’s storage is too full to keep both versions.`);
      else put(merge, key, text, name);
      return;
    }
    const both = store.mergeWorksheets(ours, theirs, true);
    if (!isSame(both, ours)) put(merge, key, JSON.stringify(both), name);
    if (!isSame(both.answers, theirs.answers) || !isSame(both.verdict, theirs.verdict) || isSame(both, ours))
      merge.differingWorksheets.push(name);
  });
