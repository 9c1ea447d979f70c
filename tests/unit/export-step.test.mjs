import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT_MS, step } from '../../crates/site/book/export/step.mjs';

test('a step returns the result of its work', async () => {
  assert.equal(await step('print the PDF', async () => 'bytes'), 'bytes');
});

test('a step that hangs fails, and says what it was doing', async t => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const hung = step('print the PDF', () => new Promise(() => {}));
  t.mock.timers.tick(TIMEOUT_MS);
  await assert.rejects(hung, { message: /^cannot print the PDF: the browser did not respond within 10 minutes/ });
});

test("a step that fails gives the reason without Playwright's stack and logs", async () => {
  for (const [cause, reason] of [
    ['page.evaluate: Error: no lab\nin this page\n    at snapshot (snapshot.js:1:1)', 'no lab\nin this page'],
    ['page.goto: Page crashed\nCall log:\n  - navigating to "races.html"\n', 'Page crashed'],
    ['page.$$eval: Target crashed \nBrowser logs:\n\n<launching> chromium', 'Target crashed'],
  ]) {
    await assert.rejects(
      step('export races.html', () => Promise.reject(new Error(cause))),
      { message: `cannot export races.html: ${reason}` },
    );
  }
});
