// @ts-check
// What follows a pass: the price, the two customers, and rerunning a claim. The last two use a scratch copy.
import { readFileSync } from 'node:fs';
import { ROOT } from '../book.mjs';
import { CHOOSE, Learner, stepOf } from '../learner.mjs';
import { withModules } from '../modules/index.mjs';
import { expect, test } from '../test.mjs';

const PIPELINE = stepOf('06-backlogged-pipeline', 'operate');
/** The price and both customers are measured in this test's scenario. */
const SPIKE = 'handles_a_traffic_spike';
const MARKER = '// An experiment.';

/** @param {string} name */
const customer = name => PIPELINE.customers?.pair.find(each => each.test === name)?.name;

/** Everything that is stored about the current step, except its other versions. @param {Learner} learner */
const graded = learner =>
  learner.page.evaluate(() =>
    Object.entries(localStorage)
      .filter(([key]) => /\b(draft|step)\.|solved$/.test(key))
      .sort(),
  );

/** Passes 01's choose step without simulating it. @param {Learner} learner */
async function solveAndClaim(learner) {
  await learner.open(CHOOSE);
  await learner.enter(CHOOSE.solution);
  await withModules(
    learner.page,
    ({ Records }, source) => {
      Records.recordVerdict('01/choose', { passed: true, source, hasClaim: true });
      Records.commitClaim('01/choose', { interval: [10, 20], value: 15, text: '15 ms', unit: 'ms' });
    },
    CHOOSE.solution,
  );
}

test('a pass gives its price, and a scratch copy then changes sides between the customers', async ({
  learner,
  page,
}) => {
  const [login, reminders] = [customer('customer_login'), customer('customer_reminders')];
  const panel = learner.output.getByRole('group', { name: 'Two customers' });
  const question = panel.getByText(PIPELINE.customers?.question ?? '');
  await learner.open(PIPELINE);
  await learner.runOnly(SPIKE);
  expect(await learner.run(PIPELINE.solution)).toBe('passes');
  const price = learner.output.locator('.workspace-verdict > h4 + p');
  await expect(price).toHaveText(/\d%.* Another passing answer .*\d%/);
  await expect(learner.step.locator('.workspace-status')).toContainText(await price.innerText());
  await expect(panel.getByRole('listitem').filter({ has: page.getByLabel('Not satisfied') })).toContainText(
    new RegExp(`^${reminders}: .*Wants .* Yours:`),
  );
  await expect(question).toBeHidden();
  await learner.expectAccessible();
  const before = await graded(learner);

  await learner.press(`Try for ${reminders}`);
  await expect(learner.editor).toBeFocused();
  expect(await learner.source()).toBe(PIPELINE.solution);
  expect(await learner.run(PIPELINE.solution.replace(/(fn (?!answer)\w+\(&.*\{\n)/, '$1panic!("no");\n'))).toBe(
    'fails',
  );
  await expect(learner.output.getByRole('heading').first()).toContainText('The scratch copy fails');
  await expect(panel).toContainText(new RegExp(`Trying for ${reminders}\\. .* You started from \\d`));
  await learner.press('Skip to our view');
  await expect(question).toBeFocused();

  // The comparison with the graded answer has to survive this.
  await page.reload();
  await expect(learner.badge).toHaveText('Scratch copy');
  await learner.runOnly(SPIKE);
  const styles = `${ROOT}solutions/${PIPELINE.design}/styles/${PIPELINE.name}`;
  expect(await learner.run(readFileSync(`${styles}/oldest_with_time_to_finish.rs`, 'utf8'))).toBe('passes');
  await expect(panel).toContainText(new RegExp(`You now satisfy ${reminders}: .* ${login} pays for it: .* went from`));
  await expect(question).toBeVisible();
  await learner.press('Hints', 'tab');
  await learner.press(/^Show hint 1/);
  await expect(learner.help.getByRole('listitem')).toHaveCount(1);
  expect(await graded(learner)).toEqual(before);

  await learner.press('Back to your graded answer');
  await expect(learner.badge).toHaveText('Solved, claim due');
  expect(await learner.source()).toBe(PIPELINE.solution);
});

test('a claim is rerun in a scratch copy, which reaches neither the record nor the export', async ({
  learner,
  page,
}) => {
  await solveAndClaim(learner);
  const before = await graded(learner);
  await page.goto(`${page.url()}-claim`);
  await learner.press('Edit and rerun in this scenario');
  await learner.runOnly(CHOOSE.checks?.[0].test ?? '');
  expect(await learner.run(CHOOSE.solution + MARKER)).toBe('passes');
  const measured = CHOOSE.rivals.find(({ role }) => role === 'reference')?.claim.text ?? '';
  await expect(learner.output.locator('.claim-rerun dd')).toHaveText(['15 ms', measured]);
  await learner.editor.press('ControlOrMeta+s');
  await expect(page.locator('.save-notice')).toHaveText('Your scratch copy is saved in this browser.');
  await learner.expectAccessible();

  const { files, message } = await learner.export();
  expect(files[CHOOSE.path]).toBe(CHOOSE.solution);
  expect(Object.values(files).join() + message).not.toMatch(/An experiment|Changed since/);
  await learner.press('Reset');
  expect(await learner.source()).toBe(CHOOSE.solution);
  expect(await learner.versions()).toEqual([CHOOSE.solution + MARKER]);
  await learner.enter(MARKER);
  await learner.press('Back to your graded answer');
  await expect(learner.badge).toHaveText('Solved');
  expect(await graded(learner)).toEqual(before);
  // Undo takes back the paste of the graded answer, and brings in nothing from the copy.
  await learner.editor.press('ControlOrMeta+z');
  expect(await learner.source()).toBe(CHOOSE.starter);
});

test('a second tab follows the scratch copy, which becomes the answer only from the graded editor', async ({
  learner,
  context,
}) => {
  await solveAndClaim(learner);
  const other = new Learner(await context.newPage());
  for (const tab of [learner, other]) {
    await tab.open(CHOOSE);
    await tab.press('Result', 'tab');
    await tab.output.locator('.claim-panel summary').press('Enter');
    await tab.press('Edit and rerun in this scenario');
  }
  await learner.enter(MARKER);
  await expect.poll(() => other.source()).toBe(MARKER);
  const before = await graded(learner);
  await learner.press('Reset');
  await expect.poll(() => other.source()).toBe(CHOOSE.solution);
  await other.press('Other versions (1)');
  await other.press('Restore');
  await expect.poll(() => learner.source()).toBe(MARKER);
  await expect(other.badge).toHaveText('Scratch copy');
  await expect(other.editor).toBeFocused();
  expect(await graded(other)).toEqual(before);

  await other.press('Back to your graded answer');
  await other.press(/^Other versions/);
  await expect(other.page.getByRole('dialog')).toContainText('your scratch copy');
  await other.press('Restore');
  await expect(other.badge).toHaveText('No verdict yet (passed earlier)');
  expect(await other.source()).toBe(MARKER);
  expect(await other.versions()).toContain(CHOOSE.solution);
});
