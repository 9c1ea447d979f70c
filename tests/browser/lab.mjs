// @ts-check
// What a reader does with a design's lab.

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page @param {string} state */
export const labReaches = (page, state) =>
  page.locator(`design-lab[data-state=${state}]`).waitFor({ state: 'attached' });

/** Leaves an unlocked lab's goal, if it opened on one, and waits for the full lab's state. @param {Page} page */
export async function fullLab(page, state = 'complete') {
  await page.locator('design-lab.is-open').waitFor({ state: 'attached' });
  await page.evaluate(() => /** @type {HTMLElement?} */ (document.querySelector('.goal-skip'))?.click());
  await labReaches(page, state);
}

/** Opens the full lab without committing the worksheet. @param {Page} page */
export async function openLabAnyway(page) {
  await page.locator('.lab-locked button').first().click();
  await fullLab(page);
}
