// @ts-check
// node system-import.mjs BASE: chosen or dropped traces become a new description, and bad files leave the reader's work alone.
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { violations } from './axe.mjs';
import { open, verdict, withBook, withBrowser } from './browser.mjs';

const { check, done } = verdict('system-import');
const folder = mkdtempSync(join(tmpdir(), 'system-import-'));
const MARKUP = '<img src=x onerror=alert(1)>';
const MINE = 'name = "Mine"\n';

/**
 * One line of OTLP. Its times are JSON numbers beyond 2^53, which JavaScript would round to multiples of 256 ns.
 * @param {string} service @param {number} trace @param {number} id @param {number} nanoseconds
 */
const line = (service, trace, id, nanoseconds) =>
  `{"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"${service}"}}]},
  "scopeSpans":[{"spans":[{"traceId":"${trace}","spanId":"${id}","parentSpanId":"${id - 1}","name":"GET /","kind":2,
  "startTimeUnixNano":1700000000000000001,"endTimeUnixNano":${1700000000000000001n + BigInt(nanoseconds)}}]}]}]}`.replace(
    /\n */g,
    '',
  ) + '\n';
/** @param {string} service @param {number} id @param {number} nanoseconds */
const lines = (service, id, nanoseconds) =>
  Array.from({ length: 5000 }, (_, trace) => line(service, trace + 1, id, nanoseconds)).join('');

/** @param {string} name @param {string | Uint8Array} content */
function file(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

await withBook(process.argv[2], (/** @type {string} */ base) =>
  withBrowser(async (/** @type {any} */ browser) => {
    const page = await open(browser, base, { width: 320, store: { 'dsr.system.mine': MINE } });
    await page.goto(`${base}own-system.html`);
    await page.waitForSelector('.own-traces');
    /** Does something, and returns the message that ends the import. @param {() => Promise<unknown>} action @returns {Promise<string>} */
    const messageAfter = async action => {
      await page.evaluate(
        'document.querySelector("own-system").queue.then(() => document.querySelector(".own-said").replaceChildren())',
      );
      await action();
      await page.waitForFunction(
        '/^(Imported|Could not|Import stopped)/.test(document.querySelector(".own-said").textContent)',
      );
      return page.evaluate('document.querySelector(".own-said").textContent');
    };
    const choose = (/** @type {string[]} */ ...paths) =>
      messageAfter(async () => (await page.$('.own-traces')).uploadFile(...paths));
    const text = () => page.evaluate('document.querySelector("own-system textarea").value');

    // Each file is longer than one chunk, and has half of every trace.
    const halves = [file('web.jsonl', lines('web', 1, 20e6)), file('cart.jsonl', lines(MARKUP, 2, 1130))];
    const imported = await choose(...halves);
    check(imported.startsWith('Imported 2 components and 1 route from 5,000 requests'), `chosen files: ${imported}`);
    check(
      imported.includes('the draft reproduces') && !(await page.$('.own-mismatch')),
      `a correct draft: ${imported}`,
    );
    const draft = await text();
    check(draft.includes('p50 = "1.13 µs"'), `nanoseconds were rounded:\n${draft}`);
    check(
      await page.evaluate('!document.querySelector(".own-wrong").textContent'),
      'the draft is not a valid description',
    );
    check(draft.includes(MARKUP) && !(await page.$('own-system img')), 'a service name became markup');

    const huge = file('huge.json', '');
    truncateSync(huge, 201 * 1024 * 1024);
    for (const [path, reason] of [
      [file('traces.gz', gzipSync('[]')), 'traces.gz: the file is compressed'],
      [file('empty.json', ''), 'empty'],
      [huge, '200 MB'],
    ]) {
      const message = await choose(path);
      check(message.includes(reason) && (await text()) === draft, `${path}: ${message}`);
    }

    await page.evaluate(`new MutationObserver((_, observer) => {
    observer.disconnect();
    document.querySelector('.own-top progress').previousSibling.click();
  }).observe(document.querySelector('.own-top progress'), { attributeFilter: ['hidden'] })`);
    check((await choose(...halves)) === 'Import stopped.', 'an import cannot be stopped');

    const dropped = await messageAfter(() =>
      page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(line('api', 1, 1, 5e6))}], 'one.json'));
    document.querySelector('own-system').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }`),
    );
    check(dropped.startsWith('Imported 1 component and 1 route from 1 request (1 span)'), `dropped file: ${dropped}`);

    /** @type {string[]} */
    const stored = await page.evaluate(
      'dsr.store.keys().filter(key => key.startsWith("dsr.system.")).map(key => dsr.store.get(key))',
    );
    check(
      stored.length === 3 && stored.includes(MINE) && stored.includes(draft),
      'an import replaced a stored description',
    );

    // One survived failure is too few to make a call optional, so the draft fails where the trace did not.
    const failure = line('ads', 1, 2, 1e6).replace('"kind":2', '"kind":2,"status":{"code":2}');
    const warned = await choose(file('survived.jsonl', line('web', 1, 1, 5e6) + failure));
    check(warned.includes('Warning: The draft does not reproduce “GET /”'), `a wrong draft: ${warned}`);

    const damaged = file('damaged.jsonl', line('web', 1, 1, 5e6) + '{"resourceSp\n' + line('web', 2, 1, 5e6));
    const skipped = await choose(damaged, file('empty.json', ''));
    check(
      skipped.includes('from 2 requests') && /\.json \(empty\).* line 2 of damaged\.jsonl/.test(skipped),
      `a damaged line and an empty file: ${skipped}`,
    );
    const problems = [...(await violations(page, 'own-system')), ...page.complaints];
    check(problems.length === 0, problems.join('; '));
    check(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), 'wider than the screen');
  }),
).finally(() => rmSync(folder, { recursive: true }));
done();
