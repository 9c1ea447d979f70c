// @ts-check
// The folded sections of a debrief, which show the reader's intervals and verdict beside ours.
import { AT_ROOT, removeStored, setStored } from '../local-storage.mjs';
import { DATE, DESIGNS } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { Worksheet } from '../worksheet.mjs';

const OUTCOMES = {
  inside: 'inside',
  above: 'outside: the result was higher',
  below: 'outside: the result was lower',
};

/** An interval around a result, one below it or one above it, in turn. @param {number} result @param {number} index */
const intervalNear = (result, index) =>
  [
    [result / 2 || 0.1, result * 2 || 1],
    [result / 4 || 0.1, result / 2 || 0.2],
    [result * 2 + 1, result * 4 + 2],
  ][index % 3];

/** @param {number} result @param {number[]} interval @returns {keyof typeof OUTCOMES} */
const sideOf = (result, [low, high]) => (result < low ? 'below' : result > high ? 'above' : 'inside');

test.use(AT_ROOT);

for (const design of DESIGNS) {
  test(`${design.folder}: the debrief marks the intervals while a commit is saved`, async ({ page, openTab }) => {
    const ids = await new Worksheet(page, design).open();
    await expect(page.locator('h2#the-lab')).toBeAttached();
    const debrief = await openTab(design.page('debrief'));
    const verdicts = debrief.locator('.own-verdict');
    await expect(verdicts).toHaveText(Array(5).fill(/^No answer saved/));
    await expect(debrief.locator('.own')).toHaveCount(0);

    const facts = await debrief
      .locator('td data[data-question]')
      .evaluateAll(all => all.map(fact => ({ id: fact.dataset.question, value: fact.getAttribute('value') })));
    const questions = ids.map((id, index) => {
      const result = Number(facts.find(fact => fact.id === id)?.value);
      expect(Number.isFinite(result), `the debrief has a result for ${id}`).toBe(true);
      const first = intervalNear(result, index);
      return { id, first, side: sideOf(result, first) };
    });

    await test.step('a commit in another tab shows at once, with the verdict as plain text', async () => {
      // 90 to 91 is a later answer, which doesn't count.
      const answers = Object.fromEntries(
        questions.map(({ id, first }) => [id, { low: '90', high: '91', reason: '', mechanism: '', first }]),
      );
      const verdict = { weakest: '<b>p99</b> & cost', decision: 'A', reverses_when: 'It grows' };
      await setStored(page, design.worksheetKey, design.worksheet({ committed: DATE, answers, verdict }));
      await expect(debrief.locator('.answers-sum')).toBeAttached();
      await expect(verdicts.nth(1)).toHaveText(verdict.weakest);
    });

    await test.step('each first commit is marked after a reload', async () => {
      await debrief.reload();
      await expect(debrief.locator('.answers')).toBeVisible();
      const rows = debrief.locator('.answers tbody tr:not([hidden])');
      await expect(rows).toHaveCount(ids.length);
      const shown = await rows.evaluateAll(all =>
        all.map(row => ({
          id: row.querySelector('data[data-question]')?.getAttribute('data-question'),
          side: row.querySelector('.side')?.getAttribute('data-side'),
          outcome: row.querySelector('.side')?.textContent,
          interval: row.querySelector('td.own')?.textContent,
        })),
      );
      for (const { id, side } of questions) {
        expect.soft(shown).toContainEqual({
          id,
          side,
          outcome: expect.stringContaining(OUTCOMES[side]),
          interval: expect.stringMatching(/\d/),
        });
      }
      await expect(rows.locator('td.own', { hasText: '90 to 91' })).toHaveCount(0);
      const hits = questions.filter(({ side }) => side === 'inside').length;
      await expect(debrief.locator('.answers-sum')).toContainText(`${hits} of ${ids.length} contained`);
    });

    await test.step('the marks go when the worksheet is deleted', async () => {
      await removeStored(page, design.worksheetKey);
      await expect(debrief.locator('.own, .answers')).toHaveCount(0);
    });
  });
}

test('a folded section opens for a link into it, and all of them open while printing', async ({ page }) => {
  const [open, folded] = [page.locator('details.more[open]'), page.locator('details.more:not([open])')];
  await page.goto('designs/08-coast-to-coast-failover/debrief.html');
  await expect(folded.nth(1)).toBeAttached();
  await expect(open).toHaveCount(0);
  await page.evaluate(() => location.assign('#two-independent-timers'));
  await expect(page.locator('.more #two-independent-timers')).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(folded).toHaveCount(0);
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(open).toHaveCount(1);
});
