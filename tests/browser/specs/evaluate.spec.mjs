// @ts-check
// The Predict page: one prediction at a time, the class view and the assessed capstone.
import { pathToFileURL } from 'node:url';
import { BOOK } from '../book.mjs';
import { dataOf, stepOf } from '../learner.mjs';
import { withModules } from '../modules/index.mjs';
import { expect, test } from '../test.mjs';
import { commit, explainMisses, fill } from '../widgets.mjs';

/** @typedef {import('../learner.mjs').Learner} Learner */
const RETRIES = '04-retry-storm';
const evaluate = (design = RETRIES) => `designs/${design}/evaluate.html`;

/** Types an interval and presses Enter. @param {Learner} learner @param {string} low @param {string} high */
async function predict({ page }, low, high) {
  await page.locator('.question.current input').first().fill(low);
  await page.keyboard.press('Enter');
  await page.locator(':focus').fill(high);
  await page.keyboard.press('Enter');
}

/** @param {Learner} learner */
const frozen = ({ page }) =>
  page.evaluate(() => {
    const { answers } = JSON.parse(dsr.store.get('dsr.worksheet.04') ?? '{"answers":{}}');
    return Object.values(answers).flatMap(answer => answer.first);
  });

/** @param {Learner} learner @param {string} toml */
async function openFile({ page }, toml) {
  const file = { name: 'worksheet.toml', mimeType: 'text/plain', buffer: Buffer.from(toml) };
  await page.locator('design-worksheet [type=file]').setInputFiles(file);
  await expect(page.locator('.sheet-message')).toContainText('Opened');
}

test('a result within 2% of a bound is just outside, and still a miss', async ({ learner, page }) => {
  await page.goto(evaluate());
  await predict(learner, '1500', '1600');
  await expect(page.locator('.guide-outcome')).toContainText(/Just outside\..*your reasoning may well be right/);
  await expect(page.getByRole('button', { name: 'Question 1, just outside' })).toHaveAttribute('data-state', 'miss');
  await expect(page.locator('.guide-body')).toContainText('What explains the result?');
});

test('paper has the marks that the reader has seen, and no others', async ({ learner, page }) => {
  await page.goto(evaluate());
  await predict(learner, '0', '5');
  await page.emulateMedia({ media: 'print' });
  const printed = await page.locator('design-worksheet').innerText();
  expect(printed).toMatch(/First commit: 0 to 5.*\s+✗ Miss\. The result is \d/);
  expect(printed.match(/The result is/g)).toHaveLength(1);
});

test('a rounded result is a hit, and zero is a prediction that survives a reload', async ({ learner, page }) => {
  await page.goto(evaluate());
  const outcome = page.locator('.guide-outcome');
  await predict(learner, '0', '5');
  await expect(outcome).toContainText('Miss. That is above your interval of 0 to 5');
  await expect(page.locator('.number-line i')).toHaveCSS('left', '0px');
  await page.locator('.guide-body [value=all_tries_of_all]').press('Space');
  await learner.press('Next');
  await predict(learner, '25', '25');
  await expect(outcome).toContainText(/25\sretries.*Hit.*rounded from 24\.9/);
  await page.reload();
  await expect(page.getByRole('button', { name: 'Question 1, miss' })).toBeVisible();
});

