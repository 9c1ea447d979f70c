// @ts-check
// Ctrl+S, everywhere that the page saves the reader's work.
import { CALCULATE, Learner } from '../learner.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page */
const notice = page => page.locator('.save-notice[role=status]');
/** @param {Page} page */
const storedText = page => page.evaluate(() => JSON.stringify(Object.entries(localStorage)));

/** Returns whether the page kept the key from the browser. @param {Page} page @param {Record<string, string | boolean | undefined>} init */
const isHandled = (page, init) =>
  page.evaluate(
    key =>
      !document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })),
    init,
  );
const CTRL_S = { key: 's', code: 'KeyS', ctrlKey: true };

/** Runs in the page. Writes fail until the body has the class `has-space`. */
function fillStorage() {
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = function (key, value) {
    if (!document.body?.classList.contains('has-space')) throw new DOMException('', 'QuotaExceededError');
    setItem.call(this, key, value);
  };
}

/** `work` leaves the focus where it worked, and `stored` is how to recognise that work in storage. @type {Record<string, {subject: string, stored: string, work: (learner: Learner) => Promise<void>}>} */
const PLACES = {
  'an exercise': {
    subject: 'Your code is',
    stored: 'my words',
    async work(learner) {
      await learner.open(CALCULATE);
      await learner.enter('// my words');
    },
  },
  'a worksheet': {
    subject: 'Your worksheet is',
    stored: '31415',
    async work({ page }) {
      await page.goto('designs/04-retry-storm/evaluate.html');
      await page.locator('.question.current input').first().fill('31415');
    },
  },
  'a goal': {
    subject: 'Your settings are',
    stored: 'goal-draft.04',
    async work(learner) {
      await learner.page.goto('designs/04-retry-storm/evaluate.html');
      await learner.press('Show the lab anyway');
      await learner.page.getByRole('slider', { name: 'Initial backoff', exact: true }).press('ArrowRight');
    },
  },
  'a drill': {
    subject: 'Your answer is',
    stored: 'draft.drills.01',
    async work(learner) {
      const { page } = learner;
      await page.goto('drills/01.html');
      await page.locator('.drill-saving').waitFor();
      await page.locator('[name=cause]').first().check();
      await page.locator('[name=evidence]').selectOption({ index: 1 });
      await page.keyboard.press('Control+s');
      await expect(notice(page)).toHaveText('Your diagnosis is saved when you commit it.');
      await learner.press('Commit diagnosis');
    },
  },
  'a review': {
    subject: 'Your review is',
    stored: 'my words',
    async work({ page }) {
      await page.goto('reviews/01.html');
      await page.locator('#at-ticket').press('Enter');
      await page.keyboard.insertText('my words');
    },
  },
  'a debate': {
    subject: 'Your votes and note are',
    stored: 'my words',
    async work(learner) {
      await learner.page.goto('designs/10-replicated-log/discuss.html');
      await learner.press('Continue anyway');
      await learner.page.getByLabel('What would change your mind?').fill('my words');
    },
  },
  'a reality check': {
    subject: 'Your predictions are',
    stored: '31415',
    async work({ page }) {
      await page.goto('reality/r7-imported-shop.html');
      await page.locator('.reality-predictions input').first().fill('31415');
    },
  },
  'a race': {
    subject: 'Your win is',
    stored: 'race.09.1',
    async work({ page }) {
      await page.goto('designs/09-lease-service/debrief.html');
      await page.locator('#race-1 [data-move]').first().press('Control+s');
      await expect(notice(page)).toContainText('A race is saved when you win it.');
      await page.evaluate(() =>
        dsr.store.set('dsr.race.09.1', '{"schema":1,"moves":[],"won":"2026-01-01T00:00:00Z","solution_shown":false}'),
      );
    },
  },
  'a system description': {
    subject: 'Your description is',
    stored: 'my words',
    async work(learner) {
      await learner.page.goto('own-system.html');
      await learner.page.locator('.own-picture svg').first().waitFor();
      await learner.press('Text');
      await learner.page.getByLabel('System description as text').fill('name = "my words"');
    },
  },
};

