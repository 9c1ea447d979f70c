// Stores each exercise step's progress and claim, by the rules of `workbook::progress`. See "Browser storage" in
// docs/stored-formats.md. A step's ID has the form `02/operate` or `drills/01`.
import { migrateStep } from '../common/migrate.js';
import { store } from '../common/store.js';
import { date, pair, parseStored } from '../common/values.js';
import { progress as sidebar } from '../progress.js';

const SCHEMA = 1;
const MAX_HINTS = 3;
const MAX_ATTEMPTS = 1_000_000;

/** @param {string} family @param {string} id */
export const keyOf = (family, id) => `dsr.${family}.${id.replace('/', '.')}`;

const ANSWER_KEY = /^dsr\.(?:draft|step|version)\.(\d\d|drills)\.([a-z]+|\d\d)(?:\.[0-9a-f]{16})?$/;
/** The step that a storage key belongs to, if any. @param {string} key */
export const stepOfKey = key => ANSWER_KEY.exec(key)?.slice(1).join('/');

/** The reason of a version that is, or was, a scratch copy. See scratch.js. */
export const SCRATCH = 'scratch';
const SCRATCH_SUFFIX = '.0000000000000000';
/** The key of the scratch copy that a step is using. @param {string} id */
export const scratchKeyOf = id => keyOf('version', id) + SCRATCH_SUFFIX;
/** @param {string} key */
export const isScratchKey = key => key.endsWith(SCRATCH_SUFFIX);

/** A time as the terminal writes it. @param {string | number} [time] */
export const timestamp = (time = Date.now()) => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');

/** FNV-1a, as in the terminal, so that one answer checked in both places is one attempt. @param {string} text */
export function hash(text) {
  let value = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) {
    value = BigInt.asUintN(64, (value ^ BigInt(byte)) * 0x100000001b3n);
  }
  return value.toString(16).padStart(16, '0');
}

/**
 * Returns null for a value that is missing, damaged or from a newer release.
 * @param {string | null} json @returns {StoredValue | null}
 */
export const parse = json =>
  parseStored(json, value => {
    const hasContent = 'text' in value ? typeof value.text === 'string' : value.progress || value.revisions;
    return hasContent ? value : null;
  });

/** @param {string} key */
export const read = key => parse(store.get(key));

/** Returns the reason if the browser refused the write. @param {string} key @param {StoredValue} value */
export function write(key, value) {
  if (!read(key)) store.setAside(key);
  return store.set(key, JSON.stringify({ schema: SCHEMA, ...value }));
}

export const notify = () => document.dispatchEvent(new Event('dsr:answers'));
/** @param {() => void} listener */
export const onChange = listener => document.addEventListener('dsr:answers', () => listener());
addEventListener('storage', ({ key }) => {
  if (key === null || /^dsr\.(draft|step|version|worksheet|solved)\b/.test(key)) notify();
});

/** @param {any} value @param {number} max */
const asCount = (value, max) => (Number.isInteger(value) && value > 0 ? Math.min(value, max) : 0);
/** @param {unknown} value */
const asText = value => (typeof value === 'string' ? value : undefined);

/** @param {any} raw @returns {StepProgress} */
function validProgress(raw) {
  const best = Object.entries(raw?.best ?? {}).filter(
    ([, result]) => Number.isFinite(result?.value) && Number.isFinite(result.error) && asText(result.text),
  );
  return {
    tries: asCount(raw?.tries, MAX_ATTEMPTS),
    answer: asText(raw?.answer),
    hints: asCount(raw?.hints, MAX_HINTS),
    solved: date(raw?.solved) ?? undefined,
    fallen: raw?.fallen === true,
    before_reset: date(raw?.before_reset) ?? undefined,
    solution_shown: raw?.solution_shown === true,
    solved_without_claim: raw?.solved_without_claim === true,
    best: Object.fromEntries(best),
  };
}

/** @param {any} raw @returns {CommittedClaim | undefined} */
export function validClaim(raw) {
  const { interval, when, value, text, unit } = raw ?? {};
  const valid = pair(interval) && date(when) && value !== undefined && asText(text) && typeof unit === 'string';
  return valid ? { interval, when, value: String(Number(value)), text, unit } : undefined;
}

/** @param {any} raw @returns {StoredStep} */
export function validStep(raw) {
  const { progress, claim, passing, failing } = migrateStep(raw);
  return {
    progress: validProgress(progress),
    claim: validClaim(claim),
    passing: asText(passing),
    failing: asText(failing),
  };
}

