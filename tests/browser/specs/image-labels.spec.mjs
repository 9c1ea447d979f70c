// @ts-check
// A picture reaches a screen reader as its description, without the labels that are drawn in it.
import { expect, test } from '../test.mjs';

/** @param {import('@playwright/test').Locator} part */
async function expectHiddenLabels(part) {
  const labels = part.locator('svg[role=img] text');
  await labels.first().waitFor({ state: 'attached' });
  expect(await labels.evaluateAll(all => all.filter(label => !label.closest('[aria-hidden=true]')).length)).toBe(0);
}

test('the labels of diagrams and charts are hidden, whether the build or a script drew them', async ({
  page,
  learner,
}) => {
  await page.goto('designs/04-retry-storm/evaluate.html');
  await expectHiddenLabels(page.locator('main'));
  await learner.press('Show the lab anyway');
  await expectHiddenLabels(page.locator('.lab-figure'));
});
