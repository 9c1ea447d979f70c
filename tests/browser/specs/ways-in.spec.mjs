// @ts-check
// The front page's ways in, and the list of essays. paths.spec.mjs follows “Solve a design”.
import { readFileSync, readdirSync } from 'node:fs';
import { BOOK, ROOT } from '../book.mjs';
import { expect, test } from '../test.mjs';

test('a visitor reaches a live figure in two clicks, and can go on to another essay', async ({ learner, page }) => {
  await page.goto('index.html');
  await learner.press('Read an essay', 'link');
  await expect(page.locator('main h1 + p + p')).toContainText('give away the designs');
  await learner.expectAccessible();
  await page.locator('.essay-cards > li').first().click();
  await expect(page.locator('figure.live .live-player').first()).toBeVisible();
  await learner.press('All essays', 'link');
  await expect(page.locator('.essay-cards')).toBeVisible();

  await page.goto('index.html');
  await expect(page.locator('.resume')).toBeVisible();
  await expect(page.locator('.ways-in .btn:visible')).toHaveText([
    'Read an essay',
    'Solve a design',
    'Review your design',
    'Teach',
  ]);
});

test('the ways in stay compact at every width', async ({ page }) => {
  await page.goto('index.html');
  await page.evaluate(() => document.fonts.ready);
  for (const [width, maxHeight] of [
    [1280, 163],
    [700, 143],
    [360, 326],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    const box = await page.locator('.ways-in').boundingBox();
    expect(box?.height, `at ${width} px`).toBeLessThanOrEqual(maxHeight);
  }
});

test('the list has every essay, with the claim and reading time on its own page', async ({ page }) => {
  await page.goto('essays.html');
  const cards = await page.locator('.essay-cards > li').evaluateAll(items =>
    items.map(item => ({
      href: item.querySelector('a')?.getAttribute('href') ?? '',
      claim: item.querySelector('h2')?.textContent,
      time: item.querySelector('.card-facts > :last-child')?.textContent,
      hasPicture: item.querySelector('.live-svg text, .race-svg text') !== null,
    })),
  );
  const folders = cards.map(({ href }) => href.split('/')[1]);
  expect(folders.slice(0, 6).map(folder => folder.slice(0, 2))).toEqual(['04', '09', '12', '02', '08', '15']);
  expect([...folders, '17-capstone'].toSorted()).toEqual(readdirSync(`${ROOT}src/designs`).toSorted());
  for (const { href, claim, time, hasPicture } of cards) {
    expect(readFileSync(`${ROOT}src/${href.replace('.html', '.md')}`, 'utf8')).toContain(`# ${claim}\n`);
    expect(readFileSync(`${BOOK}/${href}`, 'utf8')).toContain(` · ${time} · `);
    expect(hasPicture).toBe(true);
  }
  for (const name of ['index.html', 'how-to-use.html', 'print.html'])
    expect(readFileSync(`${BOOK}/${name}`, 'utf8'), name).not.toContain('Electing a new primary doesn');
});

test('a card shows its figure from before the result, or its diagram without scripts', async ({
  browser,
  baseURL,
  page,
}) => {
  await page.goto('essays.html');
  const stillOf = (/** @type {string} */ design) =>
    page.locator(`li:has(a[href^="designs/${design}"]) > .card-diagram`);
  await expect(stillOf('05')).toContainText('Database');
  await expect(stillOf('05')).not.toContainText('% fail');
  // The shortest win has seven moves.
  await expect(stillOf('09').locator('.quiet')).toHaveText(['1', '2', '3', '4']);
  const plain = await browser.newPage({ baseURL, javaScriptEnabled: false });
  await plain.goto('essays.html');
  await expect(plain.locator('.card-diagram > svg')).toHaveCount(await page.locator('.card-diagram').count());
  await plain.close();
});

test('each incident opens an essay that begins with it', async ({ page }) => {
  await page.goto('index.html');
  const names = await page.locator('.hero-start li strong').allTextContents();
  expect(names.length).toBeGreaterThan(0);
  for (const name of names) {
    await page.goto('index.html');
    await page.getByRole('link', { name }).click();
    for (const word of name.split(', ')) await expect(page.locator('.gate[open] > p').first()).toContainText(word);
  }
});

test('the warm-up ends with a choice between reading essay 04 and solving it first', async ({ learner, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('index.html');
  await learner.press('10% or fewer');
  await page.locator('[name=timeout]').fill('300 ms');
  await page.locator('[name=attempts]').fill('1');
  await learner.press('Run again');
  await expect(page.getByRole('link', { name: 'Read essay 04' })).toHaveAttribute('href', /04-.*debrief.html$/);
  await learner.press('Solve 04 first (40 min)', 'link');
  await expect(page.locator('.path-bar')).toContainText('Short version of 04, step 1 of 5');
  await learner.press('Make one prediction', 'link');
  await expect(page.locator('.path-bar')).toContainText('step 2 of 5');
  await page.goto('index.html');
  await expect(page.locator('.ways-in .btn:visible')).toHaveText(['Read an essay', 'Review your design', 'Teach']);

  const saved = 'on-call designs/06-backlogged-pipeline/index.html';
  await page.evaluate(place => dsr.store.set('dsr.path', place), saved);
  await page.locator('.warm-up-next .quiet').dispatchEvent('click');
  await expect(page.locator('.path-bar')).toContainText('On-call path, step 2 of 5');

  await page.goto('how-to-use.html');
  await learner.press('Start with 01 Photo store', 'link');
  await expect(page.locator('h1')).toContainText('Photo store');
  expect(await page.evaluate(() => dsr.store.get('dsr.path'))).toBeNull();
});