for (const [place, { subject, stored, work }] of Object.entries(PLACES)) {
  test(`Ctrl+S in ${place} says that storage is full, and saves once there is space`, async ({ learner, page }) => {
    await page.addInitScript(fillStorage);
    await work(learner);
    expect(await isHandled(page, CTRL_S)).toBe(true);
    await expect(notice(page)).toContainText(`${subject} not saved. This browser’s storage is full.`);
    expect(await storedText(page)).not.toContain(stored);

    await page.evaluate(() => document.body.classList.add('has-space'));
    await page.keyboard.press('Control+s');
    await expect(notice(page)).toHaveText(`${subject} saved in this browser.`);
    await expect(notice(page).locator('p')).toBeInViewport({ ratio: 1 });
    expect(await storedText(page)).toContain(stored);
  });
}

test('Ctrl+S stores neither an untouched starter nor an empty worksheet', async ({ learner, page }) => {
  await learner.open(CALCULATE);
  await learner.editor.press('Control+s');
  await expect(notice(page)).toHaveText('There is nothing to save yet. Your code is saved as you type.');
  await page.goto('designs/04-retry-storm/evaluate.html');
  await page.locator('.question.current input').first().press('Control+s');
  await expect(notice(page)).toHaveText('There is nothing to save yet. Your answers are saved as you type.');
  expect(await storedText(page)).not.toMatch(/(draft|worksheet)\.\d\d/);
});

test('Ctrl+S does not make unchanged votes newer', async ({ learner, page }) => {
  await PLACES['a debate'].work(learner);
  const votes = () => page.evaluate(() => dsr.store.get('dsr.debate.10'));
  const before = await votes();
  await page.keyboard.press('Control+s');
  await expect(notice(page)).toContainText('Your votes and note are saved');
  expect(await votes()).toBe(before);
});

test('Ctrl+S works with Cmd, Caps Lock and any layout, and leaves other keys alone', async ({ learner, page }) => {
  await learner.open(CALCULATE);
  await learner.enter('// mine');
  for (const key of [
    { ctrlKey: false, metaKey: true },
    { key: 'S' },
    { key: 'ы' },
    { code: 'Semicolon' },
    { repeat: true },
  ])
    expect(await isHandled(page, { ...CTRL_S, ...key }), JSON.stringify(key)).toBe(true);
  // AltGr+S types ś in Polish, and Dvorak has O where QWERTY has S.
  for (const key of [{ key: 'ś', altKey: true }, { key: 'o' }, { key: 'S', shiftKey: true }, { ctrlKey: false }])
    expect(await isHandled(page, { ...CTRL_S, ...key }), JSON.stringify(key)).toBe(false);
  expect(await learner.source()).toBe('// mine');
  await learner.expectAccessible();
  await page.goto('designs/09-lease-service/debrief.html');
  expect(await isHandled(page, CTRL_S)).toBe(false);
});

test('Ctrl+S says so when storage is blocked, even before an edit', async ({ learner, page }) => {
  await page.addInitScript('Object.defineProperty(window, "localStorage", { get() { throw new DOMException(""); } });');
  await learner.open(CALCULATE);
  await learner.editor.press('Control+s');
  await expect(notice(page)).toContainText('Your code is not saved. This browser’s storage is blocked');
});

test('Ctrl+S after a refused write keeps what another tab has saved since', async ({ learner, page, context }) => {
  await learner.open(CALCULATE);
  // Only now, because a first visit that can't write uses other keys than the second tab would.
  await page.evaluate(fillStorage);
  await learner.enter('// here');
  const tab = new Learner(await context.newPage());
  await tab.open(CALCULATE);
  await tab.enter('// there');
  await expect.poll(() => storedText(page)).toContain('// there');
  await page.evaluate(() => document.body.classList.add('has-space'));
  await learner.editor.press('Control+s');
  await expect(tab.editor).toHaveText('// here');
  expect(await learner.versions()).toEqual(['// there']);
});

test('Ctrl+S does not claim to have saved a description that is too long', async ({ learner, page }) => {
  await PLACES['a system description'].work(learner);
  await page.getByLabel('System description as text').evaluate((/** @type {HTMLTextAreaElement} */ field) => {
    field.value = `# ${'word '.repeat(220_000)}`;
  });
  await page.keyboard.press('Control+s');
  await expect(notice(page)).toContainText('Your description is not saved. The limit for a description is 1 MB.');
});
