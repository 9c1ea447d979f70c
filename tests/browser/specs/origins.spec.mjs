// @ts-check
// Browsers keep separate storage for each host name and port, so the book has to lead a reader back to their answers.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { BOOK, PROGRAMS } from '../book.mjs';
import { AT_ROOT, SOME_PROGRESS, setStored, storeOnce, storedText } from '../local-storage.mjs';
import { FIRST } from '../sample-designs.mjs';
import { serve } from '../serve.mjs';
import { test as base, expect } from '../test.mjs';

const DSR = process.env.DSR_PROGRAM ?? join(PROGRAMS, 'dsr');

/** @type {ReturnType<typeof base.extend<{secondBook: string, dsrPort: string}>>} */
const test = base.extend({
  /** The URL of the same book on another port. */
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  async secondBook({}, use) {
    const server = await serve(BOOK);
    await use(server.base);
    server.close();
  },
  /** The port of `dsr read`, in a new learner's folder. */
  // oxlint-disable-next-line no-empty-pattern -- As above.
  async dsrPort({}, use) {
    const folder = mkdtempSync(join(tmpdir(), 'dsr-origins-'));
    execFileSync(DSR, ['new', folder]);
    const server = spawn(DSR, ['read', folder, '--port', '0', '--no-open'], { stdio: ['ignore', 'pipe', 'inherit'] });
    const [line] = await once(createInterface(server.stdout), 'line');
    await use(new URL(line.split(' ')[1]).port);
    server.kill();
    rmSync(folder, { recursive: true, force: true });
  },
});

test.use(AT_ROOT);

test('the book on another port says which port has the worksheets', async ({ page, openTab, baseURL, secondBook }) => {
  const { host, port } = new URL(baseURL ?? '');
  await openTab(FIRST.page('evaluate'), { script: storeOnce(SOME_PROGRESS) });
  await page.goto(secondBook + FIRST.page('evaluate'));
  await expect(page.locator('.sheet-kept')).toContainText(`saved under ${host}`);
  await page.goto(`${secondBook}your-data.html`);
  await expect(page.locator('.kept-now')).toContainText(`--port ${port}`);
});

test('`dsr read` sends localhost to 127.0.0.1, unless localhost has answers of its own', async ({ page, dsrPort }) => {
  const key = 'dsr.worksheet.01';
  const [numeric, named] = ['127.0.0.1', 'localhost'].map(
    host => `http://${host}:${dsrPort}/designs/01-photo-store/evaluate.html?a=1#b`,
  );
  const field = page.locator('main form textarea').first();
  /** @param {string} url */
  async function visit(url) {
    // Going to the current URL would only scroll to its fragment.
    await page.goto('about:blank');
    await page.goto(url);
  }

  await page.goto(numeric);
  await field.fill('typed here');
  await expect.poll(() => storedText(page, key)).toContain('typed here');
  const saved = (await storedText(page, key)) ?? '';
  for (const title of ['a first visit to localhost', 'a second visit to localhost']) {
    await test.step(title, async () => {
      await visit(named);
      await expect(field).toHaveValue('typed here');
      await expect(page).toHaveURL(numeric);
    });
  }

  await test.step('answers that an earlier release saved under localhost', async () => {
    await page.goto(`http://localhost:${dsrPort}/__book/state`);
    await setStored(page, key, saved.replace('typed here', 'older'));
    await visit(named);
    await expect(field).toHaveValue('older');
    await expect(page.locator('main > [role=note] a')).toHaveJSProperty('href', numeric);
    await expect(page).toHaveURL(named);
    await visit(numeric);
    await expect(field).toHaveValue('typed here');
    await expect(page).toHaveURL(numeric);
  });
});
