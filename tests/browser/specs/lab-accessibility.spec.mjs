// @ts-check
// Every state of a worksheet, lab and calculator passes axe-core and fits the screen, in both themes and at two widths.
import { violations } from '../axe.mjs';
import { htmlOf } from '../book.mjs';
import { CALCULATOR_PAGE, SAMPLE_LABS, expandAll, fullLab, horizontalOverflow } from '../lab.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';

/** @param {import('@playwright/test').Page} page @param {string} state */
async function expectAccessible(page, state) {
  expect.soft(await violations(page, 'main'), state).toEqual([]);
  expect.soft(await horizontalOverflow(page), `${state}: horizontal overflow`).toBe(0);
}

for (const { theme, width, labTag } of [
  { theme: 'light', width: 1400, labTag: [] },
  { theme: 'light', width: 360, labTag: ['@nightly'] },
  { theme: 'navy', width: 1400, labTag: ['@nightly'] },
  { theme: 'navy', width: 360, labTag: [] },
]) {
  test.describe(`in the ${theme} theme at ${width} px`, () => {
    const options = { width, height: 900, store: { 'dsr.theme': theme } };

    for (const { path, number } of SAMPLE_LABS) {
      test(`lab ${number} and its worksheet are accessible in every state`, { tag: labTag }, async ({ openTab }) => {
        const page = await openTab(path, options);
        await expect(page.locator('html')).toContainClass(theme);
        await expect(page.locator('.lab-locked')).toBeVisible();
        await expectAccessible(page, 'locked');

        await commit(page);
        await expectAccessible(page, 'empty worksheet rejected');

        await fill(page);
        await commit(page);
        if (htmlOf(path).includes('goal-data')) {
          // A lab runs only once it is near the viewport.
          await page.locator('design-lab').evaluate(lab => lab.scrollIntoView());
          await expect(page.locator('.goal')).toHaveAttribute('data-state', 'complete');
          await expectAccessible(page, 'goal');
        }

        await fullLab(page);
        await expandAll(page, '.lab-board');
        const field = page.locator('.knob .field input:visible').first();
        await field.fill('nonsense');
        await field.press('Enter');
        await expect(field).toHaveAttribute('aria-invalid', 'true');
        await expectAccessible(page, 'full lab, expanded, with an invalid value');
      });
    }

    test('a calculator with an invalid value is accessible', async ({ openTab }) => {
      const page = await openTab(CALCULATOR_PAGE, options);
      const input = page.locator('block-calculator input').first();
      await input.fill('x');
      await expect(input).toHaveAttribute('aria-invalid', 'true');
      await expectAccessible(page, 'invalid value');
    });
  });
}
