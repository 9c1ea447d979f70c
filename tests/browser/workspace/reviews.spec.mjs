// @ts-check
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { BOOK, expect, test, zipOf } from './fixtures.mjs';

/** @typedef {import('@playwright/test').Page} Page */
const PARKING = 'reviews/01.html';
const TEXT = 'A <b>"weekend"</b>\nis 40/s \\ 李雷';

/** @param {Page} page @param {string} target @param {string} text */
async function comment(page, target, text) {
  await page.locator(`#at-${target}`).click();
  await page.keyboard.insertText(text);
}

/** Tabs forwards to the control with this text, and presses it. @param {Page} page @param {string} text */
async function tabTo(page, text) {
  const focused = () => document.querySelector('label:focus-within, :focus')?.textContent ?? '';
  for (let tabs = 0; tabs < 80; tabs++) {
    await page.keyboard.press('Tab');
    if ((await page.evaluate(focused)).includes(text)) return page.keyboard.press('Space');
  }
  throw new Error(`Tab does not reach “${text}”`);
}

test('a review can be completed by keyboard', async ({ learner, page }) => {
  await page.goto(`${pathToFileURL(BOOK)}/${PARKING}`);
  await page.locator('#at-paging').focus();
  await tabTo(page, 'opens a ticket');
  await page.keyboard.type(TEXT);
  await tabTo(page, 'Blocks approval');
  await tabTo(page, 'Done');
  await expect(page.locator('#at-ticket')).toBeFocused();
  await tabTo(page, 'Approve');
  await expect(page.locator('.review-decision')).toContainText('Untick it');
  await tabTo(page, 'Request changes');
  await expect(page.locator('.review-concern:visible, .review-margin textarea')).toHaveCount(0);
  await tabTo(page, 'after its key has expired');
  await tabTo(page, 'Show the replies');
  await expect(page.locator(':focus')).toContainText(TEXT);
  await expect(page.locator('#remaining')).toContainText('2 blockers left');
  await expect(page.getByText('The author replies')).toBeHidden();

  await tabTo(page, 'Look again');
  await tabTo(page, 'Reminders arrive');
  await page.keyboard.insertText('Only 2 a second to spare');
  for (const text of ['Submit new', 'takes too long to drain', 'Show the replies', 'hint']) await tabTo(page, text);
  await expect(page.locator('#remaining .review-quote')).toHaveText([/^Goal G4/]);
  for (const text of ['Show me', 'Yes', 'Yes', 'Yes']) await tabTo(page, text);
  await expect(page.locator('.answer-summary')).toContainText(
    '2 of 3 blockers (1 on a second look). You judged 2 of 3',
  );
  await learner.expectAccessible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.review-card:visible, .review-key:visible')).toHaveCount(0);
});

test('a sound proposal can be reviewed on a phone, and the front page offers the next', async ({ learner, page }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto('reviews/03.html');
  await comment(page, 'quorum', 'x'.repeat(2001));
  await expect(page.locator('.review-card')).toContainText('limited to 2,000 characters');
  await page.reload();
  await expect(page.locator('.review-card textarea')).toHaveValue('x'.repeat(2000));
  await learner.press('Approve');
  await page.getByLabel('Something else').check();
  await learner.expectAccessible();
  await learner.press('Show the replies');
  await expect(page.locator('.review-steps')).toContainText('no prepared answer');
  for (const answer of ['No', 'Yes', 'No']) await learner.press(answer);
  await expect(page.locator('.answer-summary')).toHaveText(/^You approved, and so would we. You judged 3 of 3/);
  await page.goto('index.html');
  await expect(page.locator('.resume .btn')).toHaveAttribute('href', PARKING);
  await page.goto('drills/index.html');
  await expect(page.locator('[data-review="03"]')).toContainText('Finished');
});

test('comments travel in a zip and in a backup, and outlive their sentence', async ({ learner, elsewhere, page }) => {
  for (const each of [learner, elsewhere]) await each.page.goto(PARKING);
  await comment(page, 'ticket', TEXT);
  await comment(elsewhere.page, 'total', 'Too low');
  const { zip, files } = await learner.export();
  expect((await elsewhere.import(zip)).message).toContain('Imported: review 01');
  expect((await elsewhere.import(zip)).message).toContain('Nothing new');
  await expect(elsewhere.page.getByLabel('Sentence 21')).toHaveValue(TEXT);
  const orphan = files['exercises/drills/review-01.toml'].replace('"ticket"', '"removed"');
  const mixed = zipOf({
    'exercises/drills/kept/review-01.1.toml': orphan,
    'exercises/drills/review-02.toml': 'schema = 1\n[[comments]]\ntext = 1',
  });
  expect((await elsewhere.import(mixed)).message).toContain('review-02.toml: comment 1 needs');

  for (const each of [learner, elsewhere]) await each.page.goto('how-to-use.html');
  const buffer = await elsewhere.download('Export all data');
  await page.locator('.kept input').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  await expect(page.locator('.kept-said')).toContainText('review 01');
  await page.goto(PARKING);
  await expect(page.locator('.review-quote')).toHaveText([/since been removed: Drivers/, /^Sentence 21/, /Total/]);
});

test('an older export does not restore a deleted comment', async ({ learner, page }) => {
  await page.goto(PARKING);
  await comment(page, 'ticket', TEXT);
  const { zip } = await learner.export();
  page.once('dialog', dialog => dialog.accept());
  await learner.press('Delete');
  expect((await learner.import(zip)).message).toContain('Nothing new');
  await learner.press('Approve');
  await expect(page.locator('.review-card, .has-comment, .review-resubmit')).toHaveCount(0);
});

test('keys stay out of search and the printed book', () => {
  const phrase = 'has forgotten the keys';
  const names = readdirSync(BOOK).filter(name => /^(searchindex|debriefs|print\.html)/.test(name));
  expect(names).toHaveLength(3);
  expect([PARKING, ...names].filter(name => readFileSync(join(BOOK, name), 'utf8').includes(phrase))).toEqual([
    PARKING,
  ]);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('sentences are numbered, and the key is folded', async ({ page }) => {
    await page.goto(PARKING);
    await expect(page.locator('#at-ticket')).toHaveText(/^21\sDrivers/);
    await expect(page.locator('.review-concern').first()).toBeHidden();
    await page.locator('.review-key > summary').press('Enter');
    await expect(page.locator('.review-concern').first()).toBeVisible();
  });
});
