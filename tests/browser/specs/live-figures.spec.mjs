// @ts-check
// The essays' live figures: when they move, what they reply, and what remains without motion, scripts or a screen.
import { readFileSync, readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { BOOK } from '../book.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('@playwright/test').Locator} Locator */

const RETRIES = 'designs/04-retry-storm/debrief.html';
const FLEET = 'designs/18-fleet-repair/debrief.html';
/** The capstone's debrief is not an essay. */
const ESSAYS = readdirSync(`${BOOK}/designs`)
  .filter(design => design !== '17-capstone')
  .map(design => `designs/${design}/debrief.html`);

/** @param {Locator} figure */
const caption = figure => figure.locator('.live-captions > .is-shown');
/** @param {Locator} figure */
const timeOf = async figure => Number(await figure.getByRole('slider').inputValue());
/** Scrolls until the figure's top is at a height in the window. @param {Locator} figure @param {number} top */
const place = (figure, top) =>
  figure.evaluate((element, y) => scrollBy({ top: element.getBoundingClientRect().top - y, behavior: 'instant' }), top);
/** Gives a figure that should stay still the chance to move. @param {Page} page */
const someFrames = page =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
  });

test('a figure plays only in view, waits at its question, and pauses and scrubs by keyboard', async ({ page }) => {
  await page.goto(RETRIES);
  const figure = page.locator('#figure-retries');
  await someFrames(page);
  expect(await timeOf(figure)).toBe(6);

  await place(figure, 60);
  await expect(figure.getByRole('slider')).toHaveValue('13');
  await expect(figure.getByRole('button', { name: 'Play' })).toBeVisible();
  await someFrames(page);
  expect(await timeOf(figure)).toBe(13);
  await expect(figure.locator('.live-outcome:visible')).toHaveCount(0);
  await expect(figure.getByRole('status')).toBeEmpty();

  await figure.getByRole('button', { name: 'Never' }).press('Enter');
  await figure.getByRole('button', { name: 'Pause' }).press('Enter');
  const paused = await timeOf(figure);
  await someFrames(page);
  expect(await timeOf(figure)).toBe(paused);

  await figure.getByRole('slider').press('End');
  await expect(figure.getByRole('status')).toContainText(
    'You were right. The worker serves only callers who have gone',
  );
  await expect(figure.locator('.live-outcome')).toHaveText([/Recovers in \d+/, 'Still down', 'Still down']);
  await expect(figure.locator('.live-stage')).toContainText(['Useful work', 'Wasted work']);
});

test('a reader who only scrolls still gets every result', async ({ page }) => {
  await page.goto(RETRIES);
  const [figure, chart] = [page.locator('#figure-stall'), page.locator('#figure-expired')];
  await place(figure, 60);
  await expect(figure.getByRole('button', { name: 'Pause' })).toBeVisible();
  await place(figure, -60);
  await expect.poll(() => timeOf(figure)).toBeGreaterThan(17);
  await place(chart, 60);
  await expect(figure.getByRole('slider')).toHaveValue('46');
  await expect(chart.locator('.live-outcome:visible')).toHaveCount(0);
  await place(chart, -60);
  await expect(chart.locator('.live-outcome:visible')).toHaveCount(3);
  await expect(chart.getByRole('radio', { name: 'Drops expired attempts' })).toBeChecked();
});

