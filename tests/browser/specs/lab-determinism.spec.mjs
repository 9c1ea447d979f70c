// @ts-check
// The WebAssembly modules give the same bytes in Chromium as in Node. Another CI step compares Node with native code.
import { join } from 'node:path';
import { lines, moduleOf } from '../../../.ci/labs-node.mjs';
import { BOOK } from '../book.mjs';
import { CALCULATOR_PAGE, SAMPLE_LABS } from '../lab.mjs';
import { expect, test } from '../test.mjs';

/**
 * Runs in the page. Starts a module in the page's own kind of worker, but returns its responses unparsed.
 * @param {string} name
 * @returns {Promise<(request: object) => Promise<string>>}
 */
async function startWorker(name) {
  const globals = /** @type {any} */ (window);
  await globals.dsr.getEngine(name).load();
  const { worker: source, wasmGz } = globals.dsrLabs[name];
  const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })));
  const send = (/** @type {object} */ message) =>
    new Promise(resolve => {
      worker.addEventListener('message', ({ data }) => resolve(data.text), { once: true });
      worker.postMessage(message);
    });
  const compressed = new Blob([Uint8Array.from(atob(wasmGz), character => character.charCodeAt(0))]);
  const bytes = await new Response(compressed.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  await send({ kind: 'module', bytes });
  return request => send({ kind: 'ask', id: 1, request });
}

const MODULES = [
  // A difference between engines shows early in a run, so labs compare the first results of many seeds.
  ...SAMPLE_LABS.map(({ path, number }) => ({ path, name: number, seeds: 20 })),
  { path: CALCULATOR_PAGE, name: 'calculators', seeds: 0 },
];

for (const { path, name, seeds } of MODULES) {
  test(`module ${name} gives the same results in Chromium and Node`, async ({ page }) => {
    await page.goto(path);
    const worker = await page.evaluateHandle(startWorker, name);
    const askChromium = (/** @type {object} */ request) => worker.evaluate((ask, each) => ask(each), request);
    const inChromium = await lines(askChromium, seeds);
    expect(inChromium.length).toBeGreaterThan(10);
    expect(inChromium).toEqual(await lines(moduleOf(join(BOOK, `assets/labs/${name}.js`)), seeds));
  });
}
