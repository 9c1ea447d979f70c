// @ts-check
// Switching between the light and dark themes.
import { BRIEF, tabTo } from '../keyboard.mjs';
import { expect, test } from '../test.mjs';

/** @param {import('@playwright/test').Page} page @param {'light' | 'navy'} theme */
async function expectTheme(page, theme) {
  await expect(page.locator('html')).toContainClass(theme);
  await expect(page.locator('html')).not.toContainClass(theme === 'light' ? 'navy' : 'light');
  await expect(page.locator('#theme-toggle')).toHaveAttribute('aria-pressed', String(theme === 'navy'));
}

test('a theme chosen by keyboard survives a reload, and an unknown stored theme is discarded', async ({ page }) => {
  await page.goto(BRIEF);
  await expectTheme(page, 'light');
  await tabTo(page.locator('#theme-toggle'));
  await page.keyboard.press('Space');
  await expectTheme(page, 'navy');
  await page.reload();
  await expectTheme(page, 'navy');

  await page.evaluate(() => localStorage.setItem('dsr.theme', 'coal'));
  await page.reload();
  await expectTheme(page, 'light');
  expect(await page.evaluate(() => localStorage.getItem('dsr.theme'))).toBeNull();
});

test('with storage blocked, the theme still switches and the sidebar is shown', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    });
  });
  await page.goto(BRIEF);
  await page.locator('#theme-toggle').press('Enter');
  await expectTheme(page, 'navy');
  await expect(page.locator('#contents')).toBeVisible();
});
