// Merges imported work into this browser's. Nothing is written until every conflict has been decided.
import { store } from '../common/store.js';
import * as typed from '../common/typed.js';
import { announce } from '../worksheets/gates.js';
import * as worksheetToml from '../worksheets/worksheet-toml.js';
import * as Conflicts from './conflicts.js';
import * as Designs from './designs.js';
import * as Drafts from './drafts.js';
import { nameOf } from './kinds.js';
import * as Records from './records.js';
import * as Revisions from './revisions.js';
import * as Status from './status.js';

export const PARTLY_SAVED =
  'This browser’s storage is full, so some of the imported work will be lost when you leave this page. Keep the file.';

export class Merge {
  /** What the import changed. @type {Set<string>} */
  imported = new Set();
  /** @type {string[]} */
  notes = [];
  /** Worksheets in a backup that differ from this browser's, and so weren't imported whole. @type {string[]} */
  differingWorksheets = [];
  /** Where this browser's version won. @type {string[]} */
  #kept = [];
  /** What wasn't replaced, because there was no space to keep this browser's version. @type {Set<string>} */
  #unreplaced = new Set();
  /** @type {{apply: (useImported: boolean) => void, conflict?: Conflict}[]} */
  #changes = [];

  /** @param {Iterable<string>} names */
  static listOf(names, max = 12) {
    const all = [...names];
    const more = all.length > max ? ` and ${all.length - max} more` : '';
    return (
      all
        .slice(0, max)
        .map(name => name.slice(0, 100))
        .join(', ') + more
    );
  }

  /** Plans a change. @param {(useImported: boolean) => void} apply @param {Conflict} [conflict] */
  plan(apply, conflict) {
    this.#changes.push({ apply, conflict });
  }

  /**
   * Merges a record whose two versions never need a choice.
   * @template T
   * @param {import('./record-set.js').RecordSet<T>} records
   * @param {string} id
   * @param {T} theirs
   * @param {{name: string, combine: (ours: T, theirs: T) => T, onChange?: () => void}} rule
   */
  combine(records, id, theirs, { name, combine, onChange }) {
    this.plan(() => {
      const ours = records.read(id);
      const both = ours ? combine(ours, theirs) : theirs;
      if (JSON.stringify(both) === JSON.stringify(ours)) return;
      records.write(id, both);
      this.imported.add(name);
      onChange?.();
    });
  }

