// @ts-check
// Measures the slides of a built book.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {string} book */
export const slidesUrl = book => pathToFileURL(resolve(book, 'instructor/slides.html')).href;

/** @param {Page} page @param {string} book @param {string} show */
export async function openEverySlide(page, book, show) {
  await page.goto(`${slidesUrl(book)}?deck=${show}&view=print&all`);
  await page.locator('.slide').first().waitFor();
}

/** The ids of the slides whose contents don't fit. @param {Page} page */
export const overflowing = page =>
  page
    .locator('.slide')
    .evaluateAll(slides =>
      slides
        .filter(slide =>
          [slide, ...slide.querySelectorAll('.slide-top, .slide-body, .slide-text, .slide-bar, pre > code')].some(
            box => box.scrollHeight > box.clientHeight + 4 || box.scrollWidth > box.clientWidth + 4,
          ),
        )
        .map(slide => slide.dataset.id),
    );
