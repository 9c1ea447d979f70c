// @ts-check
// Every route to an essay that the page hides: for `?play`, behind a shut gate, or until the capstone's verdict.
import { htmlOf } from '../book.mjs';
import { hold } from '../hold.mjs';
import { ESSAYS, movesMade, race } from '../races.mjs';
import { readerText } from '../readability.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const CAPSTONE = 'designs/17-capstone/debrief.html';
const NOTES = ESSAYS.log.replace('debrief', 'facilitate');

/** @param {Page} page */
const prose = page => page.locator('.gate > p');

/** @param {Page} page @param {string} name */
const loseBundle = (page, name) =>
  page.route(`**/bundles/${name}-*.js`, route => route.fulfill({ contentType: 'text/javascript', body: '' }));

/** Whether reader view shows any of the essay's paragraphs. @param {Page} page */
async function readerShowsProse(page) {
  const article = await readerText(page);
  return (await prose(page).allTextContents()).some(text => text.length > 60 && article.includes(text.trim()));
}

/** "Find in page" opens a shut fold for a match in any part that isn't `display: none`. @param {Page} page */
const findableFolds = page =>
  page
    .locator('details:is(.gate, .only-races .race-answer):not([open]) > :not(summary)')
    .evaluateAll(parts => parts.filter(part => getComputedStyle(part).display !== 'none').length);

test('with ?play, nothing of the essay is painted while the scripts load', async ({ page }) => {
  const release = await hold(page, '**/bundles/races-*.js');
  await page.goto(`${ESSAYS.log}?play#race-2`, { waitUntil: 'commit' });
  await page.locator('.reading-path').waitFor();
  await page.waitForFunction(() => 'dsr' in globalThis);
  await expect(page).toHaveTitle('Races');
  await expect(page.locator('h1 > :visible, .gate > :visible')).toHaveCount(0);
  release();
  await expect(page.locator('.gate > :visible')).toContainText(['Race 2:']);
  await expect(page.locator('h1')).toHaveText('Races: Replicated log');
});

for (const bundle of ['early', 'core', 'races']) {
  test(`with ?play, only the link’s race is shown even if ${bundle}.js never loads`, async ({ page, problems }) => {
    if (bundle === 'core') problems.allow(/dsr is not defined/);
    await loseBundle(page, bundle);
    for (const fragment of ['#race-3', '#race=10.3&moves=Disconnect2']) {
      await page.goto('about:blank');
      await page.goto(`${ESSAYS.log}?play${fragment}`);
      await expect(page.locator('.gate > :visible')).toHaveText([/^Race 3:/]);
      await expect(page.locator('h1')).toHaveText('Races: Replicated log');
    }
  });
}

