// @ts-check
// Measures the slides of a built book.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {string} book */
export const slidesUrl = book => pathToFileURL(resolve(book, 'instructor/slides.html')).href;

/** @param {string} book @returns {import('../../theme/js/deck/types.js').Manifest} */
export function readManifest(book) {
  const html = readFileSync(resolve(book, 'instructor/slides.html'), 'utf8');
  return JSON.parse(html.split('id="deck-manifest">')[1].split('</script>')[0]);
}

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
      const id = slide.dataset.id ?? '';
      return { id, size: Math.round(Math.min(...sizes) / zoom), collisions };
    }),
  );

/**
 * Projects the open print view's intervals and results with a class's answers, as a room would. Returns the ids of
 * those that then overflow or lose some of their text.
 * @param {Page} page
 */
export async function brokenByPhones(page) {
  const slides = await page
    .locator('.slide:is([data-kind=intervals], [data-kind=result])')
    .evaluateAll(all =>
      all.map(slide => ({ id: slide.dataset.id, text: slide.querySelector('.slide-body')?.textContent ?? '' })),
    );
  await page.addInitScript(() => {
    const subscribe = (/** @type {unknown} */ listener) => Reflect.set(window, 'project', listener);
    if (location.search.includes('view=projector')) Reflect.set(window, 'deckDriver', { subscribe });
  });
  await page.goto(page.url().replace('view=print', 'view=projector'));
  await page.waitForFunction('window.project');
  const show = new URL(page.url()).searchParams.get('deck');
  const intervals = [...'ABCDEFGHIJKL'].map((label, i) => ({ label, low: 5 + 4 * i, high: 30 + 5 * i, hit: i > 5 }));
  const broken = [];
  for (const { id, text } of slides) {
    const state = { show, slide: id, clock: null, began: null, room: { intervals } };
    await page.evaluate(next => Reflect.get(window, 'project')(next), state);
    const shown = (await page.locator('.slide').textContent()) ?? '';
    if (!shown.includes(text) || !shown.includes('12 intervals') || (await overflowing(page)).length) broken.push(id);
  }
  return broken;
}