  /** Keeps text as a version, and says whether it may now be overwritten. @param {string} id @param {string} text */
  #mayReplace(id, text, name = id) {
    const isKept = Drafts.keepBeforeReplacing(id, text);
    if (!isKept) this.#unreplaced.add(name);
    return isKept;
  }

  /** Lets `dsr import` see that our next export includes this record. @param {string} id @param {string[]} [history] */
  continueHistory(id, history) {
    if (history) this.plan(() => Revisions.save(id, Revisions.merge(history, Revisions.stored(id))));
  }

  /** @param {ExerciseStep} step @param {string} theirs @param {string[]} history */
  source(step, theirs, history) {
    if (Designs.isStarter(step, theirs)) return;
    const { id } = step;
    const ours = Drafts.answer(step);
    const local = ours === undefined ? Revisions.stored(id) : Revisions.endingWith(Revisions.stored(id), ours);
    const remote = Revisions.endingWith(history, theirs);
    /** @param {boolean} useImported */
    const apply = useImported => {
      const current = Drafts.answer(step);
      if (useImported && current !== undefined && current !== theirs && !this.#mayReplace(id, current)) return;
      if (ours !== theirs && useImported) {
        Drafts.replace(step, theirs);
        this.imported.add(id);
      } else if (ours !== theirs) {
        Drafts.keepVersion(id, theirs, 'imported');
        this.#kept.push(id);
      }
      Revisions.save(id, useImported ? Revisions.merge(remote, local) : Revisions.merge(local, remote));
    };
    if (ours === undefined || ours === theirs || Revisions.isNewer(remote, local)) this.plan(() => apply(true));
    else if (Revisions.isNewer(local, remote)) this.plan(() => apply(false));
    else this.plan(apply, { name: id, ours, theirs });
  }

  /** Whether every filled-in field of `part` is the same in `whole`. @param {Design} design @param {StoredWorksheet} whole @param {StoredWorksheet} part */
  static #contains(design, whole, part) {
    const [all, some] = [whole, part].map(worksheet => {
      const fields = Object.entries(worksheet.answers).flatMap(([id, answer]) => {
        const [low, high] = [answer.low, answer.high].map(
          end =>
            worksheetToml.parseEnd(end, /** @type {WorksheetQuestion} */ (design.questionsById.get(id))).value ?? end,
        );
        return Object.entries({ ...answer, low, high }).map(([field, value]) => [`${id}.${field}`, String(value)]);
      });
      return [...fields, ...Object.entries(worksheet.verdict)]
        .filter(([, value]) => value)
        .map(field => field.join('='));
    });
    return some.every(field => all.includes(field));
  }

  /** @param {Design} design @param {StoredWorksheet} theirs @param {string[]} remote Its history, up to this version. */
  worksheet(design, theirs, remote) {
    const { form, number } = design;
    const [id, name] = [`${number}/predict`, `worksheet ${number}`];
    const ours = Designs.storedWorksheet(design) ?? worksheetToml.blank(form);
    const [ourText, theirText] = [ours, theirs].map(worksheet => worksheetToml.toToml(form, worksheet));
    const local = Revisions.endingWith(Revisions.stored(id), ourText);
    /** @param {StoredWorksheet} result */
    const apply = result => {
      const isUnchanged = Merge.#contains(design, ours, result) && Merge.#contains(design, result, ours);
      // Another tab may have edited it while the reader was deciding.
      const latest = Designs.storedWorksheet(design) ?? ours;
      const displaces = !isUnchanged && !Merge.#contains(design, result, latest);
      if (displaces && !this.#mayReplace(id, worksheetToml.toToml(form, latest), name)) return;
      if (!Merge.#contains(design, result, theirs)) {
        Drafts.keepVersion(id, theirText, 'imported');
        this.#kept.push(name);
      }
      if (!isUnchanged) Designs.saveWorksheet(design, result);
      Revisions.save(id, result === ours ? Revisions.merge(local, remote) : Revisions.merge(remote, local));
      if (isUnchanged) return;
      this.imported.add(name);
      if (result.committed) announce(number);
    };
    const union = worksheetToml.fromJson(form, JSON.stringify(store.mergeWorksheets(ours, theirs, true))) ?? ours;
    const keepsCommit = Object.entries(ours.answers).every(
      ([question, { first }]) => !first.length || `${theirs.answers[question]?.first}` === `${first}`,
    );
    if ([ours, theirs].every(worksheet => Merge.#contains(design, union, worksheet))) this.plan(() => apply(union));
    else if (Revisions.isNewer(remote, local) && keepsCommit) this.plan(() => apply(theirs));
    else if (Revisions.isNewer(local, remote)) this.plan(() => apply(ours));
    else this.plan(useImported => apply(useImported ? theirs : ours), { name, ours: ourText, theirs: theirText });
  }

  /** @param {ExerciseStep} step @param {CommittedClaim} theirs */
  claim({ id }, theirs) {
    const ours = Records.step(id).claim;
    const take = () => {
      Records.update(id, stored => {
        stored.claim = theirs;
      });
      this.imported.add(id);
    };
    /** @param {CommittedClaim} claim */
    const describe = ({ interval, unit, when }) => `${typed.interval(interval, unit)}\ncommitted ${when}`;
    if (!ours) {
      this.plan(take);
    } else if (ours.interval.join() !== theirs.interval.join()) {
      const conflict = { name: `claim for ${id}`, ours: describe(ours), theirs: describe(theirs) };
      this.plan(useImported => useImported && take(), conflict);
    }
  }

  /** Call this after `source`. @param {ExerciseStep} step @param {StoredStep} theirs */
  record(step, theirs) {
    const { id } = step;
    this.plan(() => {
      if (Records.mergeProgress(id, theirs.progress)) this.imported.add(id);
      const [ours, text] = [Records.step(id), Status.answerOf(step)];
      // A verdict from this browser on the current text takes precedence.
      const isUnjudged = Status.of(step) === 'unjudged';
      const takesPass = theirs.passing && isUnjudged && (step.kind === 'predict' || theirs.passing === text);
      const [passing, other] =
        takesPass || !ours.passing ? [theirs.passing, ours.passing] : [ours.passing, theirs.passing];
      if (other && other !== passing && step.kind !== 'predict' && !this.#mayReplace(id, other)) return;
      Records.update(id, stored => {
        stored.passing = passing;
        if (isUnjudged && theirs.failing === Records.hash(text ?? '')) stored.failing = theirs.failing;
      });
    });
    if (theirs.claim) this.claim(step, theirs.claim);
  }

  /** @param {ExerciseStep} step @param {SavedVersion} version */
  version({ id }, { text, reason, saved }) {
    this.plan(() => {
      if (text !== Records.step(id).passing && Drafts.keepVersion(id, text, reason, saved)) this.imported.add(id);
    });
  }

  /** Asks about conflicts, and applies the changes unless the reader cancels. */
  async finish() {
    const won = await Conflicts.ask(this.#changes.flatMap(({ conflict }) => conflict ?? []));
    if (!won) return false;
    const earlier = store.setAsideKeys.length;
    for (const { apply, conflict } of this.#changes) apply(conflict !== undefined && won.includes(conflict));
    const setAside = new Set(store.setAsideKeys.slice(earlier).map(nameOf));
    if (setAside.size) {
      this.notes.push(
        `This browser’s version could not be read, so it was set aside: ${Merge.listOf(setAside)}. ` +
          '“Export all data” includes it.',
      );
    }
    if (this.#kept.length) {
      this.notes.unshift(
        `Kept this browser’s version of ${Merge.listOf(this.#kept)}. ` + 'The imported text is under “Other versions”.',
      );
    }
    if (this.#unreplaced.size) {
      this.notes.unshift(
        `Not imported: ${Merge.listOf(this.#unreplaced)}. This browser’s storage is too full to keep both versions. ` +
          'Export your work, delete some saved versions, and import again.',
      );
    }
    if (store.isFull()) this.notes.unshift(PARTLY_SAVED);
    Records.notify();
    return true;
  }
}
