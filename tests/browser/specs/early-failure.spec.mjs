// @ts-check
// A failure is shown before the step's later tests have finished.
import { stepOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const STEP = stepOf('12-payments', 'operate');
/** The starter fails both. */
const [FIRST, LATER] = ['resumes_after_a_day', 'resumes_after_a_weekend'];
/** Behaves like the starter, but counts as an attempt. */
const WRONG = STEP.starter.replace('Action::Retry\n', 'return Action::Retry;\n');

/** Holds back each request for one test, until the test sends it or replies to it. @param {import('@playwright/test').Page} page @param {string} name */
const holdTest = (page, name) =>
  page.evaluateHandle(heldTest => {
    /** @type {{send(): void, reply(data: object): void, isTerminated?: boolean}[]} */
    const held = [];
    window.Worker = class extends Worker {
      /** @type {(typeof held)[number] | undefined} */
      #held;

      /** @param {{request: {test?: string}}} message */
      postMessage(message) {
        this.#held = undefined;
        if (message.request.test !== heldTest) return super.postMessage(message);
        this.#held = {
          send: () => super.postMessage(message),
          reply: data => this.dispatchEvent(new MessageEvent('message', { data })),
        };
        held.push(this.#held);
      }

      terminate() {
        if (this.#held) this.#held.isTerminated = true;
        super.terminate();
      }
    };
    return held;
  }, name);

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 360, height: 700 },
]) {
  test(`at ${viewport.width} px, a failure comes first, and the rest fills in or is cancelled`, async ({
    learner,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await learner.open(STEP);
    await learner.runOnly(FIRST, LATER);
    const held = await holdTest(page, LATER);
    const result = learner.step.locator('.workspace-result');
    const pending = result.locator('.workspace-pending');
    const stored = () =>
      page.evaluate(() => JSON.stringify(Object.entries(localStorage).filter(([key]) => /step/.test(key))));
    const lastIsTerminated = () => held.evaluate(requests => requests.at(-1)?.isTerminated);
    const places = () =>
      result
        .locator('.workspace-verdict :is(h4, dd), .workspace-suggestions')
        .evaluateAll(parts => parts.map(part => part.getBoundingClientRect().toJSON()));
    async function runToVerdict() {
      await learner.press('Run');
      await expect(learner.step).toHaveAttribute('data-state', 'fails');
      await expect(pending).toContainText('Running the other scenarios…');
    }

    await learner.enter(WRONG);
    await runToVerdict();
    await expect(learner.badge).toHaveText('Failing');
    expect((await learner.record()).tries).toBe(1);
    const record = await stored();
    await learner.press('Scorecard', 'tab');
    await expect(learner.output).toContainText('This covers only 1 of 2 scenarios');
    await learner.press('Result', 'tab');
    await learner.expectAccessible();

    await test.step('Cancel keeps the verdict', async () => {
      await learner.press('Cancel');
      await expect(pending).toHaveText('Stopped after 1 of 2 scenarios. Press Run to start again.');
      await expect(pending).toBeFocused();
      expect(await learner.state()).toBe('fails');
      expect(await lastIsTerminated()).toBe(true);
    });

    await test.step('so does leaving the step', async () => {
      await runToVerdict();
      await learner.press(/^Attack/, 'link');
      await expect.poll(lastIsTerminated).toBe(true);
      await page.goBack();
      await expect(pending).toContainText('Stopped after 1 of 2');
    });

    await test.step('so does a crash in a later test', async () => {
      await runToVerdict();
      await held.evaluate(requests => requests.at(-1)?.reply({ crashed: 'out of memory' }));
      await expect(pending).toContainText('Stopped after 1 of 2 scenarios. Close other tabs');
      expect(await learner.state()).toBe('fails');
    });

    await test.step('a new run ignores the previous one’s late result', async () => {
      await runToVerdict();
      await runToVerdict();
      expect(await held.evaluate(requests => requests.at(-2)?.isTerminated)).toBe(true);
      await held.evaluate(requests => requests.at(-2)?.reply({ crashed: 'out of memory' }));
      await expect(pending).toContainText('Running the other scenarios…');
    });

    await test.step('the rest moves nothing, and isn’t announced as another verdict', async () => {
      const announcement = await learner.step.locator('.workspace-status > *').elementHandle();
      expect(await announcement?.textContent()).toContain('charged more than once');
      const before = await places();
      await held.evaluate(requests => requests.at(-1)?.send());
      await expect(result.locator('.example svg.fig')).toBeVisible();
      await expect(pending).toBeEmpty();
      await expect(learner.rows.getByLabel('Failed')).toHaveCount(2);
      expect(await places()).toEqual(before);
      expect(await announcement?.evaluate(element => element.isConnected)).toBe(true);
      await learner.press('Scorecard', 'tab');
      await expect(learner.output.locator('.scorecard tbody')).toHaveCount(2);
    });

    expect(await stored()).toBe(record);
  });
}
