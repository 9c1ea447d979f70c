// @ts-check
// Moves through a page with the keyboard alone.
import { expect } from '@playwright/test';
import { PAGES } from './book.mjs';

const MAX_TABS = 40;

/** The first tested design's brief, as a typical page. */
export const [BRIEF] = PAGES.filter(path => /^designs\/.+\/index\.html$/.test(path));

/** Presses Tab until an element has the focus. @param {import('@playwright/test').Locator} target */
export async function tabTo(target) {
  for (let tabs = 0; tabs < MAX_TABS; tabs++) {
    await target.page().keyboard.press('Tab');
    if (await target.evaluate(el => el === document.activeElement)) break;
  }
  await expect(target).toBeFocused();
}
