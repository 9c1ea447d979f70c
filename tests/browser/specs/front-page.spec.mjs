// @ts-check
// The front page's size budget and first screen, and its warm-up from prediction to fix.
import { ON_DISK } from '../book.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** Uncompressed, with fonts, before the first interaction. */
const MAX_BYTES = 300_000;
/** The visible area of a browser on a 1366 × 768 laptop, and on a small phone. */
const LAPTOP = { width: 1366, height: 660 };
const PHONE = { width: 360, height: 660 };

/** Replicas, timeout and attempts; the response; and the field that it blames. @type {[string[], RegExp, string?][]} */
const FIXES = [
  [['4', '200', '1'], /^Check the timeout line\..*no unit/, 'timeout'],
  [['', '1 s', '1'], /^Check the replicas line\..*enter a value/, 'replicas'],
  [['4', '1 s', '1000'], /^Check the attempts line\..*between/, 'attempts'],
  [['4', '<b>\\', '1'], /^Check the timeout line\..*<b>/, 'timeout'],
  [['1', '200 ms', '1'], /late even without the hang/],
  [['8', '"5 s"', '3'], /The target is 99%.*still waiting/],
  [['40', '2 s', '1'], /The target is 99%.*enough free workers/],
  [['4', '20 ms', '1'], /recommendations go missing/],
  [['8', '500ms', '1'], /^Fixed.*without the extra servers/],
  [['4', '“0.3 s”', '1'], /^Fixed.*Every design/],
];

/** @param {Page} page */
const result = page => page.locator('.warm-up-result');

/** @param {Page} page @param {string[]} selectors */
async function expectOnScreen(page, ...selectors) {
  for (const selector of selectors) await expect(page.locator(selector)).toBeInViewport({ ratio: 1 });
}

/** @param {Page} page @param {string[]} values */
async function submitFix(page, [replicas, timeout, attempts]) {
  for (const [name, value] of Object.entries({ replicas, timeout, attempts }))
    await page.locator(`.warm-up-code [name=${name}]`).fill(value);
  await page.keyboard.press('Enter');
}

test.use({ viewport: LAPTOP });

test('the front page is within its size budget, and fits a laptop’s first screen', async ({ page }) => {
  /** @type {Promise<Buffer>[]} */
  const bodies = [];
  page.on('response', response => bodies.push(response.body()));
  await page.goto('index.html', { waitUntil: 'networkidle' });
  const bytes = Buffer.concat(await Promise.all(bodies)).length;
  expect(bytes).toBeGreaterThan(0);
  expect.soft(bytes, `bytes in ${bodies.length} responses`).toBeLessThanOrEqual(MAX_BYTES);
  await expectOnScreen(page, 'h1', 'warm-up', '.ways-in');

  const cards = page.locator('.design-cards > li');
  const count = await cards.count();
  expect(count).toBeGreaterThan(1);
  await expect(cards.filter({ has: page.locator('svg') })).toHaveCount(count);
  const origin = page.locator('.card-facts span:first-of-type').filter({ hasText: /\S/ });
  await expect(cards.filter({ has: origin })).toHaveCount(count);
});

test('the warm-up plays after a prediction, and responds to each kind of fix', async ({ learner, page }) => {
  await page.goto('index.html');
  await Promise.all([
    // Checked on every frame, because the animation is short.
    page.waitForFunction(() => document.querySelector('.is-playing .warm-up-workers')),
    learner.press('About 80%'),
  ]);
  await expect(result(page)).toHaveText(/^You predicted about 80%, but \d(\.\d+)?% loaded within 1\ss/);
  await expect(result(page)).toHaveAttribute('data-tone', 'bad');
  await expect(page.locator('.is-saturated.is-hung')).toBeAttached();
  await expectOnScreen(page, 'h1', '.warm-up-fix');
  await page.keyboard.press('Tab');
  await expect(page.locator('[name=replicas]')).toBeFocused();
  await learner.expectAccessible();

  await page.emulateMedia({ reducedMotion: 'reduce' });
  const invalid = page.locator('[aria-invalid=true]');
  for (const [values, response, blamed] of FIXES) {
    await test.step(values.join(', '), async () => {
      await submitFix(page, values);
      await expect(result(page)).toHaveText(response);
      const tone = response.source.startsWith('^Fixed') ? 'good' : 'bad';
      await expect(result(page)).toHaveAttribute('data-tone', tone);
      if (blamed) await expect(invalid.and(page.locator(`[name=${blamed}]`))).toBeFocused();
      await expect(invalid).toHaveCount(blamed ? 1 : 0);
    });
  }
  await expect(page.locator('.warm-up-next')).toBeVisible();
});

test('the warm-up fits a phone, and works from disk', async ({ learner, page }) => {
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => localStorage.setItem('dsr.theme', 'navy'));
  await page.goto(`${ON_DISK}index.html`);
  await expectOnScreen(page, '.warm-up-choices');

  await page.setViewportSize({ ...PHONE, width: 320 });
  await page.getByRole('button', { name: '10% or fewer' }).click();
  await expect(result(page)).toHaveText(/^You were right:/);
  await expect(result(page)).toHaveAttribute('data-tone', 'good');
  await expectOnScreen(page, '.warm-up-result', '.warm-up-code');
  await submitFix(page, ['4', '300 ms', '1']);
  await expect(result(page)).toHaveText(/^Fixed/);

  await learner.expectAccessible();
});

test('without WebAssembly, the warm-up gives the cause and allows another attempt', async ({ openTab }) => {
  const page = await openTab('index.html', { script: 'delete window.WebAssembly;' });
  const choice = page.locator('.warm-up-choices button').first();
  await choice.click();
  await expect(result(page)).toContainText('WebAssembly is disabled');
  await expect(choice).toBeFocused();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the warm-up links to its answer', async ({ page }) => {
    await page.goto('index.html');
    await expect(page.locator('.warm-up-offline a')).toBeVisible();
  });
});
