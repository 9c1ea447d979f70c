// @ts-check
// The primers' curves, timelines and toys.
import { KEYS, SERVERS, place } from '../../../theme/js/interactive/placement.js';
import { overlaps } from '../../../theme/js/interactive/quorums.js';
import { expect, test } from './fixtures.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** Runs a Rust model on each set of inputs. @param {Page} page @param {string} model @param {object[]} cases @returns {Promise<number[][]>} */
const calculate = (page, model, cases) =>
  page.evaluate(
    async requests => {
      const engine = /** @type {any} */ (window).dsr.getEngine('calculators');
      await engine.load();
      const results = [];
      for (const request of requests) {
        const { outputs } = await engine.ask(request);
        results.push(outputs.map((/** @type {{text: string}} */ output) => parseFloat(output.text)));
      }
      return results;
    },
    cases.map(inputs => ({ op: 'calculate', model, inputs })),
  );

/** @param {Page} page */
async function expectCompleteTimeline(page) {
  const figure = page.locator('[data-timeline=fencing]');
  await expect(figure.locator('svg:visible')).toHaveCount(2);
  await expect(figure.locator('.wide [data-from="5"]:visible')).toContainText(['overwrote', 'rejected']);
  await expect(figure.locator('.figure-step:visible').last()).toContainText('rejects token 33');
  await expect(figure.locator(':is(button, input, [data-during]):visible')).toHaveCount(0);
}

test('a curve follows the keyboard, and its calculator starts from the same inputs', async ({ page }) => {
  await page.goto('blocks/queues-and-tails.html#calc-queueing-mm1-title');
  const figure = page.locator('[data-curve=utilisation]');
  await expect(figure.locator('output[name=total]')).toHaveText(/^100\.00\sms/);
  await figure.getByRole('slider').press('End');
  await figure.getByRole('slider').press('ArrowLeft');
  await expect(figure.getByRole('slider')).toHaveAttribute('aria-valuetext', '98.5%');
  await expect(figure.locator('.figure-readouts dd')).toHaveText(['657 ms', '667 ms', '3,070 ms']);
  await expect(figure.locator('.wide [data-positions] text')).toHaveText('667 ms');
});

test('a timeline steps by keyboard, keeps its step when switched, and prints in full', async ({ page }) => {
  await page.goto('blocks/time-leases-and-fencing.html');
  const figure = page.locator('[data-timeline=fencing]');
  await expect(figure.locator('.figure-sentence')).toContainText('overwrote');
  await figure.getByRole('button', { name: 'Replay' }).press('Enter');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await figure.getByRole('switch').press('Space');
  await expect(figure.locator('.figure-stepper')).toContainText('Step 3 of 6');
  await expect(figure.locator('.figure-sentence')).toContainText('token, 34');
  await expect(figure.locator('[data-from="2"]:visible')).toContainText(['token 34']);
  await expect(figure.locator('[data-from="3"]:visible')).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expectCompleteTimeline(page);
});

test('the toys keep the focus, and agree with the Rust models', async ({ page }) => {
  await page.goto('blocks/quorums-and-consistency.html');
  await page.getByRole('button', { name: 'Decrease N' }).press('Enter');
  for (let presses = 0; presses < 5; presses++) await page.keyboard.press('Enter');
  await expect(page.locator('[data-toy] dd')).toHaveText(['1 + 1 = 2', '1 replica', '0 of 1']);

  const sizes = [1, 2, 3, 4, 5];
  const cases = sizes.flatMap(copies =>
    sizes.slice(0, copies).flatMap((write, _, reads) => reads.map(read => ({ copies, write, read }))),
  );
  const counted = cases.map(({ copies, write, read }) => overlaps({ n: copies, w: write, r: read }));
  expect(await calculate(page, 'quorum.overlap', cases)).toEqual(
    counted.map(({ stale, total, guaranteed }) => [expect.closeTo((100 * stale) / total), guaranteed]),
  );

  const [[modulo, consistent]] = await calculate(page, 'balancing.moved', [{ nodes: SERVERS.length }]);
  const meanPercentMoved = /** @type {const} */ (['modulo', 'ring', 'virtual']).map(scheme => {
    const moved = SERVERS.flatMap((_, removed) => place(scheme, removed)).filter(key => key.moved);
    return (100 * moved.length) / (KEYS * SERVERS.length);
  });
  expect(meanPercentMoved).toEqual([modulo, consistent, consistent]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

  test('the gallery, a slider and the ring respond to taps', async ({ page }) => {
    await page.goto('map.html');
    await page.locator('.primer-gallery li', { hasText: 'Load balancing' }).tap();
    await page.waitForURL(/load-balancing/);
    await page.getByRole('slider').tap();
    await expect(page.locator('[data-curve] .figure-sentence')).toContainText('At 50% utilisation, a request takes 2×');
    const [slider, marker] = await Promise.all(
      ['[type=range]', '.narrow .i-marker'].map(selector =>
        page.locator(selector).evaluate(element => {
          const { left, right } = element.getBoundingClientRect();
          return (left + right) / 2;
        }),
      ),
    );
    expect(marker).toBeCloseTo(slider, 0);
    await page.getByRole('button', { name: 'Modulo' }).tap();
    await expect(page.locator('[data-toy] dd').first()).toHaveText('48 of 60');
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a timeline shows both variants with their steps', async ({ page }) => {
    await page.goto('blocks/time-leases-and-fencing.html');
    await expectCompleteTimeline(page);
  });
});
