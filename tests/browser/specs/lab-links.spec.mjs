// @ts-check
// A lab's URL names its run: #lab=04&seed=7&tries=3.
import { htmlOf } from '../book.mjs';
import { LABS, SAMPLE_LABS, labReaches, openLabAnyway, parametersOf } from '../lab.mjs';
import { expect, test } from '../test.mjs';

/** Runs in the page. Toggles every checkbox, and changes half of the other parameters. @param {any} lab */
function changeParameters(lab) {
  for (const [index, knob] of lab.knobs.entries()) {
    if (knob.min === 0 && knob.max === 1) knob.turn(1 - knob.value);
    else if (index % 2) knob.turn((knob.min + knob.max) / 3);
  }
}

for (const { path, number } of SAMPLE_LABS) {
  test(`lab ${number}: the URL reproduces the parameters, results and terminal command`, async ({ page, openTab }) => {
    await page.goto(path);
    await openLabAnyway(page);
    await page.locator('design-lab').evaluate(changeParameters);
    await page.locator('.lab-seed input').fill('12345');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(new RegExp(`#lab=${number}&seed=12345&`));
    await labReaches(page, 'complete');
    await expect(page.locator('.lab-command code')).toHaveText(
      new RegExp(`^cargo learn lab ${number} \\S+=\\S+ .*--seed 12345$`),
    );

    const copy = await openTab(page.url());
    await labReaches(copy, 'complete');
    expect(await parametersOf(copy)).toEqual(await parametersOf(page));
    for (const part of ['.lab-facts', '.lab-command code'])
      await expect(copy.locator(part)).toHaveText((await page.locator(part).textContent()) ?? '');
    await expect(copy.locator('.lab-note')).toHaveJSProperty('hidden', true);
  });
}

test.describe('an invalid URL gets a message and a working lab', () => {
  const [{ path, number }] = LABS;
  const lab = `lab=${number}`;
  const parameter = htmlOf(path).match(/data-knob="(\w+)"/)?.[1];
  const BAD_SEED = 'the seed must be a whole number';
  const BAD_NAME = 'this lab has no such parameter';
  const BAD_VALUE = 'the value must be a number';

  for (const [fragment, message] of [
    [`${lab}&seed=abc`, BAD_SEED],
    [`${lab}&seed=-1`, BAD_SEED],
    [`${lab}&seed=99999999999999999999`, BAD_SEED],
    ['lab=zz&seed=1', 'lab “zz”, which is not on this page'],
    [`${lab}&seed=1&colour=red`, BAD_NAME],
    [`${lab}&seed=1&%E0%A4%A=1`, BAD_NAME],
    [`seed=1&${parameter}=1e999`, BAD_VALUE],
    [`${lab}&${parameter}=&seed=1`, BAD_VALUE],
    [`${lab}&seed=1&${parameter}=<b>7</b>`, `=<b>7</b>”: ${BAD_VALUE}`],
    [`${lab}&seed=1&${parameter}=NaN&${parameter}=0x10`, BAD_VALUE],
  ]) {
    test(`#${fragment}`, async ({ page }) => {
      await page.goto(`${path}#${fragment}`);
      await openLabAnyway(page);
      const note = page.locator('.lab-note');
      await expect(note).toBeVisible();
      await expect(note).toContainText(message);
      await expect(note.locator('*')).toHaveCount(0);
      await expect(page.locator('.lab-view svg')).toBeVisible();
      const parameters = Object.entries(await parametersOf(page));
      expect(parameters).not.toEqual([]);
      expect(parameters.filter(([, value]) => !Number.isFinite(parseFloat(value)))).toEqual([]);
    });
  }
});
