// @ts-check
// The primers' curves, timelines and toys.
import { KEYS, SERVERS, place } from '../../../theme/js/interactive/placement.js';
import { overlaps } from '../../../theme/js/interactive/quorums.js';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('@playwright/test').Locator} Locator */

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
  await expect(figure.locator('.figure-readouts dd:visible')).toHaveCount(2);
  await expect(figure.locator(':is(button, input, [data-during]):visible')).toHaveCount(0);
}

/**
 * Drags a finger from 30% of the way along a slider, and returns the page's scroll position before it.
 * @param {Locator} slider @param {number} right @param {number} down
 */
async function swipe(slider, right, down) {
  const page = slider.page();
  const start = await slider.evaluate(element => {
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + 0.3 * width, y: y + height / 2, scrollY };
  });
  const touchscreen = await page.context().newCDPSession(page);
  for (const share of [0, 0.25, 0.5, 0.75, 1]) {
    const touchPoints = [{ x: start.x + share * right, y: start.y + share * down }];
    await touchscreen.send('Input.dispatchTouchEvent', { type: share ? 'touchMove' : 'touchStart', touchPoints });
  }
  // A finger that lifts while moving flings the page, which would carry the slider away from the next swipe.
  await page.waitForTimeout(200);
  await touchscreen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  return start.scrollY;
}

/** @param {Locator} slider */
async function expectSwipeOnlyScrolls(slider) {
  const state = () => Promise.all([slider.inputValue(), slider.getAttribute('aria-valuetext')]);
  const before = await state();
  const scrolledBefore = await swipe(slider, 10, -120);
  await expect.poll(() => slider.evaluate(() => scrollY)).toBeGreaterThan(scrolledBefore);
  expect(await state()).toEqual(before);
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
  await expect(figure.locator('.figure-stepper')).toContainText('Step 1 of 6');
  await figure.getByRole('button', { name: 'Next' }).press('Enter');
  await page.keyboard.press('Enter');
  await figure.getByRole('switch').press('Space');
  await expect(figure.locator('.figure-stepper')).toContainText('Step 3 of 6');
  await expect(figure.locator('.figure-sentence')).toContainText('token, 34');
  await expect(figure.locator('[data-from="2"]:visible')).toContainText(['token 34']);
  await expect(figure.locator('[data-from="3"]:visible')).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expectCompleteTimeline(page);
});

test('a timeline shows an outcome only at its end', async ({ page }) => {
  await page.goto('blocks/quorums-and-consistency.html');
  const figure = page.locator('[data-timeline=stale-read]');
  const outcomes = figure.locator('.figure-readouts dd:visible');
  for (const step of [1, 2, 3]) {
    await expect(figure.locator('.figure-stepper')).toContainText(`Step ${step} of 4`);
    await expect(outcomes).toHaveCount(0);
    await figure.getByRole('button', { name: 'Next' }).click();
  }
  await expect(outcomes).toHaveText(['v2, then v1']);
  await figure.getByRole('switch').check();
  await expect(outcomes).toHaveText(['v2, then v1', 'v2, then v2']);
  await figure.getByRole('button', { name: 'Replay' }).click();
  await expect(outcomes).toHaveCount(0);
});

test('a link to a folded calculator opens its formulas', async ({ page }) => {
  await page.goto('blocks/time-leases-and-fencing.html');
  const formula = page.locator('#lease-margin-formulas .katex-display').first();
  await expect(formula).toBeHidden();
  await page.goto('blocks/time-leases-and-fencing.html#calc-time-longest_fence-title');
  await expect(formula).toBeVisible();
  await expect(page.locator('#calc-time-longest_fence-title')).toBeInViewport();
});

test('the map has a column for every primer, and is never clipped', async ({ page }) => {
  await page.goto('designs/04-retry-storm/discuss.html');
  await page.getByRole('button', { name: 'Continue anyway' }).click();
  await page.getByRole('button', { name: 'Add a breaker' }).first().click();
  await page.goto('map.html');
  await expect(page.locator('.map thead .block')).toHaveText(await page.locator('.primer-gallery a').allTextContents());
  for (const width of [800, 1024, 1100, 1180, 1280]) {
    await page.setViewportSize({ width, height: 720 });
    await expect(page.locator('[data-design="04"] .so-far:visible')).toContainText('debated');
    expect(await page.locator('.map-wrapper').evaluate(map => map.scrollWidth - map.clientWidth)).toBe(0);
  }
  await expect(page.locator('.map')).toBeVisible();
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

  test("a vertical swipe over a curve's slider only scrolls, and a sideways one drags it", async ({ page }) => {
    await page.goto('blocks/queues-and-tails.html');
    const slider = page.locator('[data-curve=utilisation]').getByRole('slider');
    await expectSwipeOnlyScrolls(slider);
    await swipe(slider, 60, 10);
    await expect(slider).toHaveAttribute('aria-valuetext', /^5\d(\.5)?%$/);
  });

  test("a vertical swipe over a lab's slider only scrolls", async ({ page }) => {
    await page.goto('designs/04-retry-storm/evaluate.html');
    await page.locator('.lab-locked button').first().tap();
    await expectSwipeOnlyScrolls(page.locator('design-lab').getByRole('slider').first());
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a timeline shows both variants with their steps', async ({ page }) => {
    await page.goto('blocks/time-leases-and-fencing.html');
    await expectCompleteTimeline(page);
  });
});
