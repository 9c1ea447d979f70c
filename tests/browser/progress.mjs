// @ts-check
// Where the pages show a reader's progress.
import { FIRST } from './sample-designs.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** What `progressOf` says about the first design with `SOME_PROGRESS`. */
export const FIRST_PROGRESS = `2 of 5 pages read · worksheet committed · 2 of ${FIRST.steps.length} steps solved`;

/** @param {Page} page */
export const anyProgress = page => page.locator('.so-far, .resume, #contents .mark');

/** The summary on a design's card, or in its row of the map. @param {Page} page @param {{number: string}} design */
export const progressOf = (page, { number }) =>
  page.locator(`:is(.design-cards, .map) [data-design="${number}"] .so-far`);

/** A page's mark in the contents. Its text starts with a comma for screen readers. @param {Page} page @param {string} path */
export const markOf = (page, path) => page.locator(`#contents a[data-page="${path}"] .mark`);

/** Scrolls to the end of the page, and waits until it is marked as read. @param {Page} page */
export async function readToEnd(page) {
  await page.evaluate(async () => {
    // The end of a page that was just unlocked has to be out of view for a frame, or its observer sees no change.
    await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    scrollTo(0, document.documentElement.scrollHeight);
  });
  await page.locator('#contents [aria-current] .mark').waitFor({ state: 'attached' });
}
