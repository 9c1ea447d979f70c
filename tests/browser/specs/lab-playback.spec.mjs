// @ts-check
// A lab's “Watch it happen” panel and its projector view.
import { violations } from '../axe.mjs';
import { htmlOf } from '../book.mjs';
import { LABS, expectAccessibleInBothThemes, horizontalOverflow, openLabAnyway } from '../lab.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page @param {string} name */
const control = (page, name) => page.locator('.player').getByRole('button', { name, exact: true });

/** The playback position, in simulated seconds. @param {Page} page */
const position = async page => Number(await page.locator('.player input').inputValue());

/** @param {Page} page @param {string} button */
async function expectAdvancesWith(page, button) {
  const before = await position(page);
  await control(page, button).click();
  await expect.poll(() => position(page), `${button} advances the time`).toBeGreaterThan(before);
}

/** Runs in the page. Returns a growing list of the player's requests to its worker. @param {string} number */
function recordRequests(number) {
  const engine = /** @type {any} */ (window).dsr.getEngine(number, ' watched');
  const ask = engine.ask.bind(engine);
  /** @type {string[]} */
  const operations = [];
  engine.ask = (/** @type {{op: string}} */ request) => {
    operations.push(request.op);
    return ask(request);
  };
  return operations;
}

/** Clicks 90% of the way along a time series. @param {import('@playwright/test').Locator} chart */
async function clickNearEnd(chart) {
  const point = await chart.evaluate((/** @type {SVGSVGElement} */ svg) => {
    const plot = svg.querySelector('.f-moments')?.getAttribute('data-pixels') ?? '';
    const [left, right, top, bottom] = plot.split(' ').map(Number);
    const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
    return { x: scale * (left + 0.9 * (right - left)), y: (scale * (top + bottom)) / 2 };
  });
  await chart.click({ position: point });
}

/** Runs in the page. Lists the parts of a side that are missing, empty or outside it. @param {Element} stage */
function misplacedParts(stage) {
  const outer = stage.getBoundingClientRect();
  return ['canvas', '.stage-policy'].filter(part => {
    const inner = stage.querySelector(part)?.getBoundingClientRect();
    return !inner?.height || inner.bottom > outer.bottom + 1 || inner.right > outer.right + 1;
  });
}

/** @param {Page} page @param {boolean} hasDiagram */
async function expectProjectorView(page, hasDiagram) {
  const QUESTION = 'What do you think will happen?';
  const [dialog, outcome] = [page.locator('dialog[open]'), page.locator('.lab-projector-outcome')];
  const scenario = page.locator('.lab-scenarios [aria-pressed=true]');
  const first = await scenario.innerText();
  await control(page, 'Present').press('Enter');
  await expect(dialog.locator('.player')).toBeVisible();
  await expect(outcome).toHaveText(QUESTION);

  await page.keyboard.press('PageDown');
  await expect(outcome).toHaveText((await page.locator('.lab-how').textContent()) ?? '');
  await expect(scenario).toHaveText(first);
  for (const side of hasDiagram ? [0, 1] : [])
    await expect.poll(() => dialog.locator('.stage').nth(side).evaluate(misplacedParts)).toEqual([]);
  expect.soft(await violations(page, 'dialog[open]')).toEqual([]);

  const firstPlayer = await page.locator('.player').evaluateHandle(player => player);
  await page.keyboard.press('PageDown');
  await expect(scenario).not.toHaveText(first);
  await expect(outcome).toHaveText(QUESTION);

  await page.keyboard.press('Escape');
  // The next scenario's player replaces this one, and the focus must survive that.
  await expect.poll(() => firstPlayer.evaluate(player => player.isConnected)).toBe(false);
  await expect(dialog).toHaveCount(0);
  await expect(page.locator('.lab-watch .player-large')).toBeFocused();
}

test.use({ viewport: { width: 1400, height: 900 } });

for (const { path, number } of LABS) {
  test(`lab ${number} can be played, stepped through and presented`, async ({ page }) => {
    const hasDiagram = htmlOf(path).includes('data-animation=');
    const [panel, player] = [page.locator('.lab-watch'), page.locator('.player')];
    await page.goto(path);
    await expect(page.locator('.lab-locked')).toBeVisible();
    await expect(page.locator('[data-play]')).toHaveCount(0);
    await openLabAnyway(page);
    await expect(page.locator(`[data-play="${number}"]`)).toHaveCount(1);
    await panel.getByText('Watch it happen').press('Enter');
    await expect(player).toBeVisible();

    await test.step('playing and stepping continue the simulation without restarting it', async () => {
      const requests = await page.evaluateHandle(recordRequests, number);
      await expectAdvancesWith(page, 'Play');
      await expect.poll(() => requests.jsonValue(), 'playback fetches more of the run').toContain('stretch');
      await control(page, 'Pause').click();
      for (let step = 0; step < 12; step++) await expectAdvancesWith(page, 'Step');
      expect(await requests.jsonValue()).not.toContain('start');
    });

    await test.step('a screen reader gets both sides’ state', async () => {
      await expect(player.locator('[role=status]')).toHaveText(/^At .+\. .+: .+\. .+: .+\.$/);
      await expect(player.locator('canvas')).toHaveCount(2);
      for (const canvas of await player.locator('canvas').all())
        await expect(canvas).toHaveAttribute('aria-label', /: /);
    });

    await test.step('the design’s diagram places every machine, and explains both policies', async step => {
      step.skip(!hasDiagram, 'the lab has no diagram');
      for (const stage of [0, 1].map(side => player.locator('.stage').nth(side))) {
        await expect(stage.locator('.stage-view svg').first()).toBeAttached();
        await expect(stage).toHaveAttribute('data-unplaced', '');
        await expect(stage.locator('.stage-policy')).toHaveText(/\S/);
      }
    });

    await test.step('with reduced motion, Play takes one step', async () => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await expectAdvancesWith(page, 'Play');
      // Not retried, because continuous playback also ends by showing this button.
      expect(await control(page, 'Play').count()).toBe(1);
      await page.emulateMedia({ reducedMotion: 'no-preference' });
    });

    await test.step('a time series marks the playback time, and seeks when clicked', async step => {
      const charts = page.locator('design-lab svg:has(.f-moments)');
      step.skip(!(await charts.count()), 'the lab has no time series');
      await expect(charts.locator('.f-moments line').first()).toBeAttached();
      const before = await position(page);
      await clickNearEnd(charts.first());
      await expect.poll(() => position(page)).not.toBe(before);
    });

    await expectAccessibleInBothThemes(page, '.lab-watch');

    await test.step('in the projector view, Page Down reveals the outcome and then the next scenario', () =>
      expectProjectorView(page, hasDiagram));

    await test.step('the panel fits a small phone, and is not printed', async () => {
      await page.setViewportSize({ width: 320, height: 800 });
      await expect.poll(() => horizontalOverflow(page)).toBe(0);
      await expect(panel).toBeVisible();
      await page.emulateMedia({ media: 'print' });
      await expect(panel).toBeHidden();
    });
  });
}
