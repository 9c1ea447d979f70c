// @ts-check
// A reader who answered a question keeps it after it is replaced, and a new reader sees only its replacement.
// former-questions.spec.mjs scores the files of an earlier release.
import { EVERYTHING, htmlOf } from '../book.mjs';
import { AT_ROOT, setStored, storedText } from '../local-storage.mjs';
import { DESIGNS } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { commit, explainMisses } from '../widgets.mjs';
import { Worksheet } from '../worksheet.mjs';

/** The first replaced question of each design that has one. */
const REPLACED = DESIGNS.flatMap(design => {
  const [, json] = htmlOf(design.page('evaluate')).split(/class="worksheet-data"[^>]*>(.*?)<\/script>/s);
  /** @type {{id: string, became?: string}[]} */
  const questions = JSON.parse(json).questions;
  return questions.flatMap(({ id, became }) => (became ? [{ design, former: id, current: became }] : [])).slice(0, 1);
});

/** Unfolds a debrief, and returns its visible notes on former questions. @param {import('@playwright/test').Page} page */
async function visibleNotes(page) {
  await expect(page.locator('.former-question').first()).toBeAttached();
  await page.locator('.gate, .more').evaluateAll(all => all.forEach(details => details.setAttribute('open', '')));
  return page.locator('.former-question').filter({ visible: true });
}

test.use(AT_ROOT);

for (const { design, former, current } of EVERYTHING ? REPLACED : REPLACED.slice(0, 1)) {
  test(`${design.folder}: only a reader who answered ${former} is still asked it`, async ({ page }) => {
    const worksheet = new Worksheet(page, design);
    const currentIds = await worksheet.open();
    expect(currentIds).toContain(current);
    expect(currentIds).not.toContain(former);
    const formerIds = currentIds.map(id => (id === current ? former : id));

    /** What an earlier release would have stored for the same answers. */
    const asEarlierRelease = async () =>
      ((await storedText(page, design.worksheetKey)) ?? '').replace(`"${current}":`, `"${former}":`);
    await worksheet.fillAndSave(current, ['20', '45']);
    const uncommitted = await asEarlierRelease();
    await commit(page);
    await expect(worksheet.element).toContainClass('is-committed');
    const committed = await asEarlierRelease();
    const { [current]: interval, ...otherIntervals } = await worksheet.firstCommits();

    await test.step('a file cannot replace a committed question', async () => {
      const toml = `design = "${design.folder}"\nschema = 1\n[answers.${former}]\nanswer = [11, 12]\n`;
      await worksheet.openFile('earlier.toml', toml);
      await expect(worksheet.message).toContainText(`not on this worksheet: ${former}`);
      expect(await worksheet.questionIds()).toEqual(currentIds);
    });

    for (const [state, stored] of Object.entries({ uncommitted, committed })) {
      await test.step(`an earlier release’s ${state} worksheet`, async () => {
        // The worksheet saves as it is left, so storage is set from a page without scripts.
        await page.goto('toc.html');
        await setStored(page, design.worksheetKey, stored);
        expect(await worksheet.open()).toEqual(formerIds);
        await expect(worksheet.field(former, 'reason')).toHaveValue(/^Because of/);
        await worksheet.fillAndSave(former, ['13', '14']);
        await expect(worksheet.resultsButton).toBeVisible({ visible: state === 'committed' });
      });
    }
    await worksheet.resultsButton.click();
    await explainMisses(page);
    expect(await worksheet.firstCommits()).toEqual({ ...otherIntervals, [former]: interval });

    await test.step('the debrief marks the former question, outside the table of answers', async () => {
      await page.goto(design.page('debrief'));
      const notes = await visibleNotes(page);
      await expect(notes.locator('.own')).toContainText([/Your interval.*side/]);
      await expect(notes.and(page.locator(`:not([data-question=${former}])`))).toHaveCount(0);
      await expect(page.locator('.answers-sum')).toContainText(`of ${formerIds.length} contained`);
      // Other tables may quote the same result for their own purposes.
      await expect(page.locator('.answers')).toBeAttached();
      await expect(page.locator('.answers td data[data-former]:not(.former-question *)')).toHaveCount(0);
    });

    await test.step('a new reader’s debrief leaves it out', async () => {
      await page.evaluate(() => localStorage.clear());
      await page.reload();
      await expect(await visibleNotes(page)).toHaveCount(0);
    });
  });
}
