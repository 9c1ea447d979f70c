// @ts-check
// An agenda's drill slides name their drill, and the speaker view links to it.
import { BOOK } from '../book.mjs';
import { openEverySlide, slidesUrl } from '../slides.mjs';
import { expect, test } from '../test.mjs';

for (const [agenda, drill] of [
  ['lunch-hour', '01'],
  ['week-3', '01'],
  ['week-7', '03'],
]) {
  test(`${agenda} names drill ${drill} and links to it`, async ({ page }) => {
    await page.goto(`${slidesUrl(BOOK)}?deck=${agenda}&slide=any-drill/start`);
    await expect(page.locator('.slide h2').first()).toHaveText(`Open Drill ${drill}.`);
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(page.locator('.slide-kicker').first()).toHaveText(`Drill ${drill} · on your own`);
    const link = page.getByRole('link', { name: `Open drill ${drill}` });
    const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
    await expect(opened).toHaveURL(new RegExp(`/drills/${drill}.html$`));
    await expect(opened.locator('main h1')).toBeVisible();

    await openEverySlide(page, BOOK, agenda);
    const text = await page.locator('.deck-print').innerText();
    expect(/replay drill 01.s breaker/.test(text)).toBe(agenda === 'lunch-hour');
  });
}

test("a timetable's link to the drill opens the slides that name it", async ({ page }) => {
  await page.goto('instructor/term-key.html');
  await page.locator('.agenda').getByRole('link', { name: 'Drill 03' }).click();
  await expect(page.locator('.slide h2').first()).toHaveText('Open Drill 03.');
});

test('the slides for any drill name none', async ({ page }) => {
  await page.goto(`${slidesUrl(BOOK)}?deck=any-drill`);
  await expect(page.locator('.slide h2').first()).toHaveText('Open the drill.');
  await expect(page.getByRole('link', { name: 'Open drill' })).toHaveCount(0);
});
