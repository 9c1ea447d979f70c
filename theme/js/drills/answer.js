// Reads, writes and judges a drill's answer, which is the same TOML file as in the terminal.
//
// assets/exercises/drills.js has the starters and hints. drill-NN.js has the files that the `system` module judges
// with, and loads with that module when the reader first picks an option.
import * as Downloads from '../answers/downloads.js';
import * as Drafts from '../answers/drafts.js';
import { migrateDrillChange } from '../common/migrate.js';
import { BLANK } from '../common/typed.js';
import { getEngine } from '../engine.js';
import * as Dom from '../workspace/dom.js';

/** Fills in the starter. @param {ExerciseStep} step @param {DrillAnswer} answer */
export function format(step, { cause, evidence, changes }) {
  const list = changes.map(id => JSON.stringify(id)).join(', ');
  return step.starter
    .replace(/^cause = ""/m, () => `cause = ${JSON.stringify(cause)}`)
    .replace(/^evidence = ""/m, () => `evidence = ${JSON.stringify(evidence)}`)
    .replace(/^changes = \[\]/m, () => `changes = [${list}]`);
}

/** Copied text can bring invisible characters with it. @param {unknown} value */
const visible = value => String(value).replace(new RegExp(BLANK, 'g'), ' ').trim();

/** Reads what it can, and leaves it to the judge to explain a malformed file. @param {string} text @returns {DrillAnswer} */
export function parse(text) {
  try {
    const { cause = '', evidence = '', changes } = dsr.archive.toml.parse(text);
    return {
      cause: visible(cause).toLowerCase(),
      evidence: visible(evidence).toLowerCase(),
      changes: Array.isArray(changes) ? changes.map(visible) : [],
    };
  } catch {
    return { cause: '', evidence: '', changes: [] };
  }
}

/** A change's name and its number. @param {string} change @param {Record<string, string>} aliases @returns {[string, string]} */
export function splitChange(change, aliases) {
  const text = migrateDrillChange(change, aliases).trim();
  const [, name, number] = /^([^\s=:]*)[\s=:]*(.*)/.exec(text) ?? [];
  return [name.toLowerCase(), number];
}

/** Leaves everything else as it is, so that errors keep their line numbers. @param {string} text */
export const withoutChanges = text =>
  text.replace(
    /^(\s*changes\s*=\s*\[)((?:#.*|"(?:\\.|[^"\\\n])*"|[^\]#])*)/m,
    (_, key, list) => key + list.replace(/.+/g, ''),
  );

/** @param {ExerciseStep} step @param {string} text */
const isFromForm = (step, text) => text === format(step, parse(text));

/** A file that was edited by hand may have notes in it, so it is kept. @param {ExerciseStep} step @param {Draft} draft @param {string} text */
export function save(step, draft, text) {
  if (isFromForm(step, draft.text)) draft.save(text);
  else Drafts.replace(step, text);
}

/** Downloads the drill's data and the simulator. @param {ExerciseStep} step */
export async function prepare({ kind: number }) {
  const engine = getEngine('system');
  const [files] = await Promise.all([
    Downloads.script(`exercises/drill-${number}.js`, `Drill ${number}`, () => dsr.exercises?.[`drill-${number}`]),
    engine.load().catch((/** @type {Error} */ error) => {
      throw new Error(`The simulator did not start: ${error.message}. Check your connection and try again.`);
    }),
  ]);
  return { engine, files };
}

/** @param {ExerciseStep} step @param {string} answer @param {number} width The plot's. @returns {Promise<DrillResponse>} */
export async function judge(step, answer, width) {
  const { engine, files } = await prepare(step);
  const { error, mistake, ...response } = await engine.ask({ drill: { files, answer, width } });
  if (error) throw new Error(`The simulator failed: ${error}. Reload the page and try again.`);
  if (!mistake) return response;
  // Someone who used the form has never seen the file.
  if (!mistake.file && isFromForm(step, answer)) throw new Error(`${Dom.capitalise(mistake.message)}.`);
  throw new Error(`${mistake.file || step.file}${mistake.line ? `, line ${mistake.line}` : ''}: ${mistake.message}`);
}
