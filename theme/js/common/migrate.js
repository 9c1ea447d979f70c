// Reads what earlier releases stored in the browser, in backups and in exports, so that other modules know only today's
// formats. Apart from the copy of unprefixed keys, each migration runs as a record is read and writes nothing.
//
// Answers to replaced questions need no migration: they keep their IDs, and the worksheet still shows those questions.
import { date } from './values.js';

/**
 * Releases up to 0.9.0 wrote unprefixed keys from any path, so a book copies them on its first visit. Returns false,
 * and leaves no copies, if storage is full or blocked.
 * @param {string} prefix The book's, which replaces `dsr.`. A key of this name records the visit.
 * @param {RegExp} shared Matches the keys that all books share.
 */
export function copyUnprefixedKeys(prefix, shared) {
  const copied = [];
  try {
    if (localStorage.getItem(prefix)) return true;
    for (const [key, text] of Object.entries(localStorage)) {
      const name = prefix + key.slice(4);
      if (!key.startsWith('dsr.') || shared.test(key) || name in localStorage) continue;
      localStorage.setItem(name, text);
      copied.push(name);
    }
    localStorage.setItem(prefix, '1');
    return true;
  } catch {
    copied.forEach(name => localStorage.removeItem(name));
    return false;
  }
}

/** Whether `copyUnprefixedKeys` has taken the work of the book at this path. @param {string} path */
export const wasCopiedOnFirstVisit = path => path === '/';

/** Release 0.9.0 stored `judged`, the hash of the last source with either verdict, instead of `failing`. @param {any} raw */
export function migrateStep(raw) {
  const { judged, ...step } = raw ?? {};
  const hasFailed = step.progress?.fallen === true || !date(step.progress?.solved);
  return hasFailed ? { ...step, failing: step.failing ?? judged } : step;
}

/** Release 0.12.0 stored only the start of the current show. @param {any} timers @param {string} show */
export const migrateTimers = (timers, show) =>
  typeof timers?.began === 'number' ? { ...timers, began: { [show]: timers.began } } : timers;

/**
 * Releases without `dsr.essays` recorded an essay only among the pages read.
 * @param {Iterable<string>} essays Their designs' numbers. @param {Iterable<string>} pages
 */
export const migrateEssaysRead = (essays, pages) =>
  new Set([...essays, ...[...pages].flatMap(page => /^designs\/(\d+)[^/]*\/debrief\.html$/.exec(page)?.[1] ?? [])]);

/**
 * The key of a personal best starts with its test's name, which may have changed.
 * @param {StepProgress['best']} best @param {Record<string, string>} [renamedTests]
 */
export const migrateBest = (best, renamedTests = {}) =>
  Object.fromEntries(
    Object.entries(best).map(([key, result]) => [key.replace(/^[^/]+/, test => renamedTests[test] ?? test), result]),
  );

/** A stored drill answer may name a change by its letter. @param {string} change @param {Record<string, string>} letters */
export function migrateDrillChange(change, letters) {
  const letter = change.trim().toLowerCase();
  return Object.hasOwn(letters, letter) ? letters[letter] : change;
}

/** Whether a text is an earlier release's starter, and so not the reader's work. @param {ExerciseStep} step @param {string} hash */
export const isFormerStarter = ({ formerStarters = [] }, hash) => formerStarters.includes(hash);

/** Before 0.6.0, a Rust answer included its claim. Such an answer is kept as it is, and doesn't compile. @param {string} source */
export const hasThreePartClaim = source => /^pub fn claim\(|\breverses_when\b/m.test(source.replace(/\/\/.*/g, ''));
