// Collects the entries for a backup of all data, and imports those of a backup or of the book at another path.
import { capitalise, count } from '../common/make.js';
import { store } from '../common/store.js';
import { date } from '../common/values.js';
import * as Designs from './designs.js';
import { identify, nameOf } from './kinds.js';
import { Merge } from './merge.js';
import * as Records from './records.js';
import * as Restore from './restore.js';
import * as Revisions from './revisions.js';
import * as Votes from './votes.js';

const MAX_KEY_LENGTH = 100;

/** Everything that a backup holds. @returns {Record<string, string>} */
export function entries() {
  const keys = store.keys().filter(key => !identify(key).kind?.staysHere);
  return Object.fromEntries(keys.map(key => [key, store.get(key) ?? '']));
}

/** Records the revision of each draft and note, so that a later backup is known to be newer. */
export function checkpoint() {
  for (const key of store.keys().filter(name => name.startsWith('dsr.draft.'))) {
    const [id, text] = [Records.stepOfKey(key), Records.read(key)?.text];
    if (id && text !== undefined) Revisions.checkpoint(id, text);
  }
  Votes.checkpointNotes();
}

/** Plans the import of this book's steps, and removes their entries from `rest`. @param {Merge} merge @param {Map<string, string>} rest */
async function planSteps(merge, rest) {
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
}

/** Plans the import of each entry by its kind. @param {Merge} merge @param {Map<string, string>} backup */
function planEntries(merge, backup) {
  const unreadable = new Set();
  let foreign = 0;
  // A long summary is cut short, so the reader's work goes first.
  const sorted = [...backup].sort(([a], [b]) => Number(store.isWork(b)) - Number(store.isWork(a)));
  for (const [key, text] of sorted) {
    const { kind, id } = identify(key);
    if (kind?.staysHere) continue;
    const [entry, name] = [{ key, id, text }, nameOf(key)];
    if (!/^dsr(\.[\w-]+)+$/.test(key) || key.length > MAX_KEY_LENGTH) foreign++;
    else if (typeof text !== 'string' || (kind?.isValid && !kind.isValid(entry))) unreadable.add(name);
    else (kind?.restore ?? Restore.ifMissing)(merge, entry, name, backup);
  }
  return [
    unreadable.size ? `Skipped as damaged, or too new for this book: ${Merge.listOf(unreadable)}.` : '',
    foreign ? `Skipped ${count(foreign, 'unrecognised entry', 'unrecognised entries')}.` : '',
  ].filter(Boolean);
}

/**
 * Returns a summary for the reader. Throws, and changes nothing, if they cancel or a download fails.
 * @param {Record<string, string>} backup
 * @param {string} source What to call it.
 */
export async function restore(backup, source = 'the backup') {
  const [merge, rest] = [new Merge(), new Map(Object.entries(backup))];
  await planSteps(merge, rest);
  const skipped = planEntries(merge, rest);
  if (!(await merge.finish())) throw new Error('you cancelled the import');
  const { imported, notes, differingWorksheets } = merge;
  const lines = [
    imported.size ? `Imported from ${source}: ${Merge.listOf(imported)}.` : '',
    imported.size || notes.length || skipped.length ? '' : `${capitalise(source)} contains nothing new.`,
    ...notes,
    differingWorksheets.length
      ? `Where ${source} differs, this browser’s version was kept: ${Merge.listOf(differingWorksheets)}. To replace a ` +
        'worksheet, save the other version as worksheet.toml, then open that file on the design’s Evaluate page here.'
      : '',
    ...skipped,
  ];
  return lines.filter(Boolean);
}
