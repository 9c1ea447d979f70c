// Serves a folder on loopback to a Chromium that can resolve no other host.
import { once } from 'node:events';
import { createServer } from 'node:http';
import sirv from 'sirv';
import { withLaunched } from './launch.mjs';

/** Only a hang should reach this: typesetting the whole book can take minutes. */
export const TIMEOUT_MS = 600_000;

const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-component-update',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
];

/**
 * Runs `work` with the browser in $CHROMIUM and the URL at which `folder` is served.
 * @param {string} folder
 * @param {(browser: import('puppeteer-core').Browser, base: string) => Promise<void>} work
 */
export async function withSite(folder, work) {
  const server = createServer(sirv(folder, { maxAge: 3600 })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const options = {
    executablePath: process.env.CHROMIUM,
    args: FLAGS,
    timeout: TIMEOUT_MS,
    protocolTimeout: TIMEOUT_MS,
  };
  try {
    await withLaunched(options, browser => work(browser, `http://127.0.0.1:${port}/`));
  } finally {
    server.close();
    server.closeAllConnections();
  }
}
