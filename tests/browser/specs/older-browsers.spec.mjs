// @ts-check
// Simulates the oldest supported browsers. tests/unit/browser-support.test.mjs looks for features that they lack.
import { readFileSync } from 'node:fs';
import { fallbackDifferences } from '../colour-fallback.mjs';
import { AT_ROOT, storeOnce } from '../local-storage.mjs';
import { expect, test } from '../test.mjs';

/** This has a committed worksheet for design 01, so the pages also show their marks and results. */
const SAVED = JSON.parse(readFileSync(new URL('../fixtures/storage-0.3.0.json', import.meta.url), 'utf8'));

test.use(AT_ROOT);

test('colours are the same without light-dark()', async ({ page }) => {
  await page.addInitScript(storeOnce({ ...SAVED, 'dsr.worksheet-view': 'class' }));
  for (const path of [
    'your-data.html',
    'designs/01-photo-store/evaluate.html',
    'designs/01-photo-store/debrief.html',
  ]) {
    await page.goto(path);
    expect.soft(await fallbackDifferences(page), path).toBe('');
  }
});
