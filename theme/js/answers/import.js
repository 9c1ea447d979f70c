// Reads the files of an export into a `Merge`.
import * as files from '../common/files.js';
import { count } from '../common/make.js';
import { hasThreePartClaim } from '../common/migrate.js';
import { store } from '../common/store.js';
import { withPlainBlanks } from '../common/toml.js';
import { date, pair } from '../common/values.js';
import * as worksheetToml from '../worksheets/worksheet-toml.js';
import * as Designs from './designs.js';
import * as Drafts from './drafts.js';
import { FILES, stemPattern } from './kinds.js';
import { Merge } from './merge.js';
import * as Records from './records.js';
import * as Revisions from './revisions.js';

const MAX_FILE_BYTES = 1024 * 1024;
const RUST_RACES = 'exercises/races/';

/** @param {string} text */
function parseRecord(text) {
  const table = dsr.archive.toml.parse(withPlainBlanks(text));
  if (table.schema === 1) return /** @type {RecordFile} */ (table);
  if (!['number', 'undefined'].includes(typeof table.schema))
    throw new Error('its schema must be a number without quotation marks, as in schema = 1');
  throw new Error(`its schema version is ${table.schema ?? 'missing'}, but this page requires version 1`);
}

class Reader {
  merge = new Merge();
  /** @type {string[]} */ oldClaims = [];
  /** @type {RecordFile} */ progress = {};

  /** @param {Map<string, Blob>} files */
  constructor(files) {
    this.remaining = new Map(files);
  }

  /** Parses a file, if present. A bad one is reported. @template T @param {string} path @param {(text: string) => T} parse */
  async take(path, parse) {
    const file = this.remaining.get(path);
    this.remaining.delete(path);
    try {
      return file && parse(await files.textOf(file, MAX_FILE_BYTES, 'one file'));
    } catch (error) {
      const { message, line } = /** @type {Error & {line?: number}} */ (error);
      this.merge.notes.push(`Skipped ${path}: ${line ? `line ${line}: ` : ''}${message.split('\n')[0]}.`);
      return undefined;
    }
  }

  /** @param {Design} design @param {string} toml @param {string[]} history */
  worksheet(design, toml, history) {
    // As in the terminal, the progress file's first commits override those in the worksheet.
    const { first, committed } = this.progress.designs?.[design.folder] ?? {};
    const recorded = worksheetToml.blank(design.form, id => ({ first: first?.[id] }));
    recorded.committed = date(committed);
    for (const [id, answer] of Object.entries(recorded.answers)) if (pair(first?.[id])) answer.first = first[id];
    const { worksheet, skipped } = worksheetToml.fromToml(design.form, toml, recorded);
    if (skipped.length) {
      this.merge.notes.push(`Skipped questions that are not on worksheet ${design.number}: ${Merge.listOf(skipped)}.`);
    }
    this.merge.worksheet(design, worksheet, Revisions.endingWith(history, toml));
  }

  /** @param {ExerciseStep} step @param {Map<string, string[]> | undefined} histories @param {unknown} claim */
  async step(step, histories, claim) {
    const { id, kind, file, design } = step;
    const exercise = `exercises/${design.folder}`;
    const text = await this.take(`${exercise}/${file}`, contents => {
      const history = histories?.get(file) ?? [];
      if (kind === 'predict') this.worksheet(design, contents, history);
      else this.merge.source(step, contents, history);
      return contents;
    });
    // A worksheet that was reset is not exported, but its first commit still counts.
    if (kind === 'predict' && !text) this.worksheet(design, `design = "${design.folder}"\nschema = 1\n`, []);
    if (text && step.claim && hasThreePartClaim(text) && !Designs.isStarter(step, text)) this.oldClaims.push(id);

    const record = Records.validStep({
      progress: this.progress.steps?.[`${design.folder}/${kind}`],
      claim,
      passing: text && histories?.get(`solved ${file}`)?.includes(Records.hash(text)) ? text : undefined,
      failing: histories?.get(`failing ${file}`)?.[0],
    });
    if (claim && !record.claim) {
      this.merge.notes.push(`Skipped the claim of ${id}: its entry in claims.toml is incomplete or invalid.`);
    }
    this.merge.record(step, record);
    const prefix = `${exercise}/kept/${file.replace(/^src\/|\w+$/g, '')}`;
    for (const path of [...this.remaining.keys()].filter(name => name.startsWith(prefix))) {
      await this.take(path, version => this.merge.version(step, { text: version, reason: 'imported' }));
    }
  }

