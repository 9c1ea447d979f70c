// @ts-check
// The essays that have live figures, and how the tests look at one.
import { readdirSync } from 'node:fs';
import { BOOK, htmlOf } from './book.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('@playwright/test').Locator} Locator */

export const RETRIES = 'designs/04-retry-storm/debrief.html';
export const FLEET = 'designs/18-fleet-repair/debrief.html';
/** The capstone's debrief is not an essay. */
export const ESSAYS = readdirSync(`${BOOK}/designs`)
  .filter(design => design !== '17-capstone')
  .map(design => `designs/${design}/debrief.html`);
export const ESSAYS_WITH_FIGURES = ESSAYS.filter(essay => htmlOf(essay).includes('<figure class="live"'));
if (!ESSAYS_WITH_FIGURES.length) throw new Error(`No essay in ${BOOK} has a live figure.`);

/** @param {Locator} figure */
export const caption = figure => figure.locator('.live-captions > .is-shown');
/** @param {Locator} figure */
export const timeOf = async figure => Number(await figure.getByRole('slider').inputValue());
/** Scrolls until the figure's top is at a height in the window. @param {Locator} figure @param {number} top */
export const place = (figure, top) =>
  figure.evaluate((element, y) => scrollBy({ top: element.getBoundingClientRect().top - y, behavior: 'instant' }), top);
/** Gives a figure that should stay still the chance to move. @param {Page} page */
export const someFrames = page =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
  });

/** Shows a figure for long enough to count as seen. The page needs `clock.install()`. @param {Locator} figure */
export async function look(figure) {
  await place(figure, 60);
  await someFrames(figure.page());
  await figure.page().clock.fastForward(1000);
}
