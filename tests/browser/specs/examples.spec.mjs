// @ts-check
// The example below a failed operate step's diagnosis.
import { readFileSync } from 'node:fs';
import { ROOT } from '../book.mjs';
import { stepOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */
const WHOLLY = { ratio: 0.99 };

/** Holds back each request for an example, until the test sends it or replies to it. @param {Page} page */
const holdExamples = page =>
  page.evaluateHandle(() => {
    const examples = { held: /** @type {{send(): void, reply(data: object): void}[]} */ ([]), abandoned: 0 };
    window.Worker = class extends Worker {
      #isHeld = false;

      /** @param {{request: {example?: boolean}}} message */
      postMessage(message) {
        this.#isHeld = Boolean(message.request.example);
        if (!this.#isHeld) return super.postMessage(message);
        examples.held.push({
          send: () => super.postMessage(message),
          reply: data => this.dispatchEvent(new MessageEvent('message', { data })),
        });
      }

      terminate() {
        if (this.#isHeld) examples.abandoned++;
        super.terminate();
      }
    };
    return examples;
  });

test('a story follows the verdict, beside the function that caused it', async ({ learner, page }) => {
  const step = stepOf('12-payments', 'operate');
  await learner.open(step);
  await learner.runOnly('resumes_after_a_day');
  const examples = await holdExamples(page);
  const example = learner.output.locator('.example');
  const drawing = example.locator('svg.fig');

  expect(await learner.run(step.starter.replace('Action::Retry\n', 'return Action::Retry;\n'))).toBe('fails');
  await expect(example).toHaveText('Looking for an example…');
  await expect(learner.step.locator('.workspace-status')).toContainText('charged more than once');
  expect((await learner.record()).tries).toBe(1);

  await learner.press(/^Attack/, 'link');
  await expect.poll(() => examples.evaluate(({ abandoned }) => abandoned)).toBe(1);
  await page.goBack();
  await expect.poll(() => examples.evaluate(({ held }) => held.length)).toBe(2);
  await examples.evaluate(({ held }) => held[1].send());
  await expect(example).toContainText(/Order \d+ was charged twice/);
  for (const part of [
    example.locator('.example-header'),
    learner.editor.getByText('fn decide'),
    learner.editor.getByText('return Action'),
  ])
    await expect(part).toBeInViewport(WHOLLY);
  await expect(learner.output.locator('dt')).toContainText(['Observed', 'What happened instead', 'Ask yourself']);
  expect((await learner.record()).tries).toBe(1);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('<svg');

  await page.setViewportSize({ width: 360, height: 700 });
  await expect(drawing).toHaveAttribute('viewBox', /^0 0 296 /);
  await learner.press('Show as text');
  await expect(drawing).toBeHidden();
  await expect(example.locator('[data-mark=decision] code').first()).toContainText(/^decide\(.*Retry/);
  await learner.expectAccessible();
});

test('a chart that answers a worksheet question asks first', async ({ learner, page }) => {
  await learner.open(stepOf('04-retry-storm', 'operate'));
  await learner.runOnly('recovers_from_a_stall');
  const examples = await holdExamples(page);
  const example = learner.output.locator('.example');
  expect(await learner.run()).toBe('fails');
  await examples.evaluate(({ held }) => held[0].send());
  await expect(example).toContainText('worksheet');
  await expect(example.locator('svg, li')).toHaveCount(0);
  await learner.press('Show the example anyway');
  for (const part of [example.locator('.example-header'), learner.editor.getByText('fn on_failure')])
    await expect(part).toBeInViewport(WHOLLY);
  await expect(example.getByRole('listitem').first()).toBeVisible();
  await learner.expectAccessible();

  await expect(example.locator('svg.fig')).toBeInViewport();
  await learner.press('Hide example');
  await expect(example.locator('svg.fig')).toBeHidden();
});

test('examples come on demand, and a new run or a crash leaves only the verdict', async ({ learner, page }) => {
  await learner.open(stepOf('12-payments', 'operate'));
  await learner.runOnly('resumes_after_a_day', 'resumes_after_a_weekend');
  const examples = await holdExamples(page);
  const example = learner.output.locator('.example');
  await learner.run();
  expect(await examples.evaluate(({ held }) => held.length)).toBe(1);
  await examples.evaluate(({ held }) => held[0].reply({ crashed: 'out of memory' }));
  await expect(example).toBeHidden();
  await expect(learner.output.getByRole('heading', { name: 'The starter fails' })).toBeVisible();

  await learner.rows.last().click();
  await expect(example).toHaveText('Looking for an example…');
  await examples.evaluate(({ held }) => held[1].send());
  await expect(example.locator('svg.fig')).toBeVisible();

  await learner.run();
  const before = await examples.evaluate(({ abandoned }) => abandoned);
  expect(await learner.run('@')).toBe('rejected');
  expect(await examples.evaluate(({ abandoned }) => abandoned)).toBe(before + 1);
  await expect(example).toHaveCount(0);
});

for (const [design, mistake, scenario, ...tag] of [
  ['05-look-aside-cache', 'old_is_good_enough', 'serves_steady_state_traffic', '@nightly'],
  ['09-lease-service', 'each_number_once', 'survives_a_pause'],
  ['13-llm-serving', 'balance_is_enough', 'serves_a_healthy_fleet'],
  ['14-tenant-isolation', 'any_healthy_worker', 'contains_a_poison_tenant', '@nightly'],
]) {
  test(
    `${design}: 20 lines of code, the diagnosis and the example share a laptop screen`,
    { tag },
    async ({ learner, page }) => {
      const step = stepOf(design, 'operate');
      await learner.open(step);
      await learner.runOnly(scenario);
      const source = readFileSync(`${ROOT}solutions/${design}/misconceptions/${step.name}/${mistake}.rs`, 'utf8');
      await page.evaluate(number => dsr.store.set(`dsr.show.lab.${number}`, '1'), design.slice(0, 2));
      expect(await learner.run(source)).toBe('fails');

      const drawing = learner.output.locator('.example svg.fig').first();
      await expect(drawing).toHaveAttribute('viewBox', /^0 0 520 /);
      await expect(drawing).toBeInViewport();
      await expect(learner.output.locator('dd, .example').last()).toHaveClass('example');
      for (const part of ['.workspace-verdict', '.example-header'])
        await expect(learner.output.locator(part)).toBeInViewport(WHOLLY);
      const code = learner.step.locator('.cm-scroller');
      await expect(code).toBeInViewport(WHOLLY);
      const lines = await code.evaluate(box => box.clientHeight / parseFloat(getComputedStyle(box).lineHeight));
      expect(lines).toBeGreaterThanOrEqual(20);

      await page.getByRole('tab', { name: 'Task' }).click();
      await expect(learner.help.locator('p').first()).toBeInViewport(WHOLLY);
    },
  );
}

test('an event’s table goes below its call, as text, and fits a phone @nightly', async ({ learner, page }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  await learner.open(stepOf('12-payments', 'operate'));
  await learner.runOnly('resumes_after_a_day');
  const examples = await holdExamples(page);
  await learner.run();
  const header = ['replica', 'running', 'queued', 'free tokens', 'cached'];
  const rows = Array.from({ length: 8 }, (_, index) => [`${index}`, '24', '130', '118,000', '<i>no']);
  const events = [{ time: '61.25 s', mark: 'decision', text: 'route(…) → To(3)\nIt waits.', table: { header, rows } }];
  const example = { title: 'A queue fills', basis: 'seed 1', kind: 'chart', events, drawings: [] };
  await examples.evaluate(({ held }, verdict) => held[0].reply({ verdict }), { example });

  const event = learner.output.locator('.example li');
  await expect(event).toHaveText(/To\(3\)replica.*<i>noIt waits\.$/);
  await expect(event.getByRole('columnheader')).toHaveText(header);
  await expect(event.getByRole('rowheader')).toHaveText(rows.map(([name]) => name));
  expect((await event.getByRole('table').boundingBox())?.height).toBeLessThan(200);
  await learner.expectAccessible();
});
