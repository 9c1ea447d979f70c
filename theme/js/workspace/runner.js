// Judges answers with the simulator, one test per worker.
import * as Designs from '../answers/designs.js';
import * as Records from '../answers/records.js';
import { migrateBest } from '../common/migrate.js';
import * as Simulator from './simulator.js';

const { send } = Simulator;
const MAX_WORKERS = Math.min(navigator.hardwareConcurrency || 2, 8);
const DIAGNOSIS_TIMEOUT_S = 240;
const CLAIM_TEST = 'measures_the_claim';

/** A lone surrogate is not valid in a request. @param {string} text */
const wellFormed = text => text.replace(/\p{Surrogate}/gu, '\ufffd');

/** @param {ExerciseStep} step @param {string} source @returns {Submission} */
export const submission = (step, source) => ({
  design: step.design.folder,
  step: step.name,
  source: wellFormed(source),
  isStarter: Designs.hasStarterCode(step, source),
});

/** Runs tests in parallel, without diagnosis. @param {Submission} answer @param {string[]} tests @param {RunOptions} options */
async function runTests(answer, tests, { signal, onProgress }) {
  /** @type {TestOutcome[]} */
  const outcomes = [];
  const queue = [...tests.entries()];
  const workers = new AbortController();
  signal?.addEventListener('abort', () => workers.abort(signal.reason));
  const work = async () => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      const [index, test] = next;
      outcomes[index] = await send('judge', { ...answer, test, skipDiagnosis: true }, workers.signal);
      // The remaining tests would probably take as long to reach the interpreter's limit.
      if (outcomes[index].verdict.kind === 'timeout') queue.length = 0;
      onProgress?.(outcomes.filter(Boolean), tests);
    }
  };
  onProgress?.([], tests);
  await Promise.all(Array.from({ length: MAX_WORKERS }, work)).finally(() => workers.abort());
  return outcomes;
}

/** Reports the first failure in source order, preferring code that is written. @param {TestOutcome[]} outcomes @returns {StepResult} */
function summarise(outcomes, tests = outcomes.length) {
  const failures = outcomes.filter(({ verdict }) => !verdict.passed);
  const failure = failures.find(({ verdict }) => verdict.kind !== 'todo') ?? failures.at(0);
  if (!failure) return { state: 'passes', tests, outcomes };
  return { state: failure.verdict.kind === 'todo' ? 'not-written' : 'fails', tests, outcomes, failure };
}

/**
 * Runs all of a step's tests, and diagnoses the first failure.
 * @param {Submission} answer @param {RunOptions} options @returns {Promise<StepResult>}
 */
export async function judge(answer, options = {}) {
  const { tests, rejected } = await send('compile', answer, options.signal);
  if (rejected) return { ...summarise([]), state: 'rejected', rejected };
  const names = tests.filter(test => !test.ignored).map(test => test.name);
  const result = summarise(await runTests(answer, names, options), names.length);
  const { failure } = result;
  if (!failure?.verdict.diagnosis_pending || !options.onFailure) return result;
  await options.onFailure(result);
  const diagnosed = await send('judge', { ...answer, test: failure.verdict.test }, options.signal, DIAGNOSIS_TIMEOUT_S);
  // The verdict stands even if the search for its cause does not finish.
  if (diagnosed.verdict.kind === 'timeout') return result;
  return summarise(
    result.outcomes.map(outcome => (outcome === failure ? diagnosed : outcome)),
    names.length,
  );
}

/** Runs a passing answer in its claim's scenario. @param {Submission} answer @param {AbortSignal} [signal] */
export const measureClaim = (answer, signal) =>
  send('judge', { ...answer, test: CLAIM_TEST }, signal, DIAGNOSIS_TIMEOUT_S);

/** Records one run of a test. @param {Submission & {test: string, seed?: number}} request @param {AbortSignal} [signal] */
export const replay = (request, signal) => send('judge', { ...request, replay: true, skipDiagnosis: true }, signal);

/** Repeats a failed test to get its example. @param {Submission & {test: string}} request @param {AbortSignal} signal */
export async function example(request, signal) {
  const { verdict } = await send('judge', { ...request, example: true, skipDiagnosis: true }, signal);
  return verdict.example;
}

/** @param {ExerciseStep} step @param {StepResult} result */
export function scorecard({ id, design, scorecard: declared, price, prices, rivals }, { outcomes }) {
  const best = migrateBest(Records.record(id).best, design.renamedTests);
  const reports = outcomes.map(({ verdict }) => verdict);
  return send('scorecard', { reports, declared, price, alternatives: prices, rivals, best });
}

/**
 * Runs a passing answer for the step's two customers. Resolves to null if it stopped in either test.
 * @param {ExerciseStep} step @param {StepRun} run
 * @param {CustomerRow['score'][]} first The scores of the answer that it started from, if any.
 * @param {AbortSignal} signal
 */
export async function customers(step, { source, outcomes }, first, signal) {
  const pair = step.customers?.pair ?? [];
  const tests = pair.map(({ test }) => test);
  const theirs = await runTests(submission(step, source), tests, { signal });
  const reports = [...outcomes, ...theirs].map(({ verdict }) => verdict);
  return (await send('customers', { customers: pair, reports, first }, signal)).summary;
}
