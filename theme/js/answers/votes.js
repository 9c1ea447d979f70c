// Stores the reader's votes and note in each design's debate. They are exported, but earn no points.
import { store } from '../common/store.js';
import { date } from '../common/values.js';
import * as Revisions from './revisions.js';
/** @import { Merge } from './merge.js' */

const SCHEMA = 1;
export const FILE = 'debate.toml';

/** @param {string} design */
const keyOf = design => `dsr.debate.${design}`;
/** @param {string} key */
export const designOfKey = key => /^dsr\.debate\.(\d\d)$/.exec(key)?.[1];

/** Throws if the record is invalid. @param {any} raw @returns {StoredVotes} */
export function validate({ first, second, note = '', updated }) {
  if (![first, second].every(side => [undefined, 'a', 'b'].includes(side)))
    throw new Error('a vote must be "a" or "b"');
  if (typeof note !== 'string') throw new Error('the note must be text');
  return { schema: SCHEMA, first, second, note, updated: date(updated) ?? '' };
}

/** Returns null for a value that is missing, damaged or from a newer release. @param {string | null} json */
export function parse(json) {
  try {
    const raw = JSON.parse(json ?? '');
    return raw.schema === SCHEMA ? validate(raw) : null;
  } catch {
    return null;
  }
}

/** @param {string} design */
export const read = design => parse(store.get(keyOf(design)));

/** Returns the reason if the browser refused the write. @param {string} design @param {Partial<StoredVotes>} change */
export function update(design, change) {
  const stored = read(design);
  if (!stored) store.setAside(keyOf(design));
  const votes = validate({ ...stored, updated: new Date().toISOString(), ...change });
  return store.set(keyOf(design), JSON.stringify(votes));
}

/** Takes the newer votes, and keeps the text of both notes. @param {StoredVotes} ours @param {StoredVotes} theirs */
function combine(ours, theirs) {
  const [older, newer] = theirs.updated > ours.updated ? [ours, theirs] : [theirs, ours];
  const notes = [newer.note, older.note];
  return {
    ...newer,
    first: newer.first ?? older.first,
    second: newer.second ?? older.second,
    note: notes.find(note => notes.every(other => note.includes(other))) ?? notes.join('\n\n'),
  };
}

/**
 * A note replaces one that it was edited from. Otherwise both are kept.
 * @param {Merge} merge @param {string} design @param {StoredVotes} theirs
 * @param {{id: string, remote: string[], textOf: (votes: StoredVotes) => string}} history
 *   Its ID here, its revisions up to `theirs`, and the text that a revision is the hash of.
 */
export const planImport = (merge, design, theirs, { id, remote, textOf }) =>
  merge.plan(() => {
    const ours = read(design);
    const local = ours ? Revisions.endingWith(Revisions.stored(id), textOf(ours)) : Revisions.stored(id);
    const keepsOurs = ours && Revisions.isNewer(local, remote);
    const both = ours ? combine(ours, theirs) : theirs;
    if (keepsOurs) both.note = ours.note;
    else if (Revisions.isNewer(remote, local)) both.note = theirs.note;
    Revisions.save(id, keepsOurs ? Revisions.merge(local, remote) : Revisions.merge(remote, local));
    if (JSON.stringify(both) === JSON.stringify(ours)) return;
    update(design, both);
    merge.imported.add(`debate ${design}`);
  });

/** @param {StoredVotes} votes */
export const toToml = votes =>
  `# "a" and "b" are the sides, in the order of the buttons on the Discuss page.\n${dsr.archive.toml.stringify(votes)}`;
