// @ts-check
// Finds the designs' labs and the calculators, and drives a lab as a reader would.
import { expect, test } from '@playwright/test';
import { violations } from './axe.mjs';
import { EVERYTHING, htmlOf, pagesWith } from './book.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** The chosen designs' labs, each with its design's two-digit number. */
export const LABS = pagesWith('<design-lab').map(path => ({ path, number: path.split('/')[1].slice(0, 2) }));

/** The labs share their scripts, so tests of those scripts take only the first, except with `EVERYTHING`. */
export const SAMPLE_LABS = EVERYTHING ? LABS : LABS.slice(0, 1);

/** A page whose calculators are not behind a debrief's gate. */
export const [CALCULATOR_PAGE] = pagesWith('<block-calculator').filter(
  path => !htmlOf(path).includes('<details class="gate"'),
);

/** A run with a parameter at its maximum can be slow on a busy machine. */
const RUN_TIMEOUT = 180_000;

/** @param {Page} page @param {string} state */
export const labReaches = (page, state) =>
  page.locator(`design-lab[data-state=${state}]`).waitFor({ state: 'attached', timeout: RUN_TIMEOUT });

/** Leaves an unlocked lab's goal, if it opened on one, and waits for the full lab's state. @param {Page} page */
export async function fullLab(page, state = 'complete') {
  await page.locator('design-lab.is-open').waitFor({ state: 'attached' });
  await page.evaluate(() => /** @type {HTMLElement?} */ (document.querySelector('.goal-skip'))?.click());
  await labReaches(page, state);
}

/** Opens the full lab without committing the worksheet. @param {Page} page */
export async function openLabAnyway(page) {
  await page.locator('.lab-locked button').first().click();
  await fullLab(page);
}

/** Runs in the page. Presses Stop as soon as the next run is sent to the worker. @param {any} lab */
export function stopNextRun(lab) {
  const { tell } = lab.engine;
  lab.engine.tell = (/** @type {{kind: string}} */ message) => {
    tell.call(lab.engine, message);
    if (message.kind === 'run') lab.querySelector('.lab-run button').click();
  };
}

/**
 * Waits for the run that `stopNextRun` stops, and skips the test if that run ended first.
 * Lab 04 has a long run and is never skipped, so a Stop button that does nothing fails its test.
 * @param {Page} page
 * @param {string} number
 */
export async function expectStopped(page, number) {
  const lab = page.locator('design-lab');
  await expect(lab).toHaveAttribute('data-state', /stopped|complete/, { timeout: RUN_TIMEOUT });
  const state = await lab.getAttribute('data-state');
  test.skip(number !== '04' && state === 'complete', `lab ${number}'s run ended before it could be stopped`);
  expect(state).toBe('stopped');
}

/** Each parameter's current value, by name. @param {Page} page @returns {Promise<Record<string, string>>} */
export const parametersOf = page =>
  page
    .locator('design-lab .knob')
    .evaluateAll(knobs => Object.fromEntries(knobs.map(({ dataset }) => [dataset.knob, dataset.value])));

/** Opens every `details` element below `root`. @param {Page} page */
export const expandAll = (page, root = 'body') =>
  page.locator(`${root} details`).evaluateAll(all => all.forEach(details => details.setAttribute('open', '')));

/** The options that are too long for their drop-downs in the heat map. @param {Page} page */
export const clippedMapOptions = page =>
  page.locator('.map-choose').evaluate(menus => {
    const ARROW_WIDTH = 20;
    const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
    return [...menus.querySelectorAll('select')].flatMap(select => {
      const style = getComputedStyle(select);
      canvas.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
      const width = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - ARROW_WIDTH;
      return [...select.options].map(option => option.text).filter(text => canvas.measureText(text).width > width);
    });
  });

/** How many pixels wider than the viewport the page is. @param {Page} page */
export const horizontalOverflow = page =>
  page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - innerWidth));

/** Runs axe-core below `root` in the light theme and then the dark one. @param {Page} page @param {string} root */
export async function expectAccessibleInBothThemes(page, root) {
  const html = page.locator('html');
  await expect(html).toContainClass('light');
  expect.soft(await violations(page, root), 'light theme').toEqual([]);
  await html.evaluate(({ classList }) => classList.replace('light', 'navy'));
  expect.soft(await violations(page, root), 'navy theme').toEqual([]);
}
