// @ts-check
import { CALCULATE, CHOOSE, OPERATE, stepOf } from '../learner.mjs';
import { withModules } from '../modules/index.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Route} Route */
const SIMULATOR = '**/labs/steps.js*';

test('the checklist goes from the failing starter to a pass', async ({ learner, page }) => {
  await learner.open(OPERATE);
  await learner.rows.first().click();
  await expect(learner.output.getByRole('listitem')).toHaveText(OPERATE.checks?.[0].limits ?? ['limits']);

  expect(await learner.run()).toBe('fails');
  await expect(learner.output.getByRole('heading', { name: 'The starter fails' })).toBeInViewport();
  await expect(learner.output).not.toContainText(/Your \w+ acts as if|cargo /);
  await expect(learner.badge).toHaveText('Not started');
  expect((await learner.record()).tries).toBe(0);
  await learner.press('Scorecard', 'tab');
  await expect(learner.output.locator('thead th')).toHaveCount(3);

  const failed = learner.rows.filter({ has: page.getByLabel('Failed') });
  const failures = await failed.count();
  const rowWidth = () => failed.first().evaluate(row => row.clientWidth);
  expect(await rowWidth()).toBe(24);
  await learner.press('Show names');
  expect(await rowWidth()).toBeGreaterThan(300);
  await learner.press('Hide names');
  await failed.first().click();
  await expect(learner.output.locator('.unmet').first()).toBeInViewport();
  await learner.press('Show the replay anyway');
  await expect(learner.output.locator('.workspace-replay figure').first()).toBeVisible();
  await expect(learner.output.locator('.player')).toHaveCount(0);
  await learner.output.getByText('Watch it happen').click();
  await expect(learner.output.locator('.player canvas').first()).toBeVisible();
  await learner.expectAccessible();

  await learner.press('Dark theme');
  expect(await learner.run(OPERATE.solution)).toBe('passes');
  await expect(learner.rows.getByText('fixed', { exact: true })).toHaveCount(failures);
  await expect(learner.output).toContainText(/Changed since the previous run.*→/);
  await expect(learner.output.locator('.workspace-verdict > h4 + .workspace-price')).toBeInViewport();
  await expect(learner.output.getByText('Claim:')).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Commit claim' })).toBeHidden();
  await learner.expectAccessible();
  await learner.press('All results');
  await expect(learner.output).toContainText(OPERATE.rivals[0].name);
  await page.setViewportSize({ width: 360, height: 700 });
  await learner.expectAccessible();
});

test('a task that gives away a step is hidden only until that step is solved', async ({ learner, page }) => {
  for (const design of ['18-fleet-repair', '19-live-migration']) {
    await learner.open({ design, kind: 'attack' });
    const task = learner.help.getByText('To pass,');
    await expect(task).toBeHidden();
    await withModules(
      page,
      ({ Records }, id) => Records.recordVerdict(id, { passed: true, source: '// solved' }),
      `${design.slice(0, 2)}/operate`,
    );
    await page.reload();
    await expect(task).toBeVisible();
    await expect(learner.help).not.toContainText(/Show the task|Finish step 3/);
    await expect(learner.help.getByText(/^(Make a careful|Break the promise)/)).toHaveCount(1);
  }
});

