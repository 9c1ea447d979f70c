// @ts-check
import { OPERATE } from '../learner.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

test.use({ contextOptions: { forcedColors: 'active' } });

/** Of the `controls`, those that match `selected` are highlighted, and no others. @param {Page} page @param {string} controls @param {string} selected */
async function expectHighlight(page, controls, selected) {
  await page.locator(controls).and(page.locator(selected)).first().waitFor({ state: 'attached' });
  const wrong = await page.locator(controls).evaluateAll((elements, selector) => {
    const probe = document.body.appendChild(document.createElement('div'));
    probe.style.background = 'Highlight';
    const highlight = getComputedStyle(probe).backgroundColor;
    return elements
      .filter(element => element.matches(selector) !== (getComputedStyle(element).backgroundColor === highlight))
      .map(element => element.textContent);
  }, selected);
  expect(wrong, controls).toEqual([]);
}

test('forced colours show the current step, tab and scenario', async ({ learner, page }) => {
  await learner.open(OPERATE);
  await learner.rows.first().click();
  await expectHighlight(page, '.step-links a', '[aria-current=step]');
  await expectHighlight(page, '[role=tab]', '[aria-selected=true]');
  await expectHighlight(page, '.checklist li button', '[aria-current=true]');
});

test('forced colours show the current page, question and lab options', async ({ learner, page }) => {
  await page.goto('designs/13-llm-serving/evaluate.html');
  await expectHighlight(page, '.tabs a, .contents a', '[aria-current=page]');
  await expectHighlight(page, '.guide-steps button', '[aria-current=step]');
  await learner.press('Show the lab anyway');
  await expectHighlight(page, '.choice span', ':checked + span');
});

test('forced colours show a pressed button', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('designs/04-retry-storm/discuss.html');
  await page.locator('.vote-sides button').first().dispatchEvent('click');
  await expectHighlight(page, '.vote-sides button', '[aria-pressed=true]');
});
