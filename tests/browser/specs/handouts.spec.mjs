// @ts-check
// Prints the worksheets, briefs, cards and forms that are handed out in a class, and counts their pages.
import { PDFDocument } from 'pdf-lib';
import { PAGES, htmlOf } from '../book.mjs';
import { DESIGNS } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { commit } from '../widgets.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const FIELDS = '.worksheet :is(input, textarea)';
const SENTENCE =
  'Each of them waits for the one before, and what is late once is late for all of those that come after it.';
const LONG_TEXT = `begin ${'why and how '.repeat(700)}end`;

/** The paper size of each single-page layout, in points. */
const LAYOUTS = {
  a3: { width: 1191, height: 842 },
  cards: { width: 595, height: 842 },
  'form-page': { width: 595, height: 842 },
};

/** The size of each printed page. @param {Page} page */
async function printedPages(page) {
  await page.evaluate(async () => void (await document.fonts.ready));
  const pdf = await PDFDocument.load(await page.pdf({ preferCSSPageSize: true }), { parseSpeed: Infinity });
  return pdf.getPages().map(each => each.getSize());
}

/** @param {Page} page */
const pageCount = async page => (await printedPages(page)).length;

/** The number of pages that "Print this form" prints. The browser's dialog must be stubbed. @param {Page} page */
async function formPageCount(page) {
  // The button is hidden while print media is emulated.
  await page.locator('.sheet-actions button', { hasText: 'Print this form' }).dispatchEvent('click');
  return pageCount(page);
}

/** Sets every field, including the folded ones. @param {Page} page @param {Record<'text' | 'low' | 'high' | 'highShare', string>} values */
const fillAll = (page, values) =>
  page.locator(FIELDS).evaluateAll((/** @type {HTMLInputElement[]} */ fields, { text, low, high, highShare }) => {
    for (const field of fields) {
      if (field.matches('textarea')) field.value = text;
      else if (field.name.endsWith('low')) field.value = low;
      else field.value = field.closest('[data-scale=share]') ? highShare : high;
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }, values);

/** The names of the fields whose text is not printed in full, as part of their label. @param {Page} page */
const clippedFields = page =>
  page.locator(FIELDS).evaluateAll((/** @type {HTMLInputElement[]} */ fields) =>
    fields.flatMap(field => {
      const label = /** @type {HTMLElement} */ (field.closest('label'));
      const isClipped =
        field.checkVisibility() ||
        label.querySelector('.lines')?.checkVisibility() ||
        getComputedStyle(label, '::after').content.slice(1, -1) !== field.value ||
        (field.matches('textarea') && label.scrollHeight > label.clientHeight + 2) ||
        label.getBoundingClientRect().height < 5;
      return isClipped ? [field.name] : [];
    }),
  );

test.use({ viewport: { width: 1400, height: 900 } });

for (const path of DESIGNS.map(design => design.page('evaluate'))) {
  test(`${path}#the-worksheet prints on both sides of one sheet`, async ({ page }) => {
    await page.goto(`${path}#the-worksheet`);
    expect(await pageCount(page)).toBe(2);
  });

  test(`${path} prints its form on two pages, unless the answers need more`, async ({ page }) => {
    const root = page.locator('html');
    await page.goto(path);
    await page.evaluate(() => {
      window.print = () => document.documentElement.setAttribute('data-printed-as', document.documentElement.className);
    });

    await test.step('an empty form, alone and in its page', async () => {
      expect.soft(await formPageCount(page)).toBe(2);
      await expect(root).toHaveAttribute('data-printed-as', /print-sheet/);
      await expect(root).not.toContainClass('print-sheet');
      expect.soft(await pageCount(page)).toBeLessThanOrEqual(4);
    });

    await test.step('on paper, it has a title and ruled lines, and no controls', async () => {
      /** @param {string} selector */
      const printed = selector =>
        page
          .locator(selector)
          .evaluateAll(all => all.filter(each => each.checkVisibility({ visibilityProperty: true })).length);
      await page.emulateMedia({ media: 'print' });
      await expect(page.locator('.worksheet-frame')).toHaveCSS('break-before', 'page');
      expect.soft(await printed('.worksheet-title')).toBe(1);
      expect.soft(await printed('main :is(button, [type=range], [type=checkbox], summary)')).toBe(0);
      const questions = await printed('.worksheet .question');
      expect.soft(questions).toBeGreaterThan(0);
      expect.soft([2, 4]).toContain((await printed('.worksheet .question .lines i')) / questions);
      expect.soft(await printed('.verdict .lines i')).toBe(25);
    });

    await test.step('a committed form with answers of a typical length', async () => {
      await page.emulateMedia({ media: 'screen' });
      await fillAll(page, { text: SENTENCE, low: '20', high: '120', highShare: '50' });
      await commit(page);
      await expect(page.locator('design-worksheet')).toContainClass('is-committed');
      await page.emulateMedia({ media: 'print' });
      expect.soft(await formPageCount(page)).toBeLessThanOrEqual(2);
    });

    await test.step('very long answers are printed in full', async () => {
      const number = '123,456,789';
      await fillAll(page, { text: LONG_TEXT, low: number, high: number, highShare: number });
      expect.soft(await clippedFields(page)).toEqual([]);
      expect.soft(await formPageCount(page)).toBeGreaterThan(8);
    });
  });
}

for (const path of DESIGNS.map(design => design.page('index'))) {
  test(`${path}#the-brief prints on one sheet, without the dossier`, async ({ page }) => {
    await page.goto(`${path}#the-brief`);
    // The brief takes one side. An incident, if there is one, takes the other.
    const sections = await page.locator('h2').evaluateAll(all => all.findIndex(({ id }) => id === 'the-dossier'));
    expect(sections).toBeLessThanOrEqual(2);
    expect(await pageCount(page)).toBe(sections);
  });
}

for (const [layout, { width, height }] of Object.entries(LAYOUTS)) {
  const paths = PAGES.filter(path => htmlOf(path).includes(`<div class="${layout}">`));

  test(`some page has the ${layout} layout`, { tag: '@nightly' }, () => {
    test.skip(Boolean(process.env.DESIGNS), 'A sample of the designs may have none.');
    expect(paths).not.toEqual([]);
  });

  for (const path of paths) {
    test(`${path} prints on one page of ${width} × ${height} points`, async ({ page }) => {
      await page.goto(path);
      const pages = await printedPages(page);
      expect(pages).toHaveLength(1);
      expect(Math.abs(pages[0].width - width)).toBeLessThanOrEqual(2);
      expect(Math.abs(pages[0].height - height)).toBeLessThanOrEqual(2);
    });
  }
}
