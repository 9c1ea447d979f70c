// @ts-check
// Opens the localStorage that release 0.11.0 wrote in Chromium. Its keys depend on where the book is.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { BOOK } from '../book.mjs';
import { CALCULATE } from '../learner.mjs';
import { serve } from '../serve.mjs';
import { expect, test } from '../test.mjs';

const SAVED = JSON.parse(readFileSync(new URL('../fixtures/storage-0.11.0.json', import.meta.url), 'utf8'));

for (const [place, entries] of Object.entries(SAVED)) {
  test(`work that 0.11.0 saved at ${place} still opens`, async ({ learner, page }) => {
    const server = place === 'file:' ? undefined : await serve(BOOK, { prefix: place });
    page.on('close', () => server?.close());
    const book = server?.base ?? `${pathToFileURL(BOOK)}/`;
    // This page has no scripts.
    await page.goto(`${book}toc.html`);
    await page.evaluate(saved => void Object.assign(localStorage, saved), entries);

    await page.goto(`${book}designs/04-retry-storm/evaluate.html`);
    await expect(page.locator('.question.committed')).toHaveCount(6);
    for (const field of ['decision', 'reverses_when', 'weakest'])
      await expect(page.locator(`[name="verdict.${field}"]`)).toHaveValue(`${field} at ${place}`);
    await page.goto(`${book}designs/04-retry-storm/discuss.html`);
    await expect(page.locator('.path-bar')).toContainText('Short version of 04, step 4 of 5');
    await expect(page.locator('.vote textarea')).toHaveValue(`note at ${place}`);
    await learner.open(CALCULATE, book);
    await expect(learner.editor).toHaveText(`// draft at ${place}`);

    // The only new key is `dsr.paths`, which takes over the place on the active path.
    const oldKeys = Object.keys(entries);
    const pathKey = place === '/course/book/' ? `dsr@${place}path` : 'dsr.path';
    const stored = await page.evaluate(() => ({ ...localStorage }));
    expect(Object.keys(stored).sort()).toEqual([...oldKeys, `${pathKey}s`].sort());
    expect(JSON.parse(stored[`${pathKey}s`]).places).toEqual([entries[pathKey]]);
  });
}
