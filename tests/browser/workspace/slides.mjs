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

/** The size in pixels that a figure's labels should reach on a 1280×720 slide. */
export const LABEL_SIZE = 24;

/** @typedef {{id: string, size: number, collisions: string[]}} Labels */

/** Each figure's smallest label in whole pixels, and its labels that overlap. @param {Page} page @returns {Promise<Labels[]>} */
export const figureLabels = page =>
  page.locator('.slide-drawing').evaluateAll(drawings =>
    drawings.map(drawing => {
      const slide = /** @type {HTMLElement} */ (drawing.closest('.slide'));
      const zoom = slide.getBoundingClientRect().width / slide.offsetWidth;
      const labels = [...drawing.querySelectorAll('text')]
        .map(text => ({ text, box: text.getBoundingClientRect() }))
        .filter(({ box }) => box.width > 0);
      const sizes = labels.map(
        ({ text }) => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
      );
      // A label's box includes blank space above and below its letters.
      const collide = (/** @type {DOMRect} */ a, /** @type {DOMRect} */ b) =>
        a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 0.75 * a.height;
      const collisions = labels.flatMap((a, i) =>
        labels
          .slice(i + 1)
          .filter(b => collide(a.box, b.box))
          .map(b => `“${a.text.textContent}” and “${b.text.textContent}”`),
      );
      const id = slide.dataset.id + (slide.classList.contains('live') ? ' with phones' : '');
      return { id, size: Math.round(Math.min(...sizes) / zoom), collisions };
    }),
  );

/**
 * Measures the figures of the open print view. It then projects their results beside a class's intervals, as a room
 * would, and measures those too.
 * @param {Page} page
 */
export async function figuresWithAndWithoutPhones(page) {
  const figures = await figureLabels(page);
  const results = await page
    .locator('.slide[data-kind=result]:has(.slide-drawing)')
    .evaluateAll(slides => slides.map(slide => slide.dataset.id));
  await page.addInitScript(() => {
    const subscribe = (/** @type {unknown} */ listener) => Reflect.set(window, 'project', listener);
    Reflect.set(window, 'deckDriver', { subscribe });
  });
  await page.goto(page.url().replace('view=print', 'view=projector'));
  await page.waitForFunction('window.project');
  const show = new URL(page.url()).searchParams.get('deck');
  const intervals = [...'ABCDEFGHIJKL'].map((label, i) => ({ label, low: 5 + 4 * i, high: 30 + 5 * i, hit: i > 5 }));
  for (const slide of results) {
    const state = { show, slide, clock: null, began: null, room: { intervals } };
    await page.evaluate(next => Reflect.get(window, 'project')(next), state);
    figures.push(...(await figureLabels(page)));
  }
  return figures;
}
