// A lab states no result until its run has ended.
import { readdirSync } from 'node:fs';
import { BOOK } from '../book.mjs';
import { expectStopped, stopNextRun } from '../lab.mjs';
import { expect, test } from '../test.mjs';

for (const design of readdirSync(`${BOOK}/designs`).filter(name => /^\d\d-/.test(name))) {
  const number = design.slice(0, 2);
  const tag = number === '04' ? [] : '@nightly';
  test(`lab ${design} draws no conclusion from part of a run`, { tag }, async ({ learner, page }) => {
    // The fragment selects the full lab, even if there is a goal.
    await page.goto(`designs/${design}/evaluate.html#lab=${number}`);
    const lab = page.locator('design-lab');
    await lab.evaluate(stopNextRun);
    await lab.evaluate(element => {
      window.unfinished = [];
      element.addEventListener('dsr:picture', () => {
        if (element.dataset.state === 'complete') return;
        const results = '.lab-how, .lab-board > .lab-summary, .side-value, tbody td, .lab-own dd, .lab-figure desc';
        const board = element.querySelector('.lab-board');
        window.unfinished.push(...[...board.querySelectorAll(results)].map(each => each.textContent));
      });
    });
    await learner.press('Show the lab anyway');
    await expectStopped(page, number);
    await expect(page.locator('.lab-how')).toContainText('stopped before it had a result');
    await learner.press('Resume');
    await expect(lab).toHaveAttribute('data-state', 'complete');
    await expect(page.locator('.side-value').first()).toHaveText(/\d/);
    for (const text of new Set(await page.evaluate(() => window.unfinished)))
      expect(text).toMatch(/^(…$|The run (so far|was stopped)|The results appear)/);
  });
}

test('a side with nothing to measure has no headline', async ({ learner, page }) => {
  await page.goto('designs/07-quorum-store/evaluate.html#lab=07&write=3&lost=1');
  await learner.press('Show the lab anyway');
  await expect(page.locator('.side-value')).toHaveText(['–', '0%']);
});