/** @param {string} id */
export const step = id => validStep(read(keyOf('step', id)));
/** @param {string} id */
export const record = id => step(id).progress;
/** The number of attempts up to the first pass. @param {string} id */
export const attempts = id => record(id).tries;
/** Whether any answer has passed, even if only `cargo learn list` said so. @param {string} id */
export const wasSolved = id => Boolean(record(id).solved) || sidebar.listed('dsr.solved').has(id);

/** Showing a worksheet's results records a verdict, as does checking it in a terminal. @param {string} design */
export function hasSeenResults(design) {
  const id = `${design}/predict`;
  const { failing, progress } = step(id);
  return Boolean(failing || progress.answer) || wasSolved(id);
}

/** Returns whether anything changed. @param {string} id @param {(stored: StoredStep) => void} change */
export function update(id, change) {
  const stored = step(id);
  const before = JSON.stringify(stored);
  change(stored);
  if (JSON.stringify(stored) === before) return false;
  write(keyOf('step', id), stored);
  if (stored.progress.solved) {
    sidebar.change('dsr.solved', [id]);
    sidebar.show();
  }
  notify();
  return true;
}

/**
 * Records a pass or a failure. Attempts count up to the first pass, and repeating an answer is not a new attempt.
 * @param {string} id
 * @param {{passed: boolean, source: string, isAttempt?: boolean, hasClaim?: boolean, best?: StepProgress['best']}} verdict
 */
export function recordVerdict(id, { passed, source, isAttempt = true, hasClaim = false, best }) {
  const answer = hash(source);
  update(id, stored => {
    const { progress } = stored;
    // Tests can change between releases, so the latest verdict on a text replaces any other.
    if (!passed && stored.passing === source) stored.passing = undefined;
    stored.failing = passed ? undefined : answer;
    if (passed) {
      stored.passing = source;
      progress.best = best ?? progress.best;
    }
    if (progress.solved) {
      progress.fallen = !passed;
      return;
    }
    if (isAttempt && !progress.before_reset && progress.answer !== answer) {
      progress.tries += 1;
      progress.answer = answer;
    }
    if (!passed) return;
    if (!progress.before_reset) progress.solved_without_claim = hasClaim;
    progress.solved = progress.before_reset ?? timestamp();
    progress.answer = progress.before_reset = undefined;
  });
}

/** Counts a wrong choice within a step, which is not a verdict on the whole answer. @param {string} id */
export const recordAttempt = id =>
  update(id, ({ progress }) => {
    if (!progress.solved && !progress.before_reset) progress.tries += 1;
  });

/** @param {string} id @param {number} count */
export const recordHints = (id, count) =>
  update(id, ({ progress }) => {
    progress.hints = Math.max(progress.hints, count);
  });

/** @param {string} id */
export const recordSolutionShown = id =>
  update(id, ({ progress }) => {
    progress.solution_shown ||= !progress.solved && !progress.before_reset;
  });

/** Only the first commit counts. @param {string} id @param {object} claim */
export const commitClaim = (id, claim) =>
  update(id, stored => {
    stored.claim ??= validClaim({ ...claim, when: timestamp() });
  });

/** Adds imported progress without removing any. @param {string} id @param {StepProgress} theirs */
export const mergeProgress = (id, theirs) =>
  update(id, stored => {
    const ours = stored.progress;
    const solvedAt = (/** @type {StepProgress} */ progress) => progress.solved ?? progress.before_reset;
    const [ourDate, theirDate] = [solvedAt(ours), solvedAt(theirs)];
    const first = theirDate && (!ourDate || theirDate < ourDate) ? theirs : ours;
    const solved = ours.solved || theirs.solved ? solvedAt(first) : undefined;
    stored.progress = {
      tries: Math.max(ours.tries, theirs.tries),
      answer: solved ? undefined : (ours.answer ?? theirs.answer),
      hints: Math.max(ours.hints, theirs.hints),
      solved,
      fallen: ours.solved ? ours.fallen : theirs.fallen,
      before_reset: solved ? undefined : solvedAt(first),
      solution_shown: ours.solution_shown || theirs.solution_shown,
      solved_without_claim: first.solved_without_claim,
      best: ours.best,
    };
    for (const [key, result] of Object.entries(theirs.best)) stored.progress.best[key] ??= result;
  });
