// @ts-check
// Committing a whole worksheet in the class view. evaluate.spec.mjs commits one question at a time.
import { fullLab } from '../lab.mjs';
import { AT_ROOT } from '../local-storage.mjs';
import { FIRST } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';
import { Worksheet } from '../worksheet.mjs';

test.use(AT_ROOT);

test('an invalid interval is explained, and stops the whole commit', async ({ page }) => {
  const worksheet = new Worksheet(page);
  const [id] = await worksheet.open();
  await commit(page);
  await expect(worksheet.message).toContainText('Nothing was committed');

  for (const [low, high, explanation] of [
    ['5', '', 'both a low and a high value'],
    ['-1', '3', 'cannot be negative'],
    ['0', '6', 'from 0 can go up to 5'],
    ['9', '3', 'greater than the high value'],
    ['1', '90', 'could be wrong'],
    ['few', 'many', 'not a number'],
  ]) {
    await test.step(`“${low}” to “${high}”`, async () => {
      await worksheet.fillAndSave(id, [low, high]);
      await commit(page);
      await expect(worksheet.message).toContainText(explanation);
      await expect(worksheet.message).toContainText('Nothing was committed. 1 of');
      await expect(worksheet.field(id, 'low')).toHaveAttribute('aria-invalid', 'true');
      expect((await worksheet.stored()).committed).toBeNull();
      expect(await worksheet.firstCommits()).toEqual({});
    });
  }
  await expect(page.locator('.lab-locked')).toBeVisible();
  await expect(page.locator('.lab-board')).toBeHidden();
});

test('a commit freezes every interval, and unlocks the results, the lab and the debrief', async ({ page }) => {
  const worksheet = new Worksheet(page);
  const ids = await worksheet.open();
  // This switches to the class view. The other view always hides the button.
  await fill(page);
  await expect(worksheet.resultsButton).toHaveJSProperty('hidden', true);
  await commit(page);
  await expect(worksheet.resultsButton).toBeVisible();
  // The exact text, because only Safari should get a warning.
  await expect(worksheet.status).toHaveText('Saved in this browser only.');
  const { schema, committed } = await worksheet.stored();
  expect(schema).toBe(1);
  expect(Date.parse(committed ?? '')).not.toBeNaN();
  const frozen = await worksheet.firstCommits();
  expect(frozen).toEqual(Object.fromEntries(ids.map(id => [id, [expect.any(Number), expect.any(Number)]])));
  await fullLab(page);
  await expect(page.locator('.lab-locked')).toHaveCount(0);

  await test.step('a later answer is saved beside the first commit', async () => {
    await worksheet.fillAndSave(ids[1], ['7', '8']);
    expect(await worksheet.firstCommits()).toEqual(frozen);
    await page.reload();
    await expect(worksheet.field(ids[1], 'low')).toHaveValue('7');
    await expect(worksheet.field(ids[1], 'reason')).toHaveValue(/\nso "on"/);
    await expect(worksheet.commitButton).toHaveJSProperty('hidden', true);
  });

  await test.step('the debrief is open', async () => {
    await page.goto(`${FIRST.page('debrief')}?gate`);
    await expect(page.locator('details.gate')).toHaveAttribute('open');
    await expect(page.locator('.gate-note')).toHaveJSProperty('hidden', true);
    await expect(page.locator('.gate-note')).toBeHidden();
  });
});

test('a commit in Safari warns that the browser will delete it', async ({ page }) => {
  const worksheet = new Worksheet(page);
  await page.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' }));
  await worksheet.open();
  await fill(page);
  await commit(page);
  await expect(worksheet.message).toContainText('Committed on');
  await expect(worksheet.status).toContainText('seven days');
});

test('the confirmation lists every interval, can be cancelled, and works by keyboard', async ({ page }) => {
  const worksheet = new Worksheet(page);
  const [dialog, intervals] = [page.locator('.sheet-sure'), page.locator('.sheet-sure[open] dd')];
  const ids = await worksheet.open();
  await worksheet.fillAndSave(ids[0], ['1 200', '4800']);

  for (const [title, cancel] of Object.entries({
    'Go back': () => dialog.getByRole('button', { name: 'Go back' }).click(),
    Escape: () => page.keyboard.press('Escape'),
  })) {
    await test.step(title, async () => {
      await worksheet.commitButton.press('Enter');
      await expect(intervals).toHaveCount(ids.length);
      await expect(intervals.first()).toContainText('1200 to 4800');
      await cancel();
      await expect(dialog).toHaveCount(0);
      await expect(worksheet.commitButton).toBeFocused();
      expect(await worksheet.firstCommits()).toEqual({});
    });
  }
  for (const key of ['Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(worksheet.element).toContainClass('is-committed');
});
