// Hands each imported record to the rule for its kind. Every import comes through here, whatever it was read from.
import { count } from '../common/make.js';
import { store } from '../common/store.js';
import { date } from '../common/values.js';
import * as worksheetToml from '../worksheets/worksheet-toml.js';
import * as Designs from './designs.js';
import * as Downloads from './downloads.js';
import * as Drafts from './drafts.js';
import { exercisesOf, identify, isCurrent, nameOf, versionIn } from './kinds.js';
import { Merge, stepName } from './merge.js';
import * as OtherRecords from './other-records.js';
import * as Records from './records.js';
import { listOf } from './report.js';
import * as Revisions from './revisions.js';
import * as Status from './status.js';

const MAX_KEY_LENGTH = 100;

/** @param {StoredValue} value @returns {SavedVersion} */
const validVersion = ({ text = '', reason = 'imported', saved }) => ({
  text,
  reason: String(reason),
  saved: date(saved) ?? undefined,
});

class Planner {
  merge = new Merge();

  /** @param {StoredEntry[]} entries */
  constructor(entries) {
    this.texts = new Map(entries);
    /** The keys that have been planned. @type {Set<string>} */
    this.taken = new Set();
  }

  /** Takes a step's record or a history, if it is valid. @param {string} key */
  take(key) {
    const value = Records.parse(this.texts.get(key) ?? null);
    if (value) this.taken.add(key);
    return value;
  }

  /** @param {string} id */
  history(id) {
    return Revisions.valid(this.take(Records.keyOf('history', id))?.revisions);
  }

  /** @param {ExerciseStep} step */
  step(step) {
    const { id, kind, design } = step;
    const history = this.history(id);
    if (kind === 'predict') {
      const key = `dsr.worksheet.${design.number}`;
      const text = this.texts.get(key) ?? '';
      if (worksheetToml.fromJson(design.form, text)) {
        this.taken.add(key);
        this.merge.worksheet(design, text, history);
      }
    }
    const [draft, record] = ['draft', 'step'].map(family => this.take(Records.keyOf(family, id)));
    if (draft?.text !== undefined && !draft.isStarter) this.merge.source(step, draft.text, history);
    if (record) this.merge.progress(step, Records.validStep(record));
    for (const key of this.texts.keys()) {
      const version = key.startsWith('dsr.version.') && Records.stepOfKey(key) === id && this.take(key);
      if (!version) continue;
      if (Records.isScratchKey(key)) this.merge.scratchCopy(id, validVersion(version));
      else this.merge.version(id, validVersion(version), stepName(step), () => version.text === Status.answerOf(step));
    }
  }

  /** @param {string} key @param {string} text */
  entry(key, text) {
    const { kind, id } = identify(key);
    const [entry, name] = [{ key, id, text }, nameOf(key)];
    const { rules } = kind ?? {};
    const version = versionIn(key, text);
    if (rules) {
      const [record, historyId] = [rules.validate(JSON.parse(text)), rules.file.historyId.replace('NN', id)];
      const excess = rules.excess?.(record);
      if (excess) return void this.merge.report.notes.add(`Skipped ${name}: ${excess}.`);
      this.merge.record(rules, id, record, this.history(historyId));
      if (!rules.hasOwnHistory) this.merge.continueHistory(historyId, this.history(historyId));
    } else if (version) {
      this.merge.version(id, validVersion(JSON.parse(text)), name, () => isCurrent(version));
    } else {
      (kind?.merge ?? (kind && !kind.isWork ? OtherRecords.setting : OtherRecords.opaque))(this.merge, entry, name);
    }
  }
}

/** Leaves out what must not be imported, and says why. @param {StoredEntry[]} entries */
function screen(entries) {
  const unreadable = new Set();
  let foreign = 0;
  const valid = entries.filter(([key, text]) => {
    const { kind, id } = identify(key);
    if (kind?.staysHere) return false;
    if (!/^dsr(\.[\w-]+)+$/.test(key) || key.length > MAX_KEY_LENGTH) foreign++;
    else if (typeof text !== 'string' || (kind?.isValid && !kind.isValid({ key, id, text })))
      unreadable.add(nameOf(key));
    else return true;
    return false;
  });
  const notes = [
    unreadable.size ? `Skipped as damaged, or too new for this book: ${listOf(unreadable)}.` : '',
    foreign ? `Skipped ${count(foreign, 'unrecognised entry', 'unrecognised entries')}.` : '',
  ];
  return { valid, notes: notes.filter(Boolean) };
}

/**
 * Merges records into this browser's. Returns null, and changes nothing, if the reader cancels.
 * @param {StoredEntry[]} entries A key can repeat, if `dsr import` left two files for it.
 * @param {import('./merge.js').Ask} ask
 */
export async function mergeRecords(entries, ask) {
  Drafts.flush();
  const { valid, notes } = screen(entries);
  const planner = new Planner(valid);
  const { merge, taken } = planner;
  const [designs] = await Promise.all([Designs.loadAll(exercisesOf(valid.map(([key]) => key))), Downloads.archive()]);
  for (const design of designs) {
    for (const step of design.steps) planner.step(step);
    merge.continueHistory(`${design.number}/claims`, planner.history(`${design.number}/claims`));
  }
  merge.continueHistory('progress', planner.history('progress'));
  // A long summary is cut short, so the reader's work goes first.
  const rest = valid.filter(([key]) => !taken.has(key));
  for (const [key, text] of rest.sort(([a], [b]) => Number(store.isWork(b)) - Number(store.isWork(a))))
    planner.entry(key, text);
  for (const note of notes) merge.report.notes.add(note);
  return (await merge.finish(ask)) ? merge.report : null;
}
