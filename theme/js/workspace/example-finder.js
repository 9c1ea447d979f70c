// Requests the examples of a run's failures. Each repeats a trial, so it is requested only when it is about to be shown.
//
// Only a verdict with `example_pending` can have one. The page has already shown and recorded that verdict, so it keeps
// only the example from the second run. Examples are never stored.
import * as Runner from './runner.js';

export class ExampleFinder {
  /** @type {Map<string, {example: Promise<FailureExample | undefined>, pending?: AbortController}>} */
  #byTest = new Map();

  /** @param {Submission} answer */
  constructor(answer) {
    this.answer = answer;
  }

  /** Resolves to undefined if there is none, or if the request fails or is abandoned. @param {string} test */
  find(test) {
    const known = this.#byTest.get(test);
    if (known) return known.example;
    const controller = new AbortController();
    /** @type {{example: Promise<FailureExample | undefined>, pending?: AbortController}} */
    const request = {
      pending: controller,
      example: Runner.example({ ...this.answer, test }, controller.signal)
        // The verdict stands without an example, and the learner could do nothing about an error.
        .catch(() => undefined)
        .finally(() => delete request.pending),
    };
    this.#byTest.set(test, request);
    return request.example;
  }

  /** Stops the unfinished requests, which `find` would start again. @param {string} [except] A test. */
  abandon(except) {
    for (const [test, { pending }] of this.#byTest) {
      if (!pending || test === except) continue;
      pending.abort();
      this.#byTest.delete(test);
    }
  }
}