test('a reader goes from the brief to the score, which solves step 1', async ({ learner, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`designs/${RETRIES}/index.html`);
  await learner.press('Start the whole design', 'link');
  for (const part of ['.question.current', '.guide-body .btn', '.guide-diagram'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.question:visible')).toHaveCount(1);
  const [heading, bar] = await Promise.all(
    ['#the-worksheet', 'body > header'].map(part =>
      page.locator(part).evaluate(each => each.getBoundingClientRect().bottom),
    ),
  );
  expect(heading, 'no part of the heading shows below the bar').toBeLessThanOrEqual(bar);
  await learner.expectAccessible();

  await predict(learner, '400', '800');
  const [outcome, body] = [page.locator('.guide-outcome'), page.locator('.guide-body')];
  await expect(outcome).toContainText('Miss. That is above your interval of 400 to 800');
  await expect(outcome).toBeFocused();
  await expect(page.locator('.guide-picture svg:visible')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.guide-picture')).not.toContainText('no retries');
  await expect(body).not.toContainText('× 4');
  await body.locator('[value=users_leave]').press('Space');
  await expect(body).toContainText('Not that one. In this workload');
  await learner.expectAccessible();
  await body.locator('[value=all_tries_of_all]').press('Space');
  await expect(body).toContainText('× 4');
  await expect(page.locator('.lab-locked')).toBeVisible();

  for (const interval of ['20 30', '500 1000', '40 80', '10 100', '0 10']) {
    await learner.press('Next');
    const [low, high] = interval.split(' ');
    await predict(learner, low, high);
  }
  await learner.press('Score');
  await expect(body).toContainText(/4 of 6 intervals.*11% of the time.*explain your remaining misses/);
  expect(await withModules(page, async ({ Records }) => Records.wasSolved('04/predict'))).toBe(false);
  await explainMisses(page);
  await learner.expectAccessible();
  await learner.press('Give your verdict');
  await expect(page.locator('.worksheet textarea:visible')).toHaveCount(1);
  await learner.press('Compare with ours');
  await expect(page.locator('.our-verdict')).toHaveCount(0);
  await page.keyboard.type('No retries');
  await learner.press('Compare with ours');
  await expect(page.locator('.our-verdict')).toContainText('budget');
  await learner.expectAccessible();
  await learner.press('More questions (optional)');
  await expect(page.locator('.worksheet textarea:visible')).toHaveCount(5);
  await learner.press('Open the lab', 'link');
  await expect(page.locator('.goal svg')).toBeInViewport();
  await learner.open(stepOf(RETRIES, 'predict'));
  await expect(learner.badge).toHaveText('Solved');
});

test('one click settles a zero or an ambiguous number, on a phone and from disk', async ({ learner, page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${pathToFileURL(BOOK)}/${evaluate()}`);
  await predict(learner, '1', '1800');
  await expect(page.locator('.q-wrong:visible')).toContainText('the limit is 10×');
  await predict(learner, '1,200', '1,800');
  await expect(page.locator('.q-wrong:visible')).toHaveCount(0);
  expect(await frozen(learner)).toEqual([]);
  await learner.press('Use 1200');
  await page.keyboard.press('Enter');
  await expect(page.locator('.guide-outcome')).toBeInViewport();
  await learner.expectAccessible();
  await learner.press('Next');
  await predict(learner, '0', '9');
  await learner.press('Use 0.9');
  await page.keyboard.press('Enter');
  expect(await frozen(learner)).toEqual([1200, 1800, 0.9, 9]);
});

test('a half-finished worksheet stays frozen through a reload, an export and the class view', async ({
  learner,
  elsewhere,
  page,
}) => {
  await page.goto(evaluate());
  await predict(learner, '1000', '2000');
  await page.reload();
  await expect(page.locator('.question.current legend')).toHaveText(/^2\. /);
  for (const each of [learner, elsewhere]) await each.open(stepOf(RETRIES, 'predict'));
  await elsewhere.import((await learner.export()).zip);
  expect(await frozen(elsewhere)).toEqual([1000, 2000]);
  await elsewhere.commitWorksheet(RETRIES);
  expect((await frozen(elsewhere)).slice(0, 4)).toEqual([1000, 2000, 1200, 4800]);
});

test('a result waits for the question that it would give away', async ({ learner, page }) => {
  await page.goto(`${evaluate('09-lease-service')}#question-09-orders`);
  await predict(learner, '10', '100');
  await expect(page.locator('.question.current')).toHaveAttribute('data-question', 'crash');
  await expect(page.locator('.guide-outcome, [data-state=hit]')).toHaveCount(0);
  await predict(learner, '10', '20');
  await learner.press('Next');
  await expect(page.locator('.guide-outcome')).toContainText('inside your interval of 10 to 100');
});

test('a class link is remembered, and shows results only on request', async ({ learner, page }) => {
  await page.goto('index.html?class');
  await page.goto(evaluate());
  await expect(page.locator('.question:visible')).toHaveCount(6);
  await expect(page.locator('.worksheet-definitions')).toBeVisible();
  await learner.commitWorksheet(RETRIES);
  await page.reload();
  await expect(page.locator('.guide-outcome')).toHaveCount(0);
  await learner.press('Show my results');
  await expect(page.locator('.guide-outcome')).toContainText('Hit');
});

test('the capstone holds its results and its lab until the verdict', async ({ learner, page }) => {
  await page.goto(evaluate('17-capstone'));
  for (let question = 1; question <= 6; question++) await predict(learner, '10', '20');
  await page.reload();
  await learner.press('Show the results');
  await expect(page.locator('.guide-outcome, [data-state=miss], .lab-board')).toHaveCount(0);
  for (const field of ['decision', 'reverses_when']) await page.locator(`[name="verdict.${field}"]`).fill('A');
  await learner.press('Show the results');
  await expect(page.locator('.guide-outcome')).toBeVisible();
  await expect(page.locator('.lab-board')).toBeVisible();
});

test('the capstone’s other pages wait for a verdict, which the class view can give', async ({
  learner,
  page,
  context,
}) => {
  await page.goto(evaluate('17-capstone'));
  for (let question = 1; question <= 6; question++) await predict(learner, '10', '20');
  const [debrief, discuss] = [await context.newPage(), await context.newPage()];
  await debrief.goto('designs/17-capstone/debrief.html');
  await discuss.goto('designs/17-capstone/discuss.html');
  const [answers, notice] = [debrief.locator('.answers'), discuss.locator('[data-reveals="17/predict"]')];
  await expect(answers).toBeHidden();
  await expect(notice).toBeVisible();

  await learner.press('Show all the questions');
  for (const field of ['decision', 'reverses_when']) await page.locator(`[name="verdict.${field}"]`).fill('A');
  await learner.press('Show my results');
  await expect(page.locator('.lab-locked')).toHaveCount(0);
  await expect(answers).toBeVisible();
  await expect(notice).toHaveCount(0);
});

test('the Enter that confirms an input method’s digits commits nothing', async ({ learner, page }) => {
  await page.goto(evaluate());
  const ends = page.locator('.question.current input');
  for (const end of await ends.all()) await end.fill('１２');
  await ends.last().dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  await ends.last().dispatchEvent('keydown', { key: 'Enter', keyCode: 229 });
  expect(await frozen(learner)).toEqual([]);
  await ends.last().press('Enter');
  expect(await frozen(learner)).toEqual([12, 12]);
});

test('opening a file can be undone after looking through its questions', async ({ learner, page }) => {
  await page.goto(evaluate());
  const reason = page.locator('.question textarea').first();
  await reason.fill('Every user retries');
  await openFile(learner, dataOf(RETRIES).worksheet);
  await learner.press('Question 2, open');
  await learner.press('Restore previous answers');
  await expect(reason).toHaveValue('Every user retries');
});

test('imported intervals that are too wide do not solve step 1', async ({ learner, page }) => {
  await page.goto(evaluate());
  await openFile(learner, dataOf(RETRIES).worksheet.replaceAll('= []', '= [1, 5000]'));
  await learner.press('Score');
  await expect(page.locator('.guide-body')).toContainText('question 1 exceeds the worksheet’s limits');
  expect(await withModules(page, ({ Records }) => Records.wasSolved('04/predict'))).toBe(false);
});

test('only wrong explanations and the pass count as attempts', async ({ learner, page }) => {
  await page.goto(`${evaluate()}?class`);
  const results = JSON.parse((await page.locator('.worksheet-results').textContent()) ?? '');
  await fill(page, Object.fromEntries(Object.keys(results).map(id => [id, ['1', '2']])));
  await commit(page);
  await learner.press('Show my results');
  for (const [index, { id }] of dataOf(RETRIES).questions.entries()) {
    const right = `[value=${results[id].right}]`;
    for (const choice of index ? [right] : [`:not(${right})`, right]) {
      await page.locator(`.guide-body .answer-option${choice}`).first().press('Space');
    }
    await learner.press('Next');
  }
  expect(await withModules(page, ({ Records }) => Records.record('04/predict').tries)).toBe(2);
});

test('“Next” goes on past an unexplained miss, and says when it returns to it', async ({ learner, page }) => {
  await page.goto(evaluate());
  await predict(learner, '100', '2 kB');
  await expect(page.locator('.question.current input').last()).toBeFocused();
  await predict(learner, '100', '0.2k');
  expect(await frozen(learner)).toEqual([100, 200]);
  await learner.press('Question 5, open');
  await predict(learner, '20', '1 min');
  await learner.press('Next');
  await expect(page.locator('.question.current legend')).toHaveText(/^6/);
  await predict(learner, '60', '100');
  await expect(page.locator('.guide-body')).toContainText('Back to question 1, which you have yet to explain');
});

test.describe('on an iPhone', () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 660 } });

  test('fields are too large to cause a zoom, and the first save warns of expiry', async ({ learner, page }) => {
    await page.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' }));
    for (const [tab, field, status] of [
      ['evaluate', '.question input', '.sheet-kept'],
      ['discuss', '.vote textarea', '.vote-status'],
    ]) {
      await page.goto(`designs/${RETRIES}/${tab}.html`);
      if (tab === 'discuss') await learner.press('Continue anyway');
      await page.locator(field).first().fill('5');
      await expect(page.locator(':focus')).toHaveCSS('font-size', '16px');
      await expect(page.locator(status)).toContainText('seven days');
    }
  });
});

test('paper has all the questions, their numbers and no unseen result', async ({ learner, page }) => {
  await page.goto(evaluate());
  await predict(learner, '1000', '2000');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.question:visible')).toHaveCount(6);
  await expect(page.locator('.question-notes:visible')).toHaveCount(6);
  await expect(page.locator('.question-notes').first()).toContainText(/400\srequests/);
  await expect(page.locator('.guide-outcome')).toBeHidden();
});

test('a finished worksheet switches between its views in both directions', async ({ learner, page }) => {
  await page.goto(evaluate());
  await openFile(learner, dataOf(RETRIES).worksheet.replaceAll('= []', '= [1, 2]'));
  await learner.press('Show all the questions');
  await learner.press('Take one question at a time');
  await expect(page.locator('.guide-outcome')).toBeVisible();
});

test('after a switch to the class view, only “Show my results” leads to the results', async ({ learner, page }) => {
  await page.goto(evaluate());
  await learner.press('Show all the questions');
  await openFile(learner, dataOf(RETRIES).worksheet.replaceAll('= []', '= [1, 2]'));
  await expect(page.locator('.show-results')).toBeVisible();
  await expect(page.locator('.view-toggle')).toBeHidden();
});
