// @ts-check
// Each design's short version: how soon it shows the failure, what it opens, and who gets the whole design instead.
import { pagesWith } from '../book.mjs';
import { stepOf } from '../learner.mjs';
import { AT_ROOT, storedJson, storedText } from '../local-storage.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const CACHE = '05-look-aside-cache';
const PHONE = { width: 360, height: 660 };

test.use(AT_ROOT);

/** @param {Page} page @param {string} folder */
const cardOf = (page, folder) => page.locator(`.design-cards [data-design="${folder.slice(0, 2)}"]`);

/** Commits an interval that misses, with one click. @param {Page} page */
async function predict(page) {
  for (const field of await page.locator('.question.current input').all()) await field.fill('0');
  await page.getByRole('button', { name: 'Commit and see the result' }).click();
}

/** @param {Page} page */
async function voteAndFinish(page) {
  for (const round of [0, 1]) await page.locator('.vote').nth(round).getByRole('button').first().click();
  await page.locator('.path-next').getByText('Next: Read the essay').click();
  await expect(page.locator('.gate-note')).toBeHidden();
  await page.locator('.gate[open] .path-next a').click();
}

for (const brief of pagesWith('Make one prediction').filter(path => path.startsWith('designs/'))) {
  const folder = brief.split('/')[1];
  test(`${folder} fails on screen five clicks from its card, with no gate`, async ({ page }) => {
    await page.goto('index.html');
    await cardOf(page, folder).click();
    await expect(page.locator('#the-dossier')).toBeHidden();
    await page.locator('.brief-end .btn:not(.quiet)').click();
    await expect(page.locator('.question:visible')).toHaveCount(1);
    await predict(page);
    await page.locator('.guide-body .answer-option').first().click();
    await page.locator('.path-next').getByText('Fix it in Rust').click();
    await expect(page.locator('.workspace.current')).toHaveAttribute('data-state', 'fails');
    await expect(page.locator('.workspace-result .workspace-verdict h4')).toBeInViewport();
    await expect(page.getByRole('button', { name: /anyway/ })).toHaveCount(0);
  });
}

test('a short version in code ends in an achievement, and the whole design then repeats nothing', async ({
  learner,
  page,
}) => {
  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await expect(page.getByText('gives away this design’s other predictions')).toBeVisible();
  await expect(page.locator('.path-bar')).toContainText('Skip to: Fix it in Rust');
  await predict(page);
  await page.locator('.guide-body [value=never_back]').click();
  await expect(page.locator('.lab-frame')).toBeHidden();
  await learner.expectAccessible();
  await page.locator('.path-bar').getByText('Next: Fix it in Rust').click();
  await learner.press('Read your task');
  await expect(learner.help).toContainText('cache');
  expect(await learner.state()).toBe('fails');
  await learner.expectAccessible();
  expect(await learner.run(stepOf(CACHE, 'operate').solution)).toBe('passes');
  await expect(page.locator('.workspace-price')).toContainText('rejects');
  await expect(learner.badge).toHaveText('Solved');
  await expect(page.locator('.claim-panel')).toBeHidden();
  const { zip, files } = await learner.export();
  expect(files['.learn/progress.toml']).toContain('shown_anyway = false\nshort_version = true');
  await page.locator('.workspace.current .workspace-next a').click();
  await expect(page.locator('.prompt:visible')).toHaveCount(0);
  await voteAndFinish(page);

  const ending = page.locator('.path-ending');
  await expect(ending.locator('h1')).toHaveText('You have finished the short version of 05 Look-aside cache');
  await expect(ending.locator('li a')).toHaveText(['Predict', 'Calculate', 'Attack']);
  await expect(cardOf(page, CACHE).locator('.so-far')).toContainText(/Short\sversion\sfinished/);
  await expect(ending.locator('.btn')).toHaveAttribute('href', /^designs\/06-.*\?short$/);
  await learner.expectAccessible();
  await page.goto('index.html');
  await expect(page.locator('.resume')).toContainText('Start a new design');
  await cardOf(page, CACHE).click();
  await expect(page.locator('.step-list [data-status=solved]')).toContainText('Operate');
  await page.locator('.tabs').getByText('Predict').click();
  await expect(page.locator('.question.current')).toContainText('1. In steady state');
  await expect(page.getByRole('button', { name: 'Question 5, miss' })).toBeVisible();
  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await expect(page.locator('.guide-body')).toContainText('You found the cause');

  await page.evaluate(() => localStorage.clear());
  await learner.importOnYourData(zip);
  await page.goto(`designs/${CACHE}/debrief.html?gate`);
  await expect(page.locator('.gate[data-essay]')).toHaveAttribute('open');
});

