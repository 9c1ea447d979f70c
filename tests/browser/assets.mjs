// @ts-check
// Checks that a page found its styles, fonts and scripts, wherever the book is hosted.
import { expect } from '@playwright/test';

/** @param {import('@playwright/test').Page} page */
export async function expectAssetsLoaded(page) {
  const missing = await page.evaluate(async () => {
    const formula = document.querySelector('.katex');
    // A font loads only once its text is laid out, and a page's formulas may all be in closed folds.
    for (const fold of document.querySelectorAll('details')) if (fold.contains(formula)) fold.open = true;
    document.body.getBoundingClientRect();
    await document.fonts.ready;
    const loaded = [...document.fonts].filter(face => face.status === 'loaded').map(face => face.family);
    const families = ['Workbook Serif', 'Workbook Sans', ...(formula ? ['KaTeX'] : [])];
    const sheets = /** @type {HTMLLinkElement[]} */ ([...document.querySelectorAll('link[rel=stylesheet]')]);
    const widgets = [...document.querySelectorAll('design-lab, design-worksheet, block-calculator')];
    return [
      ...sheets.filter(link => !link.sheet).map(link => link.href),
      ...families.filter(family => !loaded.some(name => name.includes(family))),
      ...widgets.map(widget => widget.localName).filter(name => !customElements.get(name)),
    ];
  });
  expect(missing).toEqual([]);
  await expect(page.locator('html.js #contents a[href]').first()).toBeAttached();
  await expect(page.locator('#contents [aria-current]')).toHaveCount(1);
  if (await page.locator('code.language-rust').count()) {
    await expect(page.locator('code .hljs-keyword').first()).toBeAttached();
  }
}
