// @ts-check
// Prints why each test was skipped, in the form that `cargo xtask ci` repeats in its summary.

export default class SkipReporter {
  /** @type {Set<string>} */
  #reasons = new Set();

  /** @param {import('@playwright/test/reporter').TestCase} test */
  onTestEnd(test) {
    for (const { type, description } of test.annotations) {
      if (type === 'skip') this.#reasons.add(description ?? test.title);
    }
  }

  onEnd() {
    for (const reason of this.#reasons) console.log(`SKIPPED ${reason}`);
  }
}