test('with ?play, the address bar and the tags lead to the page without the claim', async ({ page }) => {
  const essay = `https://book.test/${ESSAYS.log}`;
  const tags = `<link rel="canonical" href="${essay}"><meta property="og:url" content="${essay}">`;
  await page.route('**/debrief.html*', route =>
    route.fulfill({ contentType: 'text/html', body: htmlOf(ESSAYS.log).replace('<title>', `${tags}<title>`) }),
  );
  await page.goto(`${ESSAYS.log}?play&class#race=10.2&moves=Disconnect2`);
  const leaveAndReturn = async () => {
    await page.goto('races.html');
    await page.goBack();
  };
  for (const arrive of [() => {}, () => page.reload(), leaveAndReturn]) {
    await arrive();
    await expect(movesMade(race(page, 2))).toHaveCount(1);
    await expect(page).toHaveURL(/\/play\.html\?class#race=10\.2&moves=Disconnect2$/);
    await expect(page.locator('.gate > :visible')).toHaveText([/^Race 2:/]);
  }
  await expect(page.locator('[rel=canonical]').first()).toHaveAttribute('href', /\/play\.html$/);
  await expect(page.locator('[property="og:url"]')).toHaveCount(0);
});

test('?play leaves an essay without races as it is', async ({ page }) => {
  await page.goto('designs/04-retry-storm/debrief.html?play');
  await expect(prose(page).first()).toBeVisible();
  expect(await page.title()).toContain(await page.locator('h1').innerText());
});

test('with ?play, paper has the races and only the answers that were opened', async ({ page }) => {
  await page.goto(`${ESSAYS.log}?play#race-2`);
  await race(page, 2).locator('summary').click();
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.gate > :visible')).toContainText(['Race 1:', 'Race 2:', 'Race 3:', 'Race 4:']);
  await expect(page.locator('.gate > :visible')).toHaveCount(4);
  await expect(page.locator('.race-answer:visible')).toHaveCount(1);
});

test('with ?play, reader view, find, search and the contents reveal nothing', async ({ page }) => {
  await page.goto(ESSAYS.log);
  const hidden = await page.locator('h1, #race-2 .race-title, #race-1 .race-answer > p').allTextContents();
  await page.evaluate(() => sessionStorage.clear());
  await page.goto(`${ESSAYS.log}?play#race-1`);
  const article = await readerText(page);
  expect(article).toContain('Race 1:');
  expect(hidden.filter(text => article.includes(text))).toEqual([]);
  expect(await readerShowsProse(page)).toBe(false);
  expect(await findableFolds(page)).toBe(0);

  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('searchbox').fill(hidden[0]);
  await expect(page.locator(`.search-result a[href*="${ESSAYS.log}"]`)).toHaveText('Essay: Replicated log');
  await page.keyboard.press('Escape');
  await page.locator('#contents [aria-current]').click();
  await expect(page.getByText('Show anyway')).toBeVisible();
});

for (const url of [`${ESSAYS.log}?gate`, CAPSTONE]) {
  test(`reader view and find reach ${url} only once it is opened`, async ({ page }) => {
    await page.goto(url);
    const shut = await readerText(page);
    expect(await readerShowsProse(page)).toBe(false);
    expect(await findableFolds(page)).toBe(0);
    await page.getByText('Show anyway').click();
    await expect.poll(() => readerShowsProse(page)).toBe(true);
    await expect(page.getByRole('heading', { level: 2 }).first()).toBeVisible();
    const heading = await page.locator('h1').innerText();
    if (url !== CAPSTONE)
      expect([shut, await readerText(page)].map(text => text.includes(heading))).toEqual([false, true]);
  });
}

test('a fragment cannot open the capstone’s debrief', async ({ page }) => {
  const release = await hold(page, '**/bundles/core-*.js');
  await page.goto(`${CAPSTONE}#your-verdict`, { waitUntil: 'commit' });
  await page.locator('.reading-path').waitFor();
  await expect(prose(page).first()).toBeHidden();
  release();
  await page.waitForLoadState();
  await page.goto(`${CAPSTONE}#sources-on-this-page`);
  await expect(prose(page).first()).toBeHidden();
  expect(await page.evaluate(() => dsr.hasPassedGate('17'))).toBe(false);
  await page.getByText('Show anyway').click();
  await expect.poll(() => page.evaluate(() => dsr.hasPassedGate('17'))).toBe(true);
  await page.goto('about:blank');
  await page.goto(`${CAPSTONE}#your-verdict`);
  await expect(page.locator('#your-verdict')).toBeInViewport();
});

test('"Show anyway" opens the capstone’s debrief at a fragment even if core.js never loads', async ({
  page,
  problems,
}) => {
  problems.allow(/dsr is not defined/);
  await loseBundle(page, 'core');
  await page.goto(`${CAPSTONE}#your-verdict`);
  await expect(prose(page).first()).toBeHidden();
  await page.getByText('Show anyway').click();
  await expect(prose(page).first()).toBeVisible();
});

test('a double click on "Show anyway" leaves the gate open', async ({ page }) => {
  await page.goto(CAPSTONE);
  await page.getByText('Show anyway').dblclick();
  await expect(prose(page).first()).toBeVisible();
});

test('the teaching notes’ links open their race or figure, without a gate', async ({ page, context }) => {
  for (const [notes, link, shown] of [
    [NOTES, 'debrief.html?project#race-2', '.projection #race-2'],
    ['designs/04-retry-storm/facilitate.html', 'debrief.html?project#figure-backoff', '.projection #figure-backoff'],
  ]) {
    await page.goto(notes);
    const opened = context.waitForEvent('page');
    await page.locator(`main a[href="${link}"]`).click();
    await expect((await opened).locator(shown)).toBeVisible();
  }
});

test('the teaching notes’ links to an essay’s sections have no gate', async ({ page }) => {
  await page.goto('designs/04-retry-storm/facilitate.html');
  await page.getByRole('link', { name: 'the lab supports them' }).click();
  await expect(page).toHaveURL(/debrief\.html#circuit-breakers$/);
  await expect(page.locator('#circuit-breakers')).toBeVisible();
});

test('marking a link for the gate keeps the rest of it', async ({ page }) => {
  await page.goto(ESSAYS.log.replace('debrief', 'index'));
  const link = page.locator('.tabs').getByRole('link', { name: 'Essay' });
  const elsewhere = page.url().replace('127.0.0.1', 'localhost').replace('index', 'debrief');
  for (const [before, after] of [
    ['debrief.html?play#race-2', 'debrief.html?play#race-2'],
    [elsewhere, elsewhere],
    ['debrief.html?class#race=10.3', 'debrief.html?gate&class#race=10.3'],
  ]) {
    await link.evaluate((element, href) => element.setAttribute('href', href), before);
    for (const type of ['pointerdown', 'contextmenu']) await link.dispatchEvent(type);
    await expect(link).toHaveJSProperty('href', new URL(after, page.url()).href);
  }
  await link.click();
  await page.getByText('Show anyway').click();
  await expect(page).toHaveURL(/debrief\.html\?class=?#race=10\.3$/);
  await expect(race(page, 3)).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a shared link leads to its race after a warning, and the capstone’s debrief opens', async ({ page }) => {
    await page.goto(`${ESSAYS.log.replace('debrief', 'play')}#race-2`);
    expect(await page.locator('main').innerText()).toContain('gives away the answers');
    await page.getByRole('link', { name: 'Race 2' }).click();
    await expect(race(page, 2).locator('.race-programs')).toBeInViewport();
    await page.goto(CAPSTONE);
    await page.getByText('Show anyway').click();
    await expect(prose(page).first()).toBeVisible();
  });
});
