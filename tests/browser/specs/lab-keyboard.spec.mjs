// @ts-check
// A lab's controls work without a mouse.
import { SAMPLE_LABS, fullLab, labReaches, parametersOf } from '../lab.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const MAX_TABS = 200;

/** Presses Tab until the focused element matches. @param {Page} page @param {string} selector */
async function tabTo(page, selector) {
  const focused = page.locator(`${selector}:focus`);
  for (let tabs = 0; tabs < MAX_TABS && !(await focused.count()); tabs++) await page.keyboard.press('Tab');
  expect(await focused.count(), `Tab reaches ${selector}`).toBe(1);
  return focused;
}

/** Like `tabTo`, but first expands a section if no such control is visible. @param {Page} page @param {string} selector */
async function tabToControl(page, selector) {
  if (!(await page.locator(`${selector}:visible`).count())) {
    await tabTo(page, `design-lab details:has(${selector}) > summary`);
    await page.keyboard.press('Enter');
  }
  return tabTo(page, selector);
}

/** Moves a slider by two steps, and returns its parameter's name. @param {Page} page */
async function moveSlider(page) {
  const { pathname } = new URL(page.url());
  const slider = await tabToControl(page, '.knob input[type=range]');
  const name = (await page.locator('.knob:focus-within').getAttribute('data-knob')) ?? '';
  const [start, step, min, max] = await slider.evaluate((/** @type {HTMLInputElement} */ input) =>
    [input.value, input.step, input.min, input.max].map(Number),
  );
  const [key, change] = start > min ? ['ArrowLeft', -2 * step] : ['ArrowRight', 2 * step];
  await page.keyboard.press(key);
  await page.keyboard.press(key);

  const expected = String(Math.min(max, Math.max(min, start + change)));
  await expect(page.locator(`[data-knob=${name}]`)).toHaveAttribute('data-value', expected);
  // Elsewhere on the page, these keys go to another chapter.
  await expect(page).toHaveURL(url => url.pathname === pathname && url.hash.split('&').includes(`${name}=${expected}`));
  return name;
}

for (const { path, number } of SAMPLE_LABS) {
  test(`lab ${number} can be unlocked and operated by keyboard`, async ({ page }) => {
    await page.goto(path);

    await test.step('unlocking keeps the focus in the lab', async () => {
      await tabTo(page, '.lab-locked button');
      await page.keyboard.press('Enter');
      await fullLab(page);
      await expect(page.locator('design-lab :focus')).toHaveCount(1);
    });

    await test.step('Enter chooses a scenario', async () => {
      const initial = await page.locator('.lab-scenario[aria-pressed=true]').getAttribute('data-scenario');
      await tabTo(page, '.lab-scenario:not([aria-pressed=true])');
      await page.keyboard.press('Enter');
      await expect(page.locator('.lab-scenario:focus')).toHaveAttribute('aria-pressed', 'true');
      // Another scenario may hide the controls that the next steps need.
      await page.locator(`[data-scenario="${initial}"]`).click();
      await labReaches(page, 'complete');
    });

    const before = await parametersOf(page);
    const moved = await test.step('the arrow keys move a slider, and stay on the page', () => moveSlider(page));
    await labReaches(page, 'complete');

    await test.step('a field rejects text, and ArrowUp clears the error', async () => {
      const field = await tabToControl(page, `.knob:not([hidden], [data-knob="${moved}"]) .field input`);
      const error = page.locator('.knob:focus-within .knob-wrong');
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.type('no number');
      await page.keyboard.press('Enter');
      await expect(field).toHaveAttribute('aria-invalid', 'true');
      await expect(error).toBeVisible();
      await page.keyboard.press('ArrowUp');
      await expect(field).not.toHaveAttribute('aria-invalid');
    });

    const hasCheckbox = (await page.locator('.knob.switch input:visible').count()) > 0;
    if (hasCheckbox) {
      await tabTo(page, '.knob.switch input');
      await page.keyboard.press('Space');
    }

    await test.step('Enter expands a section', async () => {
      await tabTo(page, '.lab-board summary');
      await page.keyboard.press('Enter');
      await labReaches(page, 'complete');
      await expect(page.locator('details:has(> summary:focus)')).toHaveAttribute('open');
    });

    const after = await parametersOf(page);
    const changed = Object.keys(after).filter(name => after[name] !== before[name]);
    expect(changed.length, `changed parameters: ${changed}`).toBeGreaterThanOrEqual(hasCheckbox ? 3 : 2);
  });
}