test('a position opens in the lab, which gives the same result', async ({ page }) => {
  await page.goto(RETRIES);
  const figure = page.locator('#figure-retries');
  await figure.getByText('Show every result as text').click();
  const position = figure.locator('.live-position').first();
  const seconds = /Recovers in (\d+)/.exec((await position.textContent()) ?? '')?.[1];
  await position.getByRole('link', { name: 'Open in the lab' }).click();
  await page.getByRole('button', { name: 'Show the lab anyway' }).click();
  const summary = page.locator('.lab-summary').filter({ hasText: 'no retries' }).first();
  await expect(summary).toContainText(new RegExp(`recovered ${seconds}\\s+s after`));
});

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('a reply describes the run on screen, and leaves with it', async ({ page }) => {
    await page.goto(FLEET);
    const figure = page.locator('#figure-limits');
    await place(figure, 60);
    await expect(figure.locator('.live-stage')).toContainText(['Nodes serving: 80', 'Nodes serving: 200']);

    await figure.getByRole('button', { name: 'Threshold' }).click();
    expect(await timeOf(figure)).toBe(66);
    await expect(figure.getByRole('radio', { name: 'Threshold' })).toBeChecked();
    await expect(caption(figure)).toContainText('The answer is “Budget”. The threshold stops all repairs');

    await figure.getByRole('radio', { name: 'Threshold' }).press('ArrowDown');
    await expect(caption(figure)).toHaveText(/^When reboots work/);
    await expect(figure.locator('.live-stage').last()).toContainText(/Nodes serving: 17\d/);

    await page.locator('#figure-erased').getByRole('button', { name: 'Show result' }).click();
    await expect(page.locator('#figure-erased .live-stage')).toContainText([
      /Shards lost: 4\d\d/,
      /Shards lost: 4\d\d/,
    ]);
  });

  test('a grid draws the cells that its gauge counts, and keeps its guide', async ({ page }) => {
    await page.goto('designs/02-fan-out-search/debrief.html');
    const figure = page.locator('#figure-slowest');
    const stage = figure.locator('.live-stage').last();
    for (const time of ['8', '14', '200']) {
      await figure.getByRole('slider').fill(time);
      const left = /Shards left: (\d+)/.exec((await stage.textContent()) ?? '')?.[1];
      const outline = await stage.locator('svg > path.failed').getAttribute('d');
      expect(outline?.match(/M/g)).toHaveLength(Number(left));
    }
    await expect(figure.getByText('Each square is one leaf.')).toBeVisible();
  });

  test('a chart shows one position at a time, and paper shows them all', async ({ page }) => {
    await page.goto(FLEET);
    const [chart, grid] = [page.locator('#figure-relapse'), page.locator('#figure-limits')];
    await place(chart, 60);
    await expect(chart.locator('svg:visible')).toContainText(['never boot']);
    await chart.getByRole('button', { name: 'None' }).click();
    await expect(chart.locator('svg:visible')).toContainText(['for 10 minutes']);

    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    await expect(chart.locator('svg:visible')).toHaveCount(3);
    await expect(grid.locator('.live-position svg:visible')).toHaveCount(4);
    await page.emulateMedia({ media: 'screen' });
    await page.evaluate(() => dispatchEvent(new Event('afterprint')));
    await expect(chart.locator('svg:visible')).toContainText(['for 10 minutes']);
  });

  test('on a phone, no label leaves its stage or covers another', async ({ page, learner }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    for (const essay of ESSAYS) {
      await page.goto(essay);
      expect.soft(await page.evaluate(misplacedLabels), essay).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    }
    await learner.expectAccessible();
  });
});

/** Runs in the page: scrubs through every position of every figure. */
function misplacedLabels() {
  const found = new Set();
  for (const figure of document.querySelectorAll('figure.live')) {
    const slider = /** @type {HTMLInputElement | null} */ (figure.querySelector('[type=range]'));
    if (!slider) continue;
    for (const radio of /** @type {NodeListOf<HTMLElement>} */ (figure.querySelectorAll('[type=radio]'))) {
      radio.click();
      for (let step = 0; step <= 10; step++) {
        slider.value = String(Number(slider.min) + (step * (Number(slider.max) - Number(slider.min))) / 10);
        slider.dispatchEvent(new Event('input'));
        for (const picture of figure.querySelectorAll('.live-player svg')) {
          const frame = picture.getBoundingClientRect();
          const labels = [...picture.querySelectorAll('text')].map(text => ({
            words: text.textContent,
            box: text.getBoundingClientRect(),
          }));
          labels.forEach(({ words, box }, index) => {
            if (box.left < frame.left - 2 || box.right > frame.right + 2)
              found.add(`${figure.id}: “${words}” is outside`);
            for (const { words: other, box: next } of labels.slice(index + 1)) {
              const across = Math.min(box.right, next.right) - Math.max(box.left, next.left);
              const down = Math.min(box.bottom, next.bottom) - Math.max(box.top, next.top);
              // A line's box is a little taller than its letters.
              if (across > 0 && down > 3) found.add(`${figure.id}: “${words}” covers “${other}”`);
            }
          });
        }
      }
    }
  }
  return [...found];
}

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a figure gives every outcome as text', async ({ page }) => {
    await page.goto(RETRIES);
    const positions = page.locator('#figure-limit .live-position:visible');
    await expect(positions).toContainText([/Limit of 15\. Recovers in/, /Limit of 60\. Still down/, /Limit of 100/]);
    await expect(page.locator('#figure-expired svg:visible')).toHaveCount(3);
  });
});

test('every essay has a prediction or a race, and checks to copy', () => {
  for (const essay of ESSAYS) {
    const html = readFileSync(`${BOOK}/${essay}`, 'utf8');
    expect(/"isCorrect":true|class="race"/.test(html), essay).toBe(true);
    expect(html.includes('What to check at work'), essay).toBe(true);
  }
});

test('no essay has more than 100 KB of compressed recordings', () => {
  const sizes = ESSAYS.map(essay => {
    const html = readFileSync(`${BOOK}/${essay}`, 'utf8');
    const figures = html.split('<figure class="live"').slice(1);
    return gzipSync(figures.map(figure => /<script.*?<\/script>/s.exec(figure)?.[0]).join('')).length;
  });
  expect(Math.max(...sizes)).toBeGreaterThan(10_000);
  expect(Math.max(...sizes)).toBeLessThan(100_000);
});