test('on a phone, a race takes the place of the code, and the next design remembers that', async ({
  learner,
  page,
}) => {
  await page.setViewportSize(PHONE);
  await page.goto('designs/09-lease-service/evaluate.html?short');
  await predict(page);
  await page.locator('.path-bar').getByText('Without code').click();
  await expect(page.locator('.race:visible')).toHaveCount(1);
  await page.reload();
  await expect(page.locator('.path-bar')).toContainText(/step 3 of 5.*Skip to: Take a side/);
  await learner.expectAccessible();
  await page.locator('.race.is-selected').getByRole('button', { name: 'Show me' }).click();
  await page.locator('.path-bar').getByText('Next: Take a side').click();
  await voteAndFinish(page);
  await expect(page.locator('.path-ending li a')).toContainText(['Operate']);

  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await expect(page.locator('.path-bar .btn')).toHaveText('Skip to: Fix it without code');
  await page.goto('designs/11-sharded-check-ins/evaluate.html?short');
  await expect(page.locator('.path-actions a')).toHaveText(['Skip to: Fix it in Rust']);
});

test('the same answer in the whole worksheet opens nothing, and nor does skipping the prediction', async ({ page }) => {
  await page.goto(`designs/${CACHE}/evaluate.html#question-05-four_served`);
  await predict(page);
  await expect(page.locator('.lab-locked')).toBeVisible();
  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await expect(page.getByText('gives away this design’s other predictions')).toBeVisible();
  await page.goto(`designs/${CACHE}/evaluate.html?short=no-code`);
  await expect(page.locator('.lab-locked a')).toHaveAttribute('href', 'evaluate.html?short');
  await page.goto(`designs/${CACHE}/discuss.html?short`);
  await expect(page.locator('.debate')).toBeHidden();
  await page.locator('.path-bar').getByText('Skip to: Read the essay').click();
  await expect(page.locator('.gate[data-essay]')).not.toHaveAttribute('open');
  await page.locator('.path-bar').getByText('Finish').click();
  await expect(page.locator('.path-ending h1')).toContainText('You have reached the end of');

  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await page.getByRole('button', { name: 'Continue with the short version' }).click();
  await expect(page.locator('.path-bar')).toContainText('Next: Fix it');
});

test('the whole design is one click away, and choosing it leaves the path', async ({ learner, page }) => {
  await page.goto(`designs/${CACHE}/index.html?short`);
  await page.locator('main a.given').first().press('Enter');
  await expect(page.locator('#the-dossier')).toBeVisible();
  await page.goto(`designs/${CACHE}/evaluate.html?short`);
  await learner.press('Whole design', 'link');
  await expect(page.locator('.guide-steps')).toBeVisible();
  await expect(page.locator('.path-bar')).toHaveCount(0);
  expect(await storedText(page, 'dsr.path')).toBeNull();
  expect((await storedJson(page, 'dsr.paths')).places).toEqual([`short-05 designs/${CACHE}/evaluate.html`]);
});

test('a class, the room and the whole course get the whole design by default', async ({ page }) => {
  const [brief, first] = [`designs/${CACHE}/index.html`, page.locator('.brief-end .btn:not(.quiet)')];
  await page.goto(brief);
  await expect(first).toHaveText('Make one prediction');
  await page.goto('designs/04-retry-storm/debrief.html?gate');
  await page.locator('.reading-path [rel=next]').click();
  await expect(first).toHaveText('Start the whole design');

  const asRoom = async (/** @type {import('@playwright/test').Route} */ route) =>
    route.fulfill({
      contentType: 'text/html',
      body: (await (await route.fetch()).text()).replace('<html ', '<html data-room '),
    });
  await page.route(`**/${brief}`, asRoom, { times: 1 });
  await page.goto(brief);
  await expect(first).toHaveText('Start the whole design');

  await page.goto('index.html?class');
  await expect(cardOf(page, CACHE)).toContainText('1 h 30 min');
  await expect(page.locator('.first-design .btn')).toHaveAttribute('href', /index\.html$/);
  await cardOf(page, CACHE).click();
  await expect(first).toHaveText('Start the whole design');
});

test('the capstone has no short version, whatever the address says', async ({ page }) => {
  await page.goto('designs/17-capstone/index.html?short');
  await expect(page.locator('#the-dossier')).toBeVisible();
  await expect(page.locator('.brief-end .btn')).toHaveText(['Make your first prediction']);
  await expect(page.locator('.path-bar')).toHaveCount(0);
});
