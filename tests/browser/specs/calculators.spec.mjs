// @ts-check
// The calculators in the primers and debriefs.
import { pagesWith, sampleOf } from '../book.mjs';
import { expandAll } from '../lab.mjs';
import { expect, test } from '../test.mjs';

/** @param {import('@playwright/test').Locator} calculator */
async function expectRejectsTextAndRecovers(calculator) {
  const input = calculator.locator('input').first();
  const [outputs, error] = [calculator.locator('output'), calculator.locator('.calc-wrong')];
  // A calculator runs only once it is near the viewport.
  await calculator.evaluate(element => element.scrollIntoView());
  await expect(outputs.filter({ hasText: /\d/ })).not.toHaveCount(0);
  const [value, results] = [await input.inputValue(), await outputs.allTextContents()];
  expect(results).not.toContain('');

  await input.fill('minus one');
  await expect(error).toBeVisible();
  await expect(input).toHaveAttribute('aria-invalid', 'true');
  await expect(outputs).toHaveText(results.map(() => '–'));

  await input.fill(value);
  await expect(error).toBeHidden();
  await expect(input).not.toHaveAttribute('aria-invalid');
  await expect(outputs).toHaveText(results);
}

for (const path of sampleOf(pagesWith('<block-calculator'))) {
  test(`each calculator in ${path} rejects text, and recovers when its value is restored`, async ({ page }) => {
    await page.goto(path);
    await expandAll(page);
    const calculators = await page.locator('block-calculator').all();
    expect(calculators).not.toHaveLength(0);
    for (const calculator of calculators)
      await test.step(`${await calculator.getAttribute('name')}`, () => expectRejectsTextAndRecovers(calculator));
  });
}
