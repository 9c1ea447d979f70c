// Stores the first time that the reader reached each lab's goal. It is exported, but earns no points.
// The settings that they last chose are stored separately, as a draft.
import { store } from '../common/store.js';
import { date } from '../common/values.js';
/** @import { Merge } from './merge.js' */

/** @typedef {{schema: number, reached: string, solution_shown: boolean, settings: GoalSettings}} StoredGoal */

const SCHEMA = 1;
const MAX_SETTINGS = 20;
export const FILE = 'lab-goal.toml';

/** @param {string} design */
const keyOf = design => `dsr.goal.${design}`;
/** @param {string} design */
const solutionKeyOf = design => `dsr.show.solution.${design}`;
/** @param {string} design */
const draftKeyOf = design => `dsr.goal-draft.${design}`;
/** @param {string} key */
export const designOfDraftKey = key => /^dsr\.goal-draft\.(\d\d)$/.exec(key)?.[1];
/** @param {string} key */
export const designOfKey = key => /^dsr\.goal\.(\d\d)$/.exec(key)?.[1];

/** Throws if the record is invalid. @param {any} raw @returns {StoredGoal} */
export function validate(raw) {
  const reached = date(raw.reached);
  if (!reached) throw new Error('“reached” must be a date in quotation marks');
  const entries = Object.entries(raw.settings ?? {});
  if (
    entries.length > MAX_SETTINGS ||
    !entries.every(([knob, value]) => /^\w{1,40}$/.test(knob) && Number.isFinite(value))
  )
    throw new Error(`“settings” must give a number for each of at most ${MAX_SETTINGS} controls`);
  const settings = Object.fromEntries(entries);
  return { schema: SCHEMA, reached, solution_shown: raw.solution_shown === true, settings };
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
/** @param {string} design */
export const isUnsaved = design => store.isUnsaved(keyOf(design));
/** @param {string} design */
export const isSolutionShown = design => store.get(solutionKeyOf(design)) === '1';

/** The caller must check these against the goal's stops. @param {string} design @returns {GoalSettings | undefined} */
export function readDraft(design) {
  try {
    const { schema, settings } = JSON.parse(store.get(draftKeyOf(design)) ?? '');
    return schema === SCHEMA ? { ...settings } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the reason if the browser refused the write. @param {string} design @param {GoalSettings} settings */
export function saveDraft(design, settings) {
  if (!readDraft(design)) store.setAside(draftKeyOf(design));
  return store.set(draftKeyOf(design), JSON.stringify({ schema: SCHEMA, settings }));
}

/** Returns the reason if the browser refused the write. @param {string} design Must have a win. */
export const saveWinAgain = design => store.set(keyOf(design), JSON.stringify(read(design)));

const announce = () => document.dispatchEvent(new Event('dsr:goal'));

/** @param {string} design */
export function showSolution(design) {
  store.set(solutionKeyOf(design), '1');
  announce();
}

/** @param {string} design @param {StoredGoal} win */
function write(design, win) {
  if (!read(design)) store.setAside(keyOf(design));
  store.set(keyOf(design), JSON.stringify(win));
  announce();
}

/** Records a win, unless there already is one. @param {string} design @param {GoalSettings} settings */
export function reach(design, settings) {
  if (read(design)) return;
  const reached = new Date().toISOString();
  write(design, { schema: SCHEMA, reached, solution_shown: isSolutionShown(design), settings });
}

/** The earlier win stands, as for a solved step. @param {Merge} merge @param {string} design @param {StoredGoal} theirs */
export const planImport = (merge, design, theirs) =>
  merge.plan(() => {
    const ours = read(design);
    if (ours && Date.parse(ours.reached) <= Date.parse(theirs.reached)) return;
    write(design, theirs);
    merge.imported.add(`lab goal ${design}`);
  });
