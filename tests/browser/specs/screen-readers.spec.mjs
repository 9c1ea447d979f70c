// @ts-check
// What a screen reader needs: names on fields and focused boxes, and live regions that change only with their text.
import { CALCULATOR_PAGE } from '../lab.mjs';
import { CHECKOUT, Editor } from '../own-system.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const EVALUATE = 'designs/04-retry-storm/evaluate.html';

/** Returns a function that lists the texts that a live region has since been given twice in a row. @param {Page} page */
async function watchRepeats(page) {
  const repeats = await page.evaluateHandle(() => {
    const texts = /** @type {string[]} */ ([]);
    for (const region of document.querySelectorAll('[role=status], [role=alert], [aria-live=polite], output')) {
      let last = region.textContent;
      new MutationObserver(() => {
        if (last && region.textContent === last) texts.push(last);
        last = region.textContent;
      }).observe(region, { childList: true });
    }
    return texts;
  });
  return () => repeats.jsonValue();
}

/** @param {Page} page @param {RegExp} name */
const expectFocusedGroup = (page, name) =>
  expect(page.getByRole('group', { name }).and(page.locator(':focus'))).toBeVisible();

test('a worksheet names each result, and says only once that it is saved', async ({ learner, page }) => {
  await page.goto(EVALUATE);
  await page.locator('.question.current input').first().fill('400');
  await expect(page.locator('.sheet-kept')).toHaveText('Saved in this browser only.');
  const repeats = await watchRepeats(page);
  await page.keyboard.press('Enter');
  await page.keyboard.type('800');
  await page.keyboard.press('Enter');
  await expectFocusedGroup(page, /^Result: .*Miss\. That is above your interval/);
  await page.locator('.guide-body [value=all_tries_of_all]').press('Space');
  await expectFocusedGroup(page, /You found the cause/);
  expect(await repeats()).toEqual([]);

  await fill(page);
  await commit(page);
  await expectFocusedGroup(page, /^Committed on/);
  await page.locator('.show-results').click();
  await learner.press('Score');
  await expect(page.locator('p:focus')).toHaveText(/^\d of 6 intervals held the result$/);
  await learner.press('Verdict');
  await page.locator('.verdict textarea').first().fill('Add a retry budget.');
  await learner.press('Compare with ours');
  await expectFocusedGroup(page, /^Our verdict\./);
});

test('a review names the hint and the reply that it shows', async ({ learner, page }) => {
  await page.goto('reviews/02.html');
  await learner.press('Approve');
  await learner.press('Give me a hint');
  await expectFocusedGroup(page, /blockers left to find/);
  await learner.press('Show me');
  await expectFocusedGroup(page, /^A blocker that you missed$/);
});

test('a calculator repeats neither a result nor an error', async ({ page }) => {
  await page.goto(CALCULATOR_PAGE);
  const calculator = page.locator('block-calculator:not(details *)').first();
  const [input, output] = ['input', 'output'].map(name => calculator.locator(name).first());
  await input.focus();
  await expect(output).toHaveText(/\d/);
  const [value, repeats] = [await input.inputValue(), await watchRepeats(page)];
  await input.fill('-1');
  await input.fill('-12');
  await expect(output).toHaveText('–');
  await input.fill(value);
  await expect(output).toHaveText(/\d/);
  expect(await repeats()).toEqual([]);
});

test('an error in a system is said once while the reader types elsewhere, and can still be reached', async ({
  page,
}) => {
  const editor = await Editor.open(page, `${CHECKOUT}\n[unknown]\n`);
  await editor.root.getByRole('tab', { name: 'Text' }).or(editor.button('Text')).click();
  await expect(editor.error).toContainText('unknown');
  const repeats = await watchRepeats(page);
  await editor.source.press('ControlOrMeta+End');
  await page.keyboard.type('#');
  await expect.poll(() => editor.stored()).toEqual([`${CHECKOUT}\n[unknown]\n#`]);
  expect(await repeats()).toEqual([]);
  await editor.button('Go to error').click();
  await expect(editor.source).toBeFocused();
});

for (const path of [EVALUATE, CALCULATOR_PAGE]) {
  test(`each field in ${path} has its unit in its name`, async ({ page }) => {
    await page.goto(path);
    const fields = await page.$$eval(':is(.interval, .field):has(.unit) input[type=text]', inputs =>
      inputs.map(input => ({
        name: input.ariaLabel,
        unit: input.closest('.interval, .field')?.querySelector('.unit')?.textContent,
      })),
    );
    expect(fields).not.toHaveLength(0);
    expect(fields.filter(({ name, unit }) => !name?.endsWith(` (${unit})`))).toEqual([]);
  });
}
