// @ts-check
// What one design's content can break, along a reader's route from its worksheet through its lab to its debrief.
// Other specs test the scripts that the designs share.
import { violations } from '../axe.mjs';
import { htmlOf, pagesWith } from '../book.mjs';
import { figures } from '../figures.mjs';
import { clippedMapOptions, expandAll, fullLab, horizontalOverflow, labReaches } from '../lab.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page */
const loadedModules = page => page.evaluate(() => Object.keys(window.dsrLabs ?? {}));

/** Runs in the page. Lists the main parameters that can't be seen together with the result. @param {Element} lab */
function parametersAwayFromResult(lab) {
  const result = /** @type {Element} */ (lab.querySelector('.lab-result'));
  return [...lab.querySelectorAll('.lab-form .knob')]
    .filter(knob => knob.checkVisibility())
    .filter(knob => {
      knob.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const [resultBox, knobBox] = [result, knob].map(element => element.getBoundingClientRect());
      const isCovered = resultBox.bottom > knobBox.top + 1 && resultBox.right > knobBox.left;
      return resultBox.top < 0 || isCovered || knobBox.bottom > innerHeight + 1;
    })
    .map(knob => knob.getAttribute('data-knob'));
}

/** @param {Page} page */
async function expectResultOnFirstScreen(page) {
  const lab = page.locator('design-lab');
  const belowScreen = (/** @type {string} */ part) =>
    lab.locator(part).evaluate(element => element.getBoundingClientRect().bottom - innerHeight);
  await lab.evaluate(element => element.scrollIntoView({ block: 'start', behavior: 'instant' }));
  expect.soft(await belowScreen('.lab-how'), 'pixels of the outcome below the screen').toBeLessThanOrEqual(0);
  expect.soft(await belowScreen('.lab-view svg'), 'pixels of the figure below the screen').toBeLessThanOrEqual(8);
  expect.soft(await horizontalOverflow(page), 'horizontal overflow').toBe(0);
  await expect.soft(lab.locator('.side-value')).toHaveText([/\d/, /\d/]);
  expect.soft(await lab.evaluate(parametersAwayFromResult), 'parameters not in view with the result').toEqual([]);
}

/** Runs every scenario, and leaves the last one in the URL. @param {Page} page @param {string} number */
async function expectScenarios(page, number) {
  const scenarios = await page.locator('[data-scenario]').all();
  expect.soft(scenarios.length).toBeGreaterThanOrEqual(3);
  expect.soft(scenarios.length).toBeLessThanOrEqual(5);
  let predictionsShown = 0;
  for (const scenario of scenarios) {
    const name = await scenario.innerText();
    await scenario.click();
    await labReaches(page, 'complete');
    await expect(page.locator('[data-scenario][aria-pressed=true]')).toHaveText([name]);
    await expect(page.locator('.lab-changed'), name).toHaveText(/.{6}/);
    await expect(page.locator('.lab-how'), name).toHaveText(/\.$/);
    predictionsShown += await page.locator('.lab-own:not([hidden]) dd').count();
  }
  if (number !== '01') expect.soft(predictionsShown, 'predictions shown beside results').toBeGreaterThan(0);
  await expect(page).toHaveURL(await page.locator('design-lab').evaluate((/** @type {any} */ lab) => lab.address()));
}

/** @param {Page} page */
async function expectReadableMapAndFigures(page) {
  const map = page.locator('.lab-map');
  await map.getByText('Sweep two parameters').click();
  await expect.poll(() => map.locator('select[id$=shown] option').count()).toBeGreaterThan(3);
  expect.soft(await clippedMapOptions(page)).toEqual([]);
  await map.getByRole('button', { name: 'Draw the map' }).click();
  await expect(map.locator('.map-view svg')).toBeVisible();

  await expandAll(page);
  const { said: faults, count } = await page.evaluate(figures);
  expect.soft(faults).toBe('');
  expect.soft(count).toBeGreaterThan(1);
}

test.use({ viewport: { width: 1400, height: 900 } });

const GATED_PAGES = pagesWith('<details class="gate"');

for (const [index, path] of pagesWith('<design-worksheet').entries()) {
  const design = path.split('/')[1];
  const number = design.slice(0, 2);
  const hasLab = htmlOf(path).includes('<design-lab');

  test(`${design}: committing the worksheet opens its results, lab and debrief`, async ({ openTab }) => {
    const page = await openTab(path, { store: { 'dsr.theme': index % 2 ? 'navy' : 'light' } });

    await test.step('no result is available before the commit', async () => {
      await expect(page.locator('.sheet-actions')).toBeAttached();
      await expect(page.locator('.show-results')).toBeHidden();
      if (!hasLab) return;
      await expect(page.locator('.lab-locked')).toBeVisible();
      await expect(page.locator('.lab-setup')).toBeVisible();
      await expect(page.locator('.lab-board, design-lab svg')).toHaveCount(0);
      expect(await loadedModules(page)).toEqual([]);
    });

    await test.step('an empty worksheet is rejected, and a complete one is committed', async () => {
      await commit(page);
      await expect(page.locator('.sheet-message')).toContainText('Nothing was committed');
      await fill(page);
      await commit(page);
      await expect(page.locator('.show-results')).toBeVisible();
    });

    if (hasLab) {
      await test.step('the lab opens with its result on the first screen', async () => {
        await fullLab(page);
        await expect(page.locator('.lab-locked')).toHaveCount(0);
        expect(await loadedModules(page)).toEqual([number]);
        await expect(page.locator('.lab-board > .lab-summary')).toHaveText(/.{21}/);
        expect(await page.locator('.lab-scroll tbody tr').count()).toBeGreaterThan(2);
        await expectResultOnFirstScreen(page);
        expect.soft(await violations(page, 'main')).toEqual([]);
      });

      await test.step('the result is on a phone’s first screen too', async () => {
        const phone = await openTab(path, { width: 390, height: 844 });
        // A lab runs only once it is near the viewport.
        await phone.locator('design-lab').evaluate(lab => lab.scrollIntoView());
        await fullLab(phone);
        await expectResultOnFirstScreen(phone);
        await phone.close();
      });

      await test.step('each scenario says what changed and what happened', () => expectScenarios(page, number));

      await test.step('the URL opens the same run at 360 px, where the heat map and figures are readable', async () => {
        const phone = await openTab(page.url(), { width: 360 });
        await labReaches(phone, 'complete');
        for (const part of ['.lab-sides', '.lab-how'])
          await expect(phone.locator(part)).toHaveText((await page.locator(part).textContent()) ?? '');
        await expectReadableMapAndFigures(phone);
        await phone.close();
      });
    }

    for (const gated of GATED_PAGES.filter(each => each.startsWith(`designs/${design}/`))) {
      await test.step(`${gated} is open`, async () => {
        await page.goto(`${gated}?gate`);
        await expect(page.locator('details.gate').first()).toHaveAttribute('open');
      });
    }
  });
}
