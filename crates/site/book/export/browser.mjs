// Serves a folder on loopback to a Chromium that can resolve no other host.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import sirv from 'sirv';
import { reason } from './step.mjs';

const FLAGS = ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];

/** Playwright kills a browser after 30 s, but then waits for every helper process that holds its pipes. */
const CLOSE_TIMEOUT_MS = 40_000;
const CLEANUP_MS = 10_000;

/** @param {string} executablePath */
async function launch(executablePath) {
  try {
    return await chromium.launch({ executablePath, args: FLAGS });
  } catch (cause) {
    // The browser's own output, such as the name of a missing library, is buried in Playwright's log.
    const output = new Set(String(cause).match(/(?<=\[pid=\d+\]\[err\] )\P{Cc}+/gu));
    const details = (output.size ? [...output] : [reason(cause)]).join('\n  ');
    throw new Error(`cannot start ${executablePath}; set CHROMIUM to a working Chromium or Chrome:\n  ${details}`, {
      cause,
    });
  }
}

/**
 * Runs `work` with the browser in $CHROMIUM.
 * @param {(browser: import('playwright-core').Browser) => Promise<void>} work
 */
export async function withBrowser(work) {
  const browser = await launch(process.env.CHROMIUM || '/usr/bin/chromium');
  // Not every call notices a crash: `newPage` can keep waiting.
  const crash = new Promise((_, reject) => {
    browser.on('disconnected', () => reject(new Error('the browser crashed or was stopped; try again')));
  });
  try {
    await Promise.race([work(browser), crash]);
  } finally {
    await Promise.race([browser.close(), sleep(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
  }
}

/** Ends the script even if a helper process that outlived the browser keeps Node running. Playwright tidies up first. */
export function exitSoon() {
  setTimeout(() => process.exit(), CLEANUP_MS).unref();
}

/**
 * Opens a tab whose only timeout is that of the `step` that uses it.
 * @param {import('playwright-core').Browser} browser @param {import('playwright-core').BrowserContextOptions} [options]
 */
export async function openTab(browser, options) {
  const tab = await browser.newPage(options);
  tab.setDefaultTimeout(0);
  return tab;
}

/**
 * Runs `work` with a browser and the URL at which `folder` is served.
 * @param {string} folder
 * @param {(browser: import('playwright-core').Browser, base: string) => Promise<void>} work
 */
export async function withSite(folder, work) {
  const server = createServer(sirv(folder, { maxAge: 3600 })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  try {
    await withBrowser(browser => work(browser, `http://127.0.0.1:${port}/`));
  } finally {
    server.close();
    server.closeAllConnections();
  }
}
