// @ts-check
// A returning reader's front page. terminal.spec.mjs compares its calibration with the terminal's.
import { CALCULATE, OPERATE, PHOTOS, dataOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const DATE = '2026-11-01T00:00:00Z';

/** Opens the front page with more stored values. @param {import('../learner.mjs').Page} page @param {Record<string, object | string>} values */
async function returnWith(page, values) {
  await page.evaluate(entries => {
    for (const [key, value] of entries)
      dsr.store.set(`dsr.${key}`, typeof value === 'string' ? value : JSON.stringify({ schema: 1, ...value }));
  }, Object.entries(values));
  await page.reload();
}

/** A worksheet whose committed answers are all hits. @param {string} number @param {string} [only] */
function worksheetOf(number, only) {
  const { folder, questions, truths } = dataOf(number);
  const answers = questions.map(({ id, fact }) => [
    id,
    { first: only && id !== only ? [] : [truths[fact] * 0.9, truths[fact]] },
  ]);
  return { design: folder, committed: only ? null : DATE, answers: Object.fromEntries(answers) };
}

test.beforeEach(({ page }) => page.goto('index.html'));

test('the next task is never one that is finished', async ({ learner, page }) => {
  const task = page.locator('.resume .btn');
  const steps = dataOf(PHOTOS).steps.map(({ kind }) => `01/${kind}`);
  const last = { page: `designs/${PHOTOS}/exercise.html` };
  await returnWith(page, { read: { pages: [], last }, solved: { steps: ['01/predict', 'drills/02'] } });
  await expect(task).toHaveText('Open step 2, calculate');
  await returnWith(page, {
    solved: { steps: [...steps, 'drills/02'] },
    'step.01.choose': { progress: {}, passing: 'code' },
  });
  await expect(task).toHaveText('Make your claim for step 3, choose');
  await expect(page.locator('.progress-tiles [data-state=solved]')).toHaveText(['01', '02']);
  await returnWith(page, { 'step.01.choose': { progress: {} } });
  await expect(task).toHaveText('Discuss the design');
  await returnWith(page, { read: { pages: [`designs/${PHOTOS}/debrief.html`], last }, path: 'hour' });
  await expect(task).toHaveText('04 Retries to a slow dependency');
  await learner.press('Leave path');
  await expect(task).toHaveText('02 Fan-out search');
  await learner.press('Show the warm-up');
  await expect(page.locator('warm-up :focus')).toBeVisible();
});

test('calibration counts only the results that the reader may see', async ({ learner, page }) => {
  const report = page.locator('.calibration');
  const waiting = Object.entries(dataOf('06').waitsFor).find(([, others]) => others.length)?.[0];
  await page.setViewportSize({ width: 360, height: 740 });
  await returnWith(page, {
    'worksheet.01': worksheetOf('01'),
    'worksheet.06': worksheetOf('06', waiting),
    'worksheet.17': worksheetOf('17'),
    'worksheet-view': 'class',
  });
  await expect(report).toHaveText(/^13 predictions will count/);
  await returnWith(page, { 'worksheet-view': 'guided' });
  await expect(report).toContainText('6 of your 6 intervals held the result; 90% would be about 5.');
  await expect(report).toContainText('7 predictions will count');
  await expect(report.locator('svg')).toBeVisible();
  await learner.expectAccessible();
  await returnWith(page, {
    'worksheet.17': { ...worksheetOf('17'), verdict: { decision: 'A', reverses_when: 'It grows' } },
  });
  await expect(report).toContainText('12 of your 12 intervals');
});

test('a failed download can be retried', async ({ learner, page, problems }) => {
  problems.allow(/net::ERR_FAILED/);
  await page.route('**/exercises/01.js*', route => route.abort(), { times: 1 });
  await returnWith(page, { solved: { steps: ['01/predict'] } });
  await learner.press('Try again');
  await expect(page.locator('.resume')).toContainText('01 Photo store');
});

test('the next task is the work that was last left unfinished @nightly', async ({ learner, page }) => {
  /** @param {RegExp} task */
  async function expectAfterBrowsing(task) {
    for (const name of ['drills/03', 'index']) await page.goto(`${name}.html`);
    await expect(page.locator('.resume')).toHaveText(task);
  }
  // Release 0.13.0 stored no order.
  await returnWith(page, { solved: { steps: ['05/operate'] }, 'step.14.operate': { progress: { tries: 1 } } });
  await expectAfterBrowsing(/in 14 .*Finish step \d, operate/);
  for (const step of [CALCULATE, OPERATE]) {
    await learner.open(step);
    await learner.enter('// half an idea');
    await expectAfterBrowsing(new RegExp(`Finish step \\d, ${step.kind}`));
  }
  await page.goto('reviews/01.html');
  await page.locator('#at-total').click();
  await page.getByLabel('Your comment').fill('Too low');
  await expectAfterBrowsing(/Finish your review/);
  await page.goto('designs/04-retry-storm/evaluate.html');
  await page.locator('.question.current input').first().fill('5');
  await expectAfterBrowsing(/in 04 .*Continue your predictions/);
  await returnWith(page, { 'worksheet.04': worksheetOf('04'), solved: { steps: ['04/predict'] } });
  await expect(page.locator('.resume')).toHaveText(/in 04 .*Open step 2/);
  await page.goto('designs/04-retry-storm/evaluate.html#lab-04');
  await page.locator('.goal').getByRole('slider').first().press('ArrowLeft');
  await expectAfterBrowsing(/Reach the lab’s goal/);
  await returnWith(page, { read: { pages: ['designs/04-retry-storm/debrief.html'] } });
  await expect(page.locator('.resume')).toHaveText(/Finish your review/);
});

test('a missed prediction links to its result, once the reader has seen it', async ({ learner, page }) => {
  const [worksheet, links] = [worksheetOf('01'), page.locator('.missed-predictions a')];
  worksheet.answers[dataOf('01').questions[2].id].first = [0.001, 0.002];
  await returnWith(page, { 'worksheet.01': worksheet, 'worksheet-view': 'class' });
  await expect(page.locator('.calibration')).toContainText('will count');
  await expect(links).toHaveCount(0);
  await returnWith(page, { solved: { steps: ['01/predict'] } });
  await expect(links).toHaveText(['question 3']);
  await learner.expectAccessible();
  await links.click();
  await expect(page.locator('.guide-outcome')).toContainText('above your interval of 0.001 to 0.002');
});