test('18’s operate step shows no backticks or points, prints its claim and reveals the attack', async ({
  learner,
  page,
}) => {
  const step = stepOf('18-fleet-repair', 'operate');
  await learner.open(step);
  await expect(learner.step.locator('.checklist [title*=other_replicas]')).toHaveCount(1);
  await expect(learner.step.locator('[title*="`"]')).toHaveCount(0);
  expect(await learner.run(step.solution)).toBe('passes');
  const claim = learner.step.locator('.claim-panel');
  await expect(claim.locator('code')).toHaveText('other_replicas');
  await expect(learner.output).not.toContainText(/`|\bpoints\b/);
  await learner.press('Scorecard', 'tab');
  await expect(learner.output.locator('.scorecard')).toBeVisible();
  await expect(learner.output).not.toContainText('`');
  await learner.press(/^Attack/, 'link');
  await expect(learner.help.getByText('To pass,')).toBeVisible();

  const committed = { interval: [10, 20], value: 15, text: '15 nodes', unit: 'nodes' };
  await withModules(page, ({ Records }, result) => Records.commitClaim('18/operate', result), committed);
  await learner.open(step);
  await page.reload();
  await expect(learner.badge).toHaveText('Solved');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(claim.getByText('inside your interval of 10 to 20')).toBeVisible();
});

test('a scenario that starts or stops panicking is a changed result @nightly', async ({ learner }) => {
  const step = stepOf('12-payments', 'operate');
  const panics = step.solution.replace(
    /fn decide.*\n/,
    '$&if payment.age > designs::payments::hours(20) { panic!("old"); }\n',
  );
  await learner.open(step);
  await learner.runOnly('survives_lost_messages', 'resumes_after_a_weekend');
  await learner.run(step.solution);
  for (const [source, change] of [
    [panics, 'you broke'],
    [step.solution, 'you fixed'],
  ]) {
    await learner.run(source);
    await expect(learner.output).toContainText(`${change} “Resumes after a weekend”.`);
    await expect(learner.output).not.toContainText('No result has changed');
  }
  await learner.run(`${step.solution}// A comment.`);
  await expect(learner.output).toContainText('No result has changed');
});

test('a limit that is missed within noise gets no tick, and a claim that is due is shown on return', async ({
  learner,
  page,
}) => {
  await learner.open(CHOOSE);
  await page.evaluate(() => {
    window.Worker = class extends Worker {
      /** @param {string | URL} url */
      constructor(url) {
        super(url);
        this.addEventListener('message', ({ data }) => {
          if (data.rows) data.rows[0].withinNoise = true;
        });
      }
    };
  });
  expect(await learner.run(CHOOSE.solution)).toBe('passes');
  await learner.press('Scorecard', 'tab');
  const marks = learner.output.locator('.scorecard').getByRole('img');
  await expect(marks.first()).toHaveAccessibleName('Too close to call');
  expect(await marks.first().evaluate(mark => getComputedStyle(mark, '::before').content)).toBe('"≈"');
  await expect(marks.last()).toHaveAccessibleName('Passed');

  await page.reload();
  await expect(page.getByRole('button', { name: 'Commit claim' })).toBeInViewport();
});

test('a pass shows its warnings', { tag: '@nightly' }, async ({ learner, page }) => {
  await learner.open(CALCULATE);
  await page.evaluate(() => {
    window.Worker = class extends Worker {
      /** @param {string | URL} url */
      constructor(url) {
        super(url);
        this.addEventListener('message', ({ data }) => {
          if (data.verdict) data.verdict.warnings = ['there is no margin'];
        });
      }
    };
  });
  expect(await learner.run(CALCULATE.solution)).toBe('passes');
  await expect(learner.output).toContainText('Warning: there is no margin');
});

/** @type {[string, string, (route: Route) => Promise<void>][]} */
const BAD_RESPONSES = [
  ['a lost connection', 'a download failed', route => route.abort()],
  ['a sign-in page', 'a download failed', route => route.fulfill({ contentType: 'text/html', body: '<p>Sign in' })],
  [
    'a newer simulator',
    'the book has been updated',
    route => route.fulfill({ body: '{ sources: "0", wasmXz: "AA" }' }),
  ],
];
for (const [cause, heading, respond] of BAD_RESPONSES) {
  test(`after ${cause}, the answer is not judged and can be retried`, async ({ learner, page, problems }) => {
    problems.allow(/net::ERR_FAILED/);
    await page.route(SIMULATOR, respond);
    await learner.open(CALCULATE);
    await learner.run(CALCULATE.solution);
    await expect(learner.output.getByRole('heading')).toHaveText(`Not judged: ${heading}`);
    await page.unroute(SIMULATOR);
    await learner.press('Try again');
    expect(await learner.state()).toBe('passes');
  });
}

test('a stalled download is shown, and starts again after Cancel', { tag: '@nightly' }, async ({ learner, page }) => {
  let requests = 0;
  await page.route(SIMULATOR, route => requests++ > 0 && route.continue());
  await learner.open(CALCULATE);
  await learner.enter(CALCULATE.solution);
  await learner.press('Run');
  await expect(page.getByRole('progressbar', { name: 'Downloading the simulator' })).toBeVisible();
  await learner.press('Cancel');
  expect(await learner.state()).toBe('cancelled');
  expect(await learner.run()).toBe('passes');
});

test('a wall-clock timeout is not a failure or an attempt', async ({ learner, page }) => {
  await page.clock.install();
  await learner.open(CALCULATE);
  const resume = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.request.op !== 'judge') postMessage.call(this, message);
    };
    return () => {
      Worker.prototype.postMessage = postMessage;
    };
  });
  await learner.enter(CALCULATE.solution);
  await learner.press('Run');
  await expect(learner.output).toContainText('Running… 0 of');
  await page.clock.fastForward('02:00');
  await expect(learner.output).toContainText(/Not judged: the run took too long.*too much work.*busy tabs/);
  expect((await learner.record()).tries).toBe(0);
  await resume.evaluate(restore => restore());
  await learner.press('Try again');
  expect(await learner.state()).toBe('passes');
});

test('the task stays readable if the editor fails to load', { tag: '@nightly' }, async ({ learner, page }) => {
  await page.route('**/codemirror.js*', route => route.fulfill({ body: '' }), { times: 1 });
  await page.goto(`designs/${OPERATE.design}/exercise.html#3--operate`);
  await expect(page.getByRole('alert')).toContainText('could not be loaded');
  await expect(learner.step.locator('.workspace-task')).toBeInViewport();
  await learner.press('Try again');
  await expect(learner.editor).toBeVisible();
});
