// @ts-check
// Where the header, the sidebar and the reading path lead, and what learners' pages leave to the instructor's.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { ROOT, htmlOf } from '../book.mjs';
import { BRIEF, tabTo } from '../keyboard.mjs';
import { PHOTOS } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const PARTS = readFileSync(`${ROOT}/src/SUMMARY.md`, 'utf8').split(/^# /m);
/** @param {string} part */
const isForTeaching = part => part.startsWith('Teach\n');
/** @param {string[]} parts */
const pagesIn = parts =>
  parts
    .flatMap(part => [...part.matchAll(/\]\((.+)\.md\)/g)])
    .map(([, name]) => `${name.replace('README', 'index')}.html`);
const LEARNER_PAGES = pagesIn(PARTS.filter(part => !isForTeaching(part)));
const TEACHING_PAGES = pagesIn(PARTS.filter(isForTeaching));
const TEACH = 'instructor/index.html';

/** @param {string} name */
const neighbours = name =>
  [...htmlOf(name).matchAll(/<a rel="(?:prev|next)" href="([^"?]+)/g)].map(([, href]) => posix.join(name, '..', href));

test('Previous and Next keep a learner out of the instructor’s pages', () => {
  expect(LEARNER_PAGES.flatMap(neighbours).filter(name => !LEARNER_PAGES.includes(name))).toEqual([]);
});

test('Previous and Next visit each of the instructor’s pages in the order of the contents', () => {
  const pages = TEACHING_PAGES.filter(name => !name.endsWith('-key.html'));
  expect(pages).toContain('instructor/variants.html');
  expect(pages.slice(0, -1).map(name => neighbours(name)[1])).toEqual(pages.slice(1));
  expect(pages.slice(1).map(name => neighbours(name)[0])).toEqual(pages.slice(0, -1));
  expect(pages.flatMap(neighbours).filter(name => name.endsWith('-key.html'))).toEqual([]);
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
    await expect(page.locator('h1')).toHaveText('Essay: Retries to a slow dependency');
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

test('the top bar leads to the essays, on a phone too', async ({ learner, page }) => {
  const links = page.locator('.bar nav a:visible');
  await page.goto('method.html');
  await expect(links).toHaveText(['Essays', 'Designs', 'Drills', 'Reviews', 'Primers', 'Real systems', 'Teach']);
  await expect(links.nth(5)).toHaveAttribute('href', 'reality/index.html');
  await expect(links.nth(6)).toHaveAttribute('href', TEACH);
  for (const width of [961, 1121, 1249]) {
    await page.setViewportSize({ width, height: 600 });
    await expect(links.last()).toHaveText('Teach');
    await expect(page.locator('#theme-toggle')).toBeInViewport({ ratio: 1 });
  }
  await page.setViewportSize({ width: 320, height: 600 });
  await expect(page.locator('#contents')).toBeHidden();
  await learner.press('Contents');
  expect(await page.locator('.bar nav').evaluate(nav => nav.scrollWidth - nav.clientWidth)).toBe(0);
  await links.first().click();
  await expect(page.locator('.essay-cards')).toBeVisible();
});

/** The pages whose links can be seen in the sidebar. @param {import('@playwright/test').Page} page */
const pagesInSidebar = page =>
  page.locator('#contents a[data-page]:visible').evaluateAll(links => links.map(link => link.dataset.page));

test('the sidebar unfolds only the designs and the current part, and is closed on the front page', async ({ page }) => {
  await page.goto('method.html');
  const unfolded = await pagesInSidebar(page);
  expect(unfolded).toContain(`designs/${PHOTOS}/index.html`);
  expect(unfolded.filter(name => /instructor|facilitate|glossary/.test(name ?? ''))).toEqual([TEACH]);
  await page.locator('#contents .part-fold:last-child summary').press('Enter');
  await expect(page.locator('#contents a[data-page="glossary.html"]')).toBeVisible();

  for (const name of ['index.html', 'introduction.html']) {
    await page.goto(name);
    expect(await pagesInSidebar(page), name).toEqual([]);
  }
  await page.locator('#contents-toggle').click();
  await expect.poll(() => pagesInSidebar(page)).toHaveLength(unfolded.length);
});

for (const [entry, ...others] of [TEACHING_PAGES, LEARNER_PAGES.filter(name => name.startsWith('own-system'))]) {
  test(`${entry} is one entry in the sidebar, and links to all of its pages`, async ({ baseURL, page }) => {
    const listed = async () => (await pagesInSidebar(page)).filter(name => [entry, ...others].includes(name ?? ''));
    await page.goto(entry);
    expect(await listed()).toEqual([entry]);
    const links = await page
      .locator('main a:not(.reading-path *)')
      .evaluateAll(all => all.map(link => /** @type {HTMLAnchorElement} */ (link).href));
    expect(others.filter(name => !links.includes(baseURL + name))).toEqual([]);
    await page.goto(others[0]);
    expect(await listed()).toEqual([entry, others[0]]);
  });
}

test('on a wide screen the sidebar starts open, and closes by keyboard', async ({ page }) => {
  await page.goto(BRIEF);
  const [sidebar, toggle] = [page.locator('#contents'), page.locator('#contents-toggle')];
  await tabTo(toggle);
  await expect(sidebar).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(sidebar).toBeHidden();
  await expect(toggle).toHaveAttribute('aria-expanded', 'false');
});

test('on a narrow screen the sidebar takes the focus when opened, and Escape returns it', async ({ openTab }) => {
  const page = await openTab(BRIEF, { width: 360 });
  const [sidebar, toggle] = [page.locator('#contents'), page.locator('#contents-toggle')];
  await tabTo(toggle);
  await expect(sidebar).toBeHidden();
  await page.keyboard.press('Enter');
  await expect(sidebar).toBeVisible();
  await expect(toggle).toHaveAttribute('aria-expanded', 'true');
  await expect(sidebar.locator(':focus')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(sidebar).toBeHidden();
  await expect(toggle).toBeFocused();
});

test('a page that is read to its end is recorded, and the front page leads back to it', async ({ baseURL, page }) => {
  const record = () => page.evaluate(() => dsr.store.get('dsr.read'));
  await page.goto(BRIEF);
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect.poll(async () => JSON.parse((await record()) ?? '{}').pages).toEqual([BRIEF]);
  await page.goto('index.html');
  await expect(page.locator('.resume a').first()).toHaveJSProperty('href', baseURL + BRIEF);

  for (const damaged of ['{', 'null', '{"schema":1,"pages":7}', '{"schema":9}']) {
    await test.step(`the front page ignores the damaged record ${damaged}`, async () => {
      await page.evaluate(text => dsr.store.set('dsr.read', text), damaged);
      await page.reload();
      await expect(page.locator('.first-design .btn')).toBeVisible();
    });
  }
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
