// Judges answers with the simulator, one test per worker.
import * as Designs from '../answers/designs.js';
import * as Records from '../answers/records.js';
import { migrateBest } from '../common/migrate.js';
import * as Simulator from './simulator.js';
import { runInOrder, summarise } from './test-order.js';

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
function runTests(answer, tests, { signal, ...listeners }) {
  const workers = new AbortController();
  signal?.addEventListener('abort', () => workers.abort(signal.reason));
  /** @param {string} test */
  const run = test => send('judge', { ...answer, test, skipDiagnosis: true }, workers.signal);
  return runInOrder(tests, run, { concurrency: MAX_WORKERS, ...listeners }).finally(() => workers.abort());
}

/**
 * Runs all of a step's tests, and diagnoses the first failure.
 * @param {Submission} answer @param {RunOptions} options @returns {Promise<StepResult>}
 */
export async function judge(answer, options = {}) {
  const { tests, rejected } = await send('compile', answer, options.signal);
  if (rejected) return { ...summarise([]), state: 'rejected', rejected };
  const names = tests.filter(test => !test.ignored).map(test => test.name);
  const result = await runTests(answer, names, options);
  const { failure } = result;
  if (!failure?.verdict.diagnosis_pending || !options.onFailure) return result;
  await options.onFailure({ ...result, pending: 'diagnosis' });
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
  const reports = [...outcomes, ...theirs.outcomes].map(({ verdict }) => verdict);
  return (await send('customers', { customers: pair, reports, first }, signal)).summary;
}
