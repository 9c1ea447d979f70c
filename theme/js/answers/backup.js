// The exercise answers in a backup of all data, which kept.js writes and reads.
import { store } from '../common/store.js';
import { date } from '../common/values.js';
import * as ReviewRecord from '../reviews/record.js';
import * as Designs from './designs.js';
import * as Goals from './goals.js';
import { MAX_FILE_BYTES } from './import.js';
import { Merge } from './merge.js';
import * as Races from './races.js';
import * as Reality from './reality.js';
import * as Records from './records.js';
import * as Reviews from './reviews.js';
import * as Revisions from './revisions.js';
import * as Votes from './votes.js';

/** Records the revision of each draft and note, so that a later backup is known to be newer. */
export function checkpoint() {
  for (const key of store.keys().filter(name => name.startsWith('dsr.draft.'))) {
    const [id, text] = [Records.stepOfKey(key), Records.read(key)?.text];
    if (id && text !== undefined) Revisions.checkpoint(id, text);
  }
  for (const design of store.keys().flatMap(key => Votes.designOfKey(key) ?? [])) {
    const note = Votes.read(design)?.note;
    if (note !== undefined) Revisions.checkpoint(`${design}/note`, note);
  }
}

/** Imports the answers, and returns the backup's remaining entries. @param {Record<string, string>} backup */
export async function restore(backup) {
  const [merge, rest] = [new Merge(), new Map(Object.entries(backup))];
  /** @param {string} key */
  function take(key) {
    const value = Records.parse(rest.get(key) ?? null);
    if (value) rest.delete(key);
    return value;
  }
  const numbers = new Set([...rest.keys()].map(key => Designs.numberOf(Records.stepOfKey(key) ?? '')));
  const designs = await Promise.all(
    Designs.folders()
      .filter(name => numbers.has(Designs.numberOf(name)))
      .map(Designs.load),
  );
  for (const step of designs.flatMap(design => design.steps)) {
    const [draft, record, history] = ['draft', 'step', 'history'].map(family => take(Records.keyOf(family, step.id)));
    if (draft?.text !== undefined && !draft.isStarter)
      merge.source(step, draft.text, Revisions.valid(history?.revisions));
    if (record) merge.record(step, Records.validStep(record));
    for (const key of [...rest.keys()].filter(name => name.startsWith(`${Records.keyOf('version', step.id)}.`))) {
      const { text, reason, saved } = take(key) ?? {};
      if (text) merge.version(step, { text, reason: String(reason), saved: date(saved) ?? undefined });
    }
  }
  for (const [key, json] of rest) {
    const design = Votes.designOfKey(key);
    const votes = design && Votes.parse(json);
    if (!votes) continue;
    const id = `${design}/note`;
    const remote = Revisions.endingWith(Revisions.valid(take(Records.keyOf('history', id))?.revisions), votes.note);
    if (new Blob([votes.note]).size > MAX_FILE_BYTES)
      merge.notes.push(`Skipped debate ${design}: its note is over the limit of 1 MB.`);
    else Votes.planImport(merge, design, votes, { id, remote, textOf: ({ note }) => note });
    rest.delete(key);
  }
  for (const [key, json] of rest) {
    const number = Reviews.numberOfKey(key);
    const review = number && ReviewRecord.parse(json);
    if (!review) continue;
    Reviews.planImport(merge, number, review);
    rest.delete(key);
  }
  for (const [key, json] of rest) {
    const design = Goals.designOfKey(key);
    const win = design && Goals.parse(json);
    if (!win) continue;
    Goals.planImport(merge, design, win);
    rest.delete(key);
  }
  for (const [key, json] of rest) {
    const check = Reality.checkOfKey(key);
    const predictions = check && Reality.parse(json);
    if (!predictions) continue;
    Reality.planImport(merge, check, predictions);
    rest.delete(key);
  }
  for (const [key, json] of rest) {
    const id = Races.idOfKey(key);
    const win = id && Races.parse(json);
    if (!win) continue;
    Races.planImport(merge, id, win);
    rest.delete(key);
  }
  if (!(await merge.finish())) throw new Error('you cancelled the import');
  // The other histories describe zip files that this browser didn't write.
  const entries = [...rest].filter(([key]) => !key.startsWith('dsr.history.'));
  return { imported: [...merge.imported], notes: merge.notes, entries };
}
