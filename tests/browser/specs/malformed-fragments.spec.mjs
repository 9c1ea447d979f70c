// @ts-check
// A URL's fragment can be anything, and several scripts parse it.
import { FIRST } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';

const PATHS = ['index.html', 'your-data.html', FIRST.page('evaluate'), FIRST.page('debrief')];
const FRAGMENTS = [
  '%E0%A4%A',
  'lab=99&seed=x',
  'lab=&&==',
  '%00'.repeat(50),
  '<img src=x onerror=alert(1)>',
  '__proto__',
];

test('pages load with a malformed fragment, which never becomes markup', async ({ page }) => {
  // The path changes each time, because a change of fragment alone wouldn't load the page again.
  for (const url of FRAGMENTS.flatMap(fragment => PATHS.map(path => `${path}#${fragment}`))) {
    await page.goto(url);
    await expect(page.locator('#content h1'), url).toBeVisible();
    await expect(page.locator('main img'), url).toHaveCount(0);
  }
});
