// @ts-check
import { CALCULATE, OPERATE, formulasWith } from '../learner.mjs';
import { expect, test } from '../test.mjs';

test('the editor completes and explains fields, variants and unit functions', async ({ learner, page }) => {
  await learner.open(OPERATE);
  const options = page.locator('.cm-completionLabel');
  const start = 'use designs::tenant_isolation::Request;\nfn f(request: &Request) {\nlet worker = request.first;\n';
  for (const [typed, expected] of Object.entries({
    'request.': ['first', 'now', 'second', 'tenant'],
    'worker.': ['in_flight', 'tenant_in_flight', 'up'],
    'Route::': ['Elsewhere', 'First', 'Reject', 'Second'],
    'secs(1).as_m': ['as_micros', 'as_millis', 'as_ms'],
    sec: ['secs'],
  })) {
    await learner.enter(start + typed.slice(0, -1));
    await page.keyboard.type(typed.slice(-1));
    await expect(options).toHaveText(expected);
  }
  await options.click();
  await page.keyboard.type('3)');
  expect(await learner.source()).toBe(`${start.replace('::Request', '::{Request, secs}')}secs(3)`);
  await learner.enter(`${start}worker\n.up`);
  await page
    .locator('.cm-line')
    .last()
    .hover({ position: { x: 22, y: 8 } });
  await expect(page.locator('.cm-tooltip-hover')).toContainText(/up: bool.*crashed/);
});

test('an error is marked at its line, and is not an attempt', async ({ learner, page }) => {
  await learner.open(CALCULATE);
  expect(await learner.run()).toBe('not-written');
  await learner.run(formulasWith('let x: u32 = true;'));
  await expect(learner.output).toContainText('Does not compile');
  await expect(page.locator('.cm-problem-line')).toContainText('let x');
  await learner.expectAccessible();
  await learner.press(/^Line/);
  await page.keyboard.type('!');
  expect(await learner.source()).toContain('= !true');
  await expect(page.locator('.cm-problem-line')).toBeHidden();
  await expect(page.getByText('results are for earlier code')).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(page.locator(':focus')).toHaveText('Run');

  await learner.run(formulasWith('unsafe {}'));
  await expect(learner.output).toContainText(/Not judged.*download the file/);
  expect((await learner.record()).tries).toBe(0);
});

test('a panic or an endless loop fails, and output stays text', async ({ learner, page }) => {
  await learner.open(CALCULATE);
  expect(await learner.run(formulasWith('println!("<i>x</i>"); panic!("<i>x</i>");'))).toBe('fails');
  await expect(learner.output.locator('pre')).toContainText('<i>x</i>');
  await expect(learner.output.locator('i')).toHaveCount(0);
  await expect(page.locator('.cm-problem-line')).toContainText('panic!');
  expect((await learner.output.locator('.workspace-verdict').innerText()).match(/<i>x/g)).toHaveLength(1);
  expect(await learner.run(formulasWith('loop {}'))).toBe('fails');
  await expect(page.locator('.cm-problem-line')).toContainText('loop {}');
  await expect(learner.step.locator('.cm-problem-message')).toHaveText('Your code stopped here.');
  expect((await learner.output.innerText()).match(/endless loop/g)).toHaveLength(1);
  await learner.press(/^Line \d+$/);
  await expect(learner.editor).toBeFocused();
});

test('hints come one at a time, and the solution asks first', async ({ learner, page }) => {
  await learner.open(OPERATE);
  await learner.press('Hints', 'tab');
  await learner.press('Show hint 1 of 3');
  await page.reload();
  await learner.press('Hints', 'tab');
  await expect(learner.help).toContainText('Show hint 2');
  await learner.press('Show hint 2 of 3');
  await expect(learner.help).toContainText('Show hint 3 of 3 (gives away the whole solution)');
  await learner.press('Hints', 'tab');
  for (const text of ['pub struct Request', `fn ${OPERATE.checks?.[0].test}`]) {
    await page.keyboard.press('ArrowRight');
    await expect(learner.help.locator('pre[translate=no]')).toContainText(text);
  }
  await page.keyboard.press('ArrowRight');
  await expect(learner.help).not.toContainText('pub fn');
  await learner.press('Show the solution anyway');
  await page.getByText('Compare with your answer').click();
  await expect(learner.help.locator('ins').first()).toBeVisible();
  expect(await learner.record()).toMatchObject({ hints: 2, solution_shown: true });
  await learner.expectAccessible();
});
