// Starts a browser and makes sure that it ends. The browser tests use this too.
import { setTimeout as sleep } from 'node:timers/promises';
import puppeteer from 'puppeteer-core';

const CLOSE_TIMEOUT_MS = 20_000;

/**
 * Runs `work` with a new browser, and then closes it.
 * @template T
 * @param {import('puppeteer-core').LaunchOptions} options
 * @param {(browser: import('puppeteer-core').Browser) => Promise<T>} work
 */
export async function withLaunched(options, work, closeTimeout = CLOSE_TIMEOUT_MS) {
  const kill = new AbortController();
  let browser;
  try {
    browser = await puppeteer.launch({ ...options, signal: kill.signal });
    return await work(browser);
  } finally {
    // Puppeteer's close() has no limit of its own on the wait for the process to exit.
    const timedOut = await Promise.race([browser?.close(), sleep(closeTimeout, true, { ref: false })]);
    if (timedOut) console.warn(`warning: killing the browser, which did not close within ${closeTimeout / 1000} s`);
    kill.abort();
    // A helper process that outlives the browser holds these pipes open, which would keep Node running.
    for (const pipe of browser?.process()?.stdio ?? []) pipe?.destroy();
  }
}
