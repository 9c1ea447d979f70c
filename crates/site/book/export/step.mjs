// Bounds the browser's work. Playwright's `newPage`, `evaluate` and `pdf` would wait forever for a hung browser.

/** Only a hang should reach this: typesetting the whole book can take minutes. */
export const TIMEOUT_MS = 600_000;

/** An error's message, without the API call, stack and logs that Playwright adds. @param {unknown} error */
export const reason = error =>
  (error instanceof Error ? error.message : String(error))
    .replace(/^\w+\.[\w$]+: (Error: )?/, '')
    .split(/\n( +at |Call log:|Browser logs:)/)[0]
    .trim();

/**
 * Runs `work`, and says what could not be done if it fails or times out.
 * @template T
 * @param {string} action Completes "cannot …". @param {() => Promise<T>} work @returns {Promise<T>}
 */
export async function step(action, work) {
  let timer;
  /** @type {Promise<never>} */
  const timeout = new Promise((_, reject) => {
    const message = `the browser did not respond within ${TIMEOUT_MS / 60_000} minutes; try again`;
    timer = setTimeout(() => reject(new Error(message)), TIMEOUT_MS);
  });
  try {
    return await Promise.race([work(), timeout]);
  } catch (cause) {
    throw new Error(`cannot ${action}: ${reason(cause)}`, { cause });
  } finally {
    clearTimeout(timer);
  }
}
