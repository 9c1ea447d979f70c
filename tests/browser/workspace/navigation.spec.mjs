// @ts-check
// Where the header and the reading path lead, and what learners' pages leave to the instructor's.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { BOOK, PHOTOS, ROOT, expect, test } from './fixtures.mjs';

const LEARNER_PAGES = readFileSync(`${ROOT}/src/SUMMARY.md`, 'utf8')
  .split(/^# /m)
  .filter(part => !/^(For instructors|Answer keys)/.test(part))
  .flatMap(part => [...part.matchAll(/\]\((.+)\.md\)/g)])
  .map(([, name]) => `${name.replace('README', 'index')}.html`);

/** @param {string} name */
const htmlOf = name => readFileSync(`${BOOK}/${name}`, 'utf8');
/** @param {string} name */
const neighbours = name =>
  [...htmlOf(name).matchAll(/<a rel="(?:prev|next)" href="([^"]+)"/g)].map(([, href]) => posix.join(name, '..', href));

test('Previous and Next keep a learner out of the instructor’s pages', () => {
  expect(LEARNER_PAGES.flatMap(neighbours).filter(name => !LEARNER_PAGES.includes(name))).toEqual([]);
  expect(neighbours('instructor/room.html')).toContainEqual(expect.stringMatching(/^instructor\//));
});

test('the contents scroll to the current page, even if the styles are late or they start closed', async ({
  learner,
  page,
}) => {
  const here = page.locator('#contents [aria-current=page]');
  await page.route('**/*.css', async route => route.fulfill({ response: await route.fetch() }));
  for (const name of ['index', 'exercise', 'discuss']
    .map(name => `designs/18-fleet-repair/${name}`)
    .concat('drills/01')) {
    await page.goto(`${name}.html`);
    await expect(here, name).toBeInViewport({ ratio: 0.99 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  }
  await learner.open({ design: '19-live-migration', kind: 'operate' });
  await page.locator('.step-back').click();
  await expect(here).toBeInViewport({ ratio: 0.99 });
  await learner.press('Contents');
  await page.reload();
  await learner.press('Contents');
  await expect(here).toBeInViewport({ ratio: 0.99 });
});

test('no page shows raw backticks, or says that its lab has yet to open', () => {
  const names = [...LEARNER_PAGES, 'instructor/matrix-key.html'];
  const proseOf = (/** @type {string} */ name) => htmlOf(name).replace(/<(script|pre|code)\b[^]*?<\/\1>/g, '');
  expect(names.filter(name => /`|The lab opens once/.test(proseOf(name)))).toEqual([]);
});

test('Next follows each design’s pages in the order of the contents, including its debrief', () => {
  const pages = LEARNER_PAGES.filter(name => name.startsWith('designs/'));
  expect(pages.slice(0, -1).map(name => neighbours(name)[1])).toEqual(pages.slice(1));
});

test('neither Next nor Previous gives a debrief away', async ({ page }) => {
  for (const [from, way] of [
    ['04-retry-storm/discuss', 'next'],
    ['05-look-aside-cache/index', 'prev'],
  ]) {
    await page.goto(`designs/${from}.html`);
    await page.locator(`.reading-path [rel=${way}]`).click();
    await expect(page.getByText('Show anyway')).toBeVisible();
    await expect(page.locator('h1')).toHaveText('Debrief: Retries to a slow dependency');
  }
});

test('class timings are in the teaching notes only', () => {
  expect(LEARNER_PAGES.filter(name => /min in class|in-class step|In a group, allow/.test(htmlOf(name)))).toEqual([]);
  expect(htmlOf('designs/04-retry-storm/facilitate.html')).toMatch(/estimated \d+ minutes.*<em>operate<\/em> step/);
});

test('“Designs” opens the list, even when progress loads above it', async ({ learner, page }) => {
  await learner.commitWorksheet(PHOTOS);
  await learner.press('Designs', 'link');
  await expect(page.locator('.calibration')).toContainText(/held the result|will count/);
  await expect(page.locator('.design-cards > li').first()).toBeInViewport();
});
