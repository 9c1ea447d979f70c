// @ts-check
// The workers that judge answers: faults, limits, Cancel, claims and replays.
import { ON_DISK } from '../book.mjs';
import { INSECURE_HOST } from '../browsers.mjs';
import { withModules } from '../modules/index.mjs';
import { EXERCISE, expectLimitsHold, expectPanicIsAVerdict, formula } from '../runaway-answers.mjs';
import { expect, test } from '../test.mjs';

for (const place of ['over plain HTTP', 'from disk']) {
  test(`${place}, a run can be cancelled, and a panic is a verdict`, async ({ page, baseURL }) => {
    await page.goto((place === 'from disk' ? ON_DISK : String(baseURL).replace('127.0.0.1', INSECURE_HOST)) + EXERCISE);
    const ending = await withModules(
      page,
      ({ Runner }, submission) => {
        const controller = new AbortController();
        const options = { signal: controller.signal, onProgress: () => setTimeout(() => controller.abort()) };
        return Runner.judge(submission, options).catch((/** @type {Error} */ error) => error.name);
      },
      formula('loop {}'),
    );
    expect(ending).toBe('AbortError');
    await expectPanicIsAVerdict(page);
  });
}

test('a runaway or deeply nested answer reaches a limit', async ({ page }) => {
  await page.goto(ON_DISK + EXERCISE);
  await expectLimitsHold(page);
});

test('a claim has its native value, a replay uses the chosen seed, and an interval may have units', async ({
  page,
}) => {
  await page.goto(ON_DISK + EXERCISE);
  const { reference, figures, ...found } = await withModules(page, async ({ Designs, Runner, Simulator }) => {
    const design = await Designs.load('11');
    const [step] = design.steps.filter(({ kind }) => kind === 'choose');
    const solution = Runner.submission(step, step.solution);
    const { tests } = await Simulator.send('compile', solution);
    const { replay } = await Runner.replay({ ...solution, test: tests[0].name, seed: 5 });
    return {
      claim: (await Runner.measureClaim(solution)).verdict.measurement?.text,
      reference: step.rivals.find(({ role }) => role === 'reference')?.claim.text,
      figures: replay?.shown?.figures.length,
      seed: replay?.seed,
      interval: (await Simulator.send('interval', { low: '500ms', high: '2s', unit: 'ms' })).interval,
    };
  });
  expect(reference).toBeTruthy();
  expect(figures).toBeGreaterThan(0);
  expect(found).toEqual({ claim: reference, seed: 5, interval: [500, 2000] });
});
