// @ts-check
// Links to sections that have moved: served, from disk, on a hash change and without scripts.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { parse } from 'smol-toml';
import { BOOK, ROOT } from '../book.mjs';
import { expect, test } from '../test.mjs';

const config = /** @type {{output: {html: {redirect: Record<string, string>}}}} */ (
  parse(readFileSync(`${ROOT}book.toml`, 'utf8'))
);
/** The usage guide's old addresses, each with its new one. */
const MOVED = Object.entries(config.output.html.redirect)
  .filter(([from]) => from.startsWith('/how-to-use.html#'))
  .map(([from, to]) => [from.slice(1), to]);

test('every released anchor of the usage guide opens a heading', async ({ page }) => {
  const released = readFileSync(`${ROOT}data/released-anchors.txt`, 'utf8').split('\n');
  const anchors = released.find(line => line.startsWith('how-to-use.html '))?.split(' ') ?? [];
  expect(anchors).toContain('upgrading-a-clone');
  for (const anchor of anchors.slice(1)) {
    await page.goto(`how-to-use.html#${anchor}`, { waitUntil: 'commit' });
    const heading = anchor === 'on-your-machine' ? '#setting-up-on-your-machine' : `:is(h1, h2, h3):target#${anchor}`;
    await expect(page.locator(heading)).toBeInViewport();
  }
});

test('the front page’s old anchors lead to the paths, at both of its addresses', async ({ page, baseURL }) => {
  for (const [name, anchor] of [
    ['index', 'short-paths'],
    ['introduction', 'im-going-on-call'],
  ]) {
    await page.goto(`${name}.html#${anchor}`, { waitUntil: 'commit' });
    await expect(page).toHaveURL(`${baseURL}paths.html#${anchor}`);
    await expect(page.locator(':is(h2, h3):target')).toBeInViewport();
  }
});

test('a book on disk redirects too', async ({ page }) => {
  await page.goto(`${pathToFileURL(BOOK)}/how-to-use.html#what-is-recorded`, { waitUntil: 'commit' });
  await expect(page).toHaveURL(`${pathToFileURL(BOOK)}/your-data.html#what-is-recorded`);
});

test('a hash change redirects, keeps the query and leaves Back working', async ({ page, baseURL }) => {
  await page.goto('how-to-use.html?class');
  await page.evaluate(() => location.assign('#claims'));
  await expect(page).toHaveURL(`${baseURL}scoring.html?class#claims`);
  await page.goBack();
  await expect(page).toHaveURL(`${baseURL}how-to-use.html?class`);
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('an old anchor lands on a link to the new place', async ({ page }) => {
    expect(MOVED).not.toEqual([]);
    for (const [from, to] of MOVED) {
      await page.goto(from);
      const link = page.locator(':target + a, :target + * > a');
      await expect(link).toHaveAttribute('href', to);
      await expect(link).toBeInViewport();
    }
  });
});
