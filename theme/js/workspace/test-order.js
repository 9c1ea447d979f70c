// The order in which a step's tests run, and which of their failures is the verdict.

/** Reports the first failure in source order, preferring code that is written. @param {TestOutcome[]} outcomes @returns {StepResult} */
export function summarise(outcomes, tests = outcomes.length) {
  const failures = outcomes.filter(({ verdict }) => !verdict.passed);
  const failure = failures.find(({ verdict }) => verdict.kind !== 'todo') ?? failures.at(0);
  if (!failure) return { state: 'passes', tests, outcomes };
  return { state: failure.verdict.kind === 'todo' ? 'not-written' : 'fails', tests, outcomes, failure };
}

/**
 * Starts the tests in source order, and reads their outcomes in that order too, so that neither the verdict nor an
 * error depends on which test finishes first.
 * @param {string[]} tests
 * @param {(test: string) => Promise<TestOutcome>} run
 * @param {{concurrency: number} & Pick<RunOptions, 'onProgress' | 'onFailure'>} options
 */
export async function runInOrder(tests, run, { concurrency, onProgress, onFailure }) {
  const queue = [...tests.entries()];
  /** @type {Promise<TestOutcome>[]} */
  const started = [];
  /** Has a gap for each test that is still running. @type {TestOutcome[]} */
  const finished = [];

  function startNext() {
    const next = queue.shift();
    if (!next) return;
    const [index, test] = next;
    const running = run(test).then(outcome => {
      finished[index] = outcome;
      // The remaining tests would probably take as long to reach the interpreter's limit.
      if (outcome.verdict.kind === 'timeout') queue.length = 0;
      startNext();
      onProgress?.(finished.filter(Boolean), tests);
      return outcome;
    });
    // The loop below throws the error when it gets to this test.
    running.catch(() => (queue.length = 0));
    started.push(running);
  }

  onProgress?.([], tests);
  for (let worker = 0; worker < concurrency; worker++) startNext();
  let result = summarise([], tests.length);
  for (const running of started) {
    result = summarise([...result.outcomes, await running], tests.length);
    // A later test can replace a pass or a `todo`, but not this failure.
    if (result.state === 'fails' && running !== started.at(-1)) await onFailure?.({ ...result, pending: 'tests' });
  }
  return result;
}
