// @ts-check
// The book works at the root of a server, below a path, from disk and without JavaScript.
import { expectAssetsLoaded } from '../assets.mjs';
import { ON_DISK, PAGES, oneOfEach, sampleOf } from '../book.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const PAGE_OF_EACH_DEPTH = oneOfEach(PAGES, path => path.split('/').length);

/** @param {Page} page @param {string | undefined} base @param {string[]} paths */
async function expectPagesLoad(page, base, paths) {
  for (const path of paths) {
    await test.step(path, async () => {
      await page.goto(base + path);
      await expectAssetsLoaded(page);
    });
  }
}

/** @param {Page} page @param {string | undefined} base */
async function expectSearchLeadsToAPage(page, base) {
  await page.goto(`${base}designs/04-retry-storm/index.html`);
  const start = page.url();
  await page.locator('#search-toggle').click();
  await page.locator('#search-words').fill('latency');
  await page.locator('#search-results a').first().click();
  await page.waitForURL(url => url.href.startsWith(`${base}`) && !url.href.startsWith(start));
  await expect(page.locator('#content')).toBeVisible();
}

test.describe('at the root of a server', () => {
  test.use({ bookPath: '/' });

  test('pages load their assets, and search works', async ({ page, baseURL }) => {
    await expectPagesLoad(page, baseURL, PAGE_OF_EACH_DEPTH);
    await expectSearchLeadsToAPage(page, baseURL);
  });
});

// every-page.spec.mjs checks the pages' assets below a path.
test('below a path, search works', ({ page, baseURL }) => expectSearchLeadsToAPage(page, baseURL));

test('from disk, pages load their assets, and search works', async ({ page }) => {
  await expectPagesLoad(page, ON_DISK, sampleOf(PAGES));
  await expectSearchLeadsToAPage(page, ON_DISK);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a link leads to the list of pages, and no button shows', async ({ page }) => {
    await page.goto('index.html');
    await expect(page.locator('button').first()).toBeAttached();
    await expect(page.locator('button:visible')).toHaveCount(0);
    await page.locator('#contents a').first().click();
    await expect(page).toHaveURL('toc.html');
    await expect(page.locator('main a[href]').first()).toBeVisible();
  });
});
