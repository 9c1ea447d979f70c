// Imports a file that the reader chose: an export, a JSON backup from an earlier release, or a list of solved steps.
import * as files from '../common/files.js';
import { isObject } from '../common/values.js';
import { readExport } from './browser-file.js';
import * as Downloads from './downloads.js';
import { mergeRecords } from './plan.js';
import { importSolved } from './solved-list.js';
import { unzip } from './unzip.js';

const BOOK = 'distributed-systems-reasoning';
const SCHEMA = 1;
const MAX_JSON_BYTES = 32 * 1024 * 1024;

/** Another button opens a single worksheet, on its design's Predict page. */
export class SingleWorksheet extends Error {
  /** @param {string} design Its number. */
  constructor(design) {
    super('it is a single worksheet');
    this.design = design;
  }
}

/** @param {Blob} file */
async function parseJson(file) {
  const text = await files.textOf(file, MAX_JSON_BYTES, 'a backup');
  const design = /^[ \t]*design\s*=\s*["'](\d\d)-/m.exec(text)?.[1];
  if (design && /^[ \t]*schema\s*=/m.test(text)) throw new SingleWorksheet(design);
  let [found, damage] = [/** @type {any} */ (null), ''];
  try {
    found = JSON.parse(text);
  } catch (error) {
    const [cause] = /** @type {Error} */ (error).message.split('\n');
    if (text.trimStart().startsWith('{')) damage = `. It contains invalid JSON (${cause})`;
  }
  if (!Array.isArray(found?.steps) && !(found?.book === BOOK && isObject(found.kept)))
    throw new Error(`it is not a zip file, a backup from this book or a list from “cargo learn list --out”${damage}`);
  if (found.schema !== SCHEMA) {
    const version = (JSON.stringify(found.schema) ?? 'missing').slice(0, 40);
    throw new Error(`its schema version is ${version}, but this page requires version ${SCHEMA}`);
  }
  return found;
}

/**
 * Returns a summary for the reader. Throws, and changes nothing, if the file can't be imported.
 * @param {Blob} file @param {import('./merge.js').Ask} ask
 */
export async function openFile(file, ask) {
  const json = (await files.isZip(file)) ? null : await parseJson(file);
  if (Array.isArray(json?.steps)) return importSolved(json.steps);
  await Downloads.archive();
  const { entries, notes } = json
    ? { entries: Object.entries(json.kept), notes: [] }
    : await readExport(await unzip(file));
  const report = await mergeRecords(entries, ask);
  return report ? [...report.lines(), ...notes] : ['You cancelled the import, so nothing was changed.'];
}
