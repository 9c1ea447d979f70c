// @ts-check
// One worksheet in two tabs, or in a tab that has fallen behind.
import { AT_ROOT, FAILING_STORAGE } from '../local-storage.mjs';
import { FIRST } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';
import { Worksheet } from '../worksheet.mjs';

test.use(AT_ROOT);

test('two tabs keep each other’s edits and share one first commit', async ({ page, context }) => {
  const [a, b] = [new Worksheet(page), new Worksheet(await context.newPage())];
  const [id] = await a.open('?class');
  await b.open();

  await test.step('a field that only has the focus does not overwrite the other tab’s text', async () => {
    await b.field(id, 'reason').focus();
    await a.field(id, 'reason').pressSequentially('three sentences');
    await expect(b.field(id, 'reason')).toHaveValue('three sentences');
    await b.page.locator('[name="verdict.decision"]').pressSequentially('a point');
    await expect
      .poll(() => b.stored())
      .toMatchObject({ answers: { [id]: { reason: 'three sentences' } }, verdict: { decision: 'a point' } });
  });

  await fill(a.page);
  await commit(a.page);
  await expect(b.field(id, 'low')).toHaveValue('1 200');
  await expect(b.commitButton).toHaveJSProperty('hidden', true);
  const frozen = await a.firstCommits();
  expect(frozen[id]).toEqual([1200, 4800]);

  await b.fillAndSave(id, ['2', '3']);
  await expect(a.field(id, 'low')).toHaveValue('2');
  expect(await b.firstCommits()).toEqual(frozen);
});

test('a tab catches up after Back, and keeps the text that it could not save', async ({ page, context }) => {
  const worksheet = new Worksheet(page);
  const [first, second, third] = await worksheet.open('?class');
  await worksheet.field(first, 'low').fill('1 200');
  await expect(worksheet.status).toContainText('Saved');

  await test.step('a change that it missed in the back/forward cache', async () => {
    // A page gets no storage event for its own write, which stands in for the missed one.
    await page.evaluate(key => {
      dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }));
      localStorage[key] = localStorage[key].replace('1 200', '77');
      dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));
    }, FIRST.worksheetKey);
    await expect(worksheet.field(first, 'low')).toHaveValue('77');
  });

  await test.step('a change from another tab, after its own save has failed', async () => {
    await page.evaluate(FAILING_STORAGE.full);
    await worksheet.field(second, 'reason').fill('unsaved');
    await expect(worksheet.status).toContainText('storage is full');
    const other = new Worksheet(await context.newPage());
    await other.open('?class');
    await other.field(third, 'low').fill('4');
    await expect(worksheet.field(third, 'low')).toHaveValue('4');
    await expect(worksheet.field(second, 'reason')).toHaveValue('unsaved');
  });
});
