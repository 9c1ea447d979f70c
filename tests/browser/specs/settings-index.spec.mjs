// @ts-check
// The links from the index of settings to the debriefs' rows. `cargo book check` checks that every anchor exists.
import { expect, test } from '../test.mjs';

const ROW = 'tr:has(:target)';

test('a setting links to the row that discusses it', async ({ learner, page }) => {
  await page.goto('products.html#index-of-settings-and-defaults');
  await expect(page.locator('#index-of-settings-and-defaults + p')).toContainText('Those links give away the designs');
  await expect(page.locator('.settings-index dt:not(:has(> a[href*="debrief.html#setting-"]))')).toHaveCount(0);
  await learner.press('retryThrottling', 'link');
  await expect(page.locator(ROW)).toContainText('gRPC: retryThrottling');
  await expect(page.locator(ROW)).toBeInViewport({ ratio: 0.9 });
});

test('a locked debrief stays locked, and then opens at the row', async ({ page }) => {
  await page.goto('products.html#index-of-settings-and-defaults');
  await page.getByRole('link', { name: 'AZMode' }).click();
  await expect(page.locator('.gate.is-guarded')).toBeVisible();
  await expect(page.locator(ROW)).toBeHidden();
  await page.getByText('Show anyway').click();
  await expect(page.locator(ROW)).toBeInViewport({ ratio: 0.9 });
});
