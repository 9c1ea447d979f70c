// @ts-check
// Design 04's real libraries: the predictions, and the test that only settings can fix.
import { violations } from '../axe.mjs';
import { stepOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const PAGE = 'designs/04-retry-storm/exercise.html';
const [RETRIES, DELAY, RATIO] = ['Retry.MaxRetryAttempts', 'Retry.Delay', 'CircuitBreaker.FailureRatio'];

/** @typedef {import('@playwright/test').Page} Page */
/** @param {Page} page */
const stored = page => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));

/** Runs the scenarios by keyboard. @param {Page} page @param {Record<string, string>} settings */
async function run(page, settings) {
  for (const [name, value] of Object.entries(settings)) await page.getByLabel(name).fill(value);
  await page.getByLabel(RATIO).press('Enter');
  await page.locator('.library-test:is([data-state=passes], [data-state=fails], [data-state=error])').waitFor();
}

test('a pass shows its cost and syntax, and only the address keeps the settings', async ({ openTab }) => {
  const page = await openTab(`${PAGE}?${RETRIES}=3#library-test`, { width: 320 });
  const outcome = page.locator('.library-outcome');
  await expect(outcome).toHaveText('With the defaults, 5 of 9 scenarios fail.');
  const before = await stored(page);

  await run(page, { [RETRIES]: '1', [DELAY]: '200', [RATIO]: '0.5' });
  await expect(outcome).toContainText(/All 9 scenarios pass\. .* serve 9\d\.\d%.* The defaults serve 2\d\.\d%/);
  await expect(outcome.locator('pre')).toContainText('options.Retry.Delay = TimeSpan.FromMilliseconds(200);');
  await expect(page.locator('.yours.missed')).toHaveCount(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  for (const theme of ['navy', 'light']) {
    await page.evaluate(name => {
      document.documentElement.classList.remove('navy', 'light');
      document.documentElement.classList.add(name);
    }, theme);
    expect(await violations(page)).toEqual([]);
  }
  expect(await stored(page)).toBe(before);

  const shared = await openTab(page.url());
  await expect(shared.getByLabel(DELAY)).toBeInViewport();
  for (const [name, value] of Object.entries({ [RETRIES]: '1', [DELAY]: '200', [RATIO]: '0.5' })) {
    await expect(shared.getByLabel(name)).toHaveValue(value);
  }

  await page.getByLabel(RETRIES).fill('2');
  await expect(outcome).toHaveText('The settings have changed, so run the scenarios again.');
});

test('invalid settings are explained, the defaults fail, and the obvious fix breaks the stall', async ({
  page,
  learner,
}) => {
  await page.goto(`${PAGE}?${RETRIES}=0&${RATIO}=50#library-test`);
  await page.getByLabel(DELAY).fill('soon');
  await learner.press('Run the scenarios');
  await expect(page.getByLabel(RETRIES)).toBeFocused();
  await expect(page.locator('.library-setting .problem')).toHaveText([
    'Enter a whole number from 1 to 10.',
    /“soon” is not a number/,
    'Enter a number from 0 to 1.',
  ]);
  await expect(page.locator('.library-test')).not.toHaveAttribute('data-state');

  await learner.press('Back to the defaults');
  expect(new URL(page.url()).search).toBe('');
  await learner.runOnly('helps_while_errors_persist', 'recovers_from_a_stall');
  await run(page, {});
  const cells = page.locator('[data-test=helps_while_errors_persist] [data-objective=success_rate] .missed');
  await expect(cells).toHaveCount(2);
  await expect(cells.last()).toHaveText(await cells.first().innerText());

  const outcome = page.locator('.library-outcome');
  await run(page, { [RATIO]: '0.5', [DELAY]: '200' });
  await expect(outcome.locator('li', { hasText: 'In the stall scenario' })).toHaveText(
    /peak amplification 3\.\d\d\. This passed before\.$/,
  );
  await expect(outcome).not.toContainText('20% of attempts');
  await expect(outcome.locator('pre')).toHaveCount(0);
  await expect(page.locator('[data-test=recovers_from_a_stall] .yours.missed')).toHaveCount(1);
});

test('a pass of the short version leads to the predictions, which the table marks', async ({ page, learner }) => {
  await page.goto(`${PAGE}#libraries`);
  await expect(page.locator('.libraries h2')).toBeVisible();
  await expect(page.locator('#the-story')).toBeVisible();
  await expect(page.locator('.library-predictions')).toBeHidden();

  await page.goto(`${PAGE}?short`);
  await learner.runOnly('masks_lost_attempts');
  await learner.editor.waitFor();
  await learner.state();
  expect(await learner.run(stepOf('04-retry-storm', 'operate').solution)).toBe('passes');
  await learner.press('see how real libraries do in these scenarios', 'link');
  await expect(page.locator('#the-story')).toBeHidden();
  await expect(page.locator('.library-results')).toBeHidden();
  const before = await stored(page);

  const question = (/** @type {RegExp} */ name) => page.getByRole('group', { name });
  await question(/^20% of attempts/)
    .getByLabel('.NET')
    .check();
  await question(/^One of ten shards/)
    .getByLabel('.NET')
    .check();
  await page.getByText('Show the results, and then fix a library').press('Enter');
  await expect(page.locator('.library-marks li')).toContainText([
    'gRPC and .NET miss the limit, but you predicted .NET.',
    '.NET misses the limit, as you predicted.',
  ]);
  expect(await stored(page)).toBe(before);
  await expect(page.locator('.libraries').getByRole('link', { name: /^Next: Take a side/ })).toBeVisible();
});