  /**
   * @param {import('./kinds.js').KindFile} file
   * @param {Design} design
   * @param {Map<string, string[]> | undefined} histories
   */
  async records(file, design, histories) {
    // In the drills' folder, `dsr import` can set a file aside instead of merging it.
    const stem = file.inDrills ? `(?:kept/)?${stemPattern(file)}(?:\\.\\d+)*` : stemPattern(file);
    const pattern = new RegExp(`^exercises/${design.folder}/${stem}\\.toml$`);
    // The current files go before those in kept/, so that they stand wherever the first version wins.
    for (const path of [...this.remaining.keys()].sort().reverse()) {
      const [isMatch, id = design.number] = pattern.exec(path) ?? [];
      if (!isMatch) continue;
      const [historyId, history] = [file.historyId.replace('NN', id), histories?.get(file.name.replace('NN', id))];
      await this.take(path, text =>
        file.planImport(this.merge, { id, text, table: parseRecord(text), historyId, history }),
      );
    }
  }

  skipRustRaces() {
    const paths = [...this.remaining.keys()].filter(path => path.startsWith(RUST_RACES));
    if (!paths.length) return;
    for (const path of paths) this.remaining.delete(path);
    this.merge.notes.push(
      `Skipped ${count(paths.length, 'file')} in ${RUST_RACES}. Rust answers to the races are for “cargo test”, so ` +
        'this browser doesn’t store or export them. Keep the zip file, and run “dsr import” on it to use them.',
    );
  }

  /** @param {Design} design */
  async design(design) {
    const histories = await this.take(`exercises/${design.folder}/${Revisions.FILE}`, Revisions.parse);
    const claims = (await this.take(`exercises/${design.folder}/claims.toml`, parseRecord))?.claims;
    if (claims) this.merge.continueHistory(`${design.number}/claims`, histories?.get('claims.toml'));
    for (const step of design.steps) await this.step(step, histories, claims?.[step.kind]);
    for (const file of FILES.filter(({ inDrills = false }) => inDrills === (design.folder === Designs.DRILLS)))
      await this.records(file, design, histories);
    if (this.progress.designs?.[design.folder]?.shown_anyway) {
      this.merge.plan(() => store.set(`dsr.show.lab.${design.number}`, '1'));
    }
  }

  summary() {
    const { imported, notes } = this.merge;
    const lines = [imported.size ? `Imported: ${Merge.listOf(imported)}.` : 'Nothing new was imported.', ...notes];
    if (this.oldClaims.length) {
      lines.push(
        `Written before release 0.6.0: ${Merge.listOf(this.oldClaims)}. Their text and recorded progress are kept, ` +
          'but they no longer compile, here or in a terminal. Before you run or submit one, press “Reset” in its step, and ' +
          'copy your settings or policy from “Other versions” into the starter, without the three-part claim. ' +
          'If the step then asks for a claim, commit one to keep its points.',
      );
    }
    if (this.remaining.size) {
      lines.push(
        `This book has no place for ${Merge.listOf(this.remaining.keys())}. Keep the zip file if you need them.`,
      );
    }
    return lines;
  }
}

/** Returns a summary for the reader. @param {Map<string, Blob>} files */
export async function fromFiles(files) {
  Drafts.flush();
  const reader = new Reader(files);
  const progress = await reader.take('.learn/progress.toml', parseRecord);
  const histories = await reader.take(`.learn/${Revisions.FILE}`, Revisions.parse);
  if (progress) {
    reader.progress = progress;
    reader.merge.continueHistory('progress', histories?.get('progress.toml'));
  }
  const names = [...files.keys(), ...Object.keys({ ...progress?.steps, ...progress?.designs })];
  const folders = Designs.folders().filter(folder => names.some(name => name.split('/').includes(folder)));
  for (const design of await Promise.all(folders.map(Designs.load))) await reader.design(design);
  reader.skipRustRaces();
  return (await reader.merge.finish()) ? reader.summary() : ['You cancelled the import, so nothing was changed.'];
}
