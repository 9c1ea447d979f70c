// @ts-check
// A lab's “Sweep two parameters” panel, which draws a heat map with one run per cell.
import {
  LABS,
  clippedMapOptions,
  expectAccessibleInBothThemes,
  horizontalOverflow,
  labReaches,
  openLabAnyway,
  parametersOf,
} from '../lab.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** A whole map is dozens of runs. */
const DRAWING_TIMEOUT = 300_000;

/** The column and row headings of the map's table. @param {Page} page */
const headings = page => page.locator('.lab-map th');
/** The frame around the cell that has the lab's current parameters. @param {Page} page */
const frame = page => page.locator('.map-view .f-here');

/** Runs in the page, so that a short map can't finish before Stop is pressed. @param {HTMLElement} map */
function stopAfterFirstCell(map) {
  const observer = new MutationObserver(() => {
    const hasCell = /^[1-9]\d* of \d+ cells/.test(map.querySelector('.map-state')?.textContent ?? '');
    if (!hasCell || !map.querySelector('.map-view svg')) return;
    observer.disconnect();
    /** @type {HTMLElement} */ (map.querySelector('.map-run button')).click();
  });
  observer.observe(map, { childList: true, subtree: true });
}

/** @param {Page} page */
async function expectFramedCellMatchesLab(page) {
  await expect(frame(page)).toHaveCount(1);
  const index = await page.locator('.map-view').evaluate(view => {
    const position = (/** @type {Element?} */ rect) => `${rect?.getAttribute('x')} ${rect?.getAttribute('y')}`;
    const cells = [...view.querySelectorAll('rect.f-heat, rect.f-grid')];
    return cells.map(position).indexOf(position(view.querySelector('.f-here')));
  });
  expect(index, 'the frame is on a cell').toBeGreaterThanOrEqual(0);
  const metric = await page.locator('.lab-map').getAttribute('data-shown');
  const texts = [
    await page.locator('.lab-map tbody button').nth(index).textContent(),
    await page.locator(`.lab-facts td[data-key="${metric}"]`).textContent(),
  ];
  const [inCell, inLab] = texts.map(text => parseFloat(text?.replace(/[^\d.]/g, '') ?? ''));
  // The two are rounded differently.
  expect(Math.abs(inCell - inLab), `the cell and the lab show ${texts}`).toBeLessThanOrEqual(0.5 + 0.01 * inLab);
}

/**
 * Sets one of the map's parameters to a value that has no column or row. Returns false if every value has one.
 * @param {Page} page
 */
const moveBetweenCells = page =>
  page.locator('design-lab').evaluate((/** @type {any} */ lab) => {
    for (const { knob, values } of [lab.map.x, lab.map.y]) {
      const onGrid = values.map((/** @type {number} */ value) => knob.snap(value));
      for (let steps = 1; steps < 20; steps++) {
        const value = knob.snap(knob.max - steps * knob.step);
        if (onGrid.includes(value)) continue;
        knob.turn(value);
        return true;
      }
    }
    return false;
  });

test.use({ viewport: { width: 1400, height: 900 } });

for (const { path, number } of LABS) {
  test(`lab ${number} draws a heat map whose cells match the lab and set its parameters`, async ({ page }) => {
    test.slow();
    const map = page.locator('.lab-map');
    const [state, draw] = [map.locator('.map-state'), map.getByRole('button', { name: 'Draw the map' })];
    await page.goto(path);
    await expect(page.locator('.lab-locked')).toBeVisible();
    await expect(map).toHaveCount(0);
    await openLabAnyway(page);

    await test.step('the menus offer grouped metrics, a ratio and two different parameters', async () => {
      await map.getByText('Sweep two parameters').press('Enter');
      await expect.poll(() => map.locator('select[id$=shown] option').count()).toBeGreaterThan(3);
      await expect.soft(map.locator('select[id$=shown] optgroup')).toHaveCount(3);
      await expect.soft(map.locator('select[id$=of] option[value=ratio]')).toHaveCount(1);
      const [columns, rows] = ['Columns', 'Rows'].map(name => map.getByRole('combobox', { name }));
      const parameter = await rows.inputValue();
      await columns.selectOption(parameter);
      await expect(columns).toHaveValue(parameter);
      await expect(rows).not.toHaveValue(parameter);
    });

    await test.step('Stop halts the drawing', async () => {
      await map.evaluate(stopAfterFirstCell);
      await draw.click();
      await expect(state).toHaveText(/^Stopped after \d+ of \d+ cells/);
      await expect(draw).toBeVisible();
      const stopped = await state.innerText();
      // No event says that nothing more will arrive.
      await page.waitForTimeout(500);
      await expect(state).toHaveText(stopped);
    });
    const grid = await headings(page).allTextContents();
    expect(grid.length).toBeGreaterThan(3);

    await test.step('a phone gets the same grid, with a summary and a caption', async () => {
      await page.setViewportSize({ width: 360, height: 900 });
      await expect.poll(() => map.locator('.map-view').evaluate(view => view.clientWidth)).toBeLessThan(480);
      expect.soft(await clippedMapOptions(page)).toEqual([]);
      const [summary, announcement] = [map.locator('.lab-summary'), map.locator('[role=status].sr')];
      // Otherwise the stopped map's announcement would pass for the complete map's.
      await announcement.evaluate(element => element.replaceChildren());
      await draw.press('Enter');
      await expect(state).toBeEmpty({ timeout: DRAWING_TIMEOUT });
      await expect(draw).toBeVisible();
      await expect(announcement).not.toBeEmpty();
      await expect(announcement).toHaveText((await summary.textContent()) ?? '');
      await expect(summary).toHaveText(/^(Lowest|The value is)[ :]/);
      await expect(map.locator('figcaption')).toContainText('with seed 7');
      await expect(headings(page)).toHaveText(grid);
    });

    await test.step('the framed cell has the lab’s own result', () => expectFramedCellMatchesLab(page));

    await test.step('a cell in the table sets the parameters, and keeps the focus', async () => {
      const before = await parametersOf(page);
      const lastCell = map.locator('tbody button').last();
      await map.getByText('Show as a table').click();
      await lastCell.press('Enter');
      await labReaches(page, 'complete');
      await expect(frame(page)).toHaveCount(1);
      expect(await parametersOf(page)).not.toEqual(before);
      await expect(headings(page)).toHaveText(grid);
      await expect(lastCell).toBeFocused();
    });

    await test.step('a cell in the figure sets the parameters', async () => {
      const before = await parametersOf(page);
      await map.locator('.map-view rect').first().click();
      expect(await parametersOf(page)).not.toEqual(before);
      await labReaches(page, 'complete');
    });

    await test.step('a value between two cells is marked beside the grid', async step => {
      step.skip(!(await moveBetweenCells(page)), 'every value has a cell');
      await expect(frame(page)).toHaveCount(0);
      await expect(map.locator('.map-view .f-head')).toHaveCount(2);
      await expect(headings(page)).toHaveText(grid);
      await labReaches(page, 'complete');
    });

    await test.step('another seed makes the map stale', async () => {
      await page.locator('.lab-seed input').fill('8');
      await page.keyboard.press('Enter');
      await expect(state).toContainText('have changed since');
      await expect(frame(page)).toHaveCount(0);
    });

    await expectAccessibleInBothThemes(page, '.lab-map');
    expect(await horizontalOverflow(page)).toBe(0);
  });
}
