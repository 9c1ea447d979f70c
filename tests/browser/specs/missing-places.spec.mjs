// @ts-check
// A stored reading place can name a page, heading, path or slide that the book no longer has.
import { BOOK } from '../book.mjs';
import { AT_ROOT, storeOnce } from '../local-storage.mjs';
import { readManifest } from '../slides.mjs';
import { expect, test } from '../test.mjs';

const BRIEF = 'designs/04-retry-storm/index.html';
/** @param {object} fields */
const record = fields => JSON.stringify({ schema: 1, ...fields });

/** @type {Record<string, Record<string, string>>} */
const PLACES = {
  essay: {
    'dsr.essays': record({
      essays: ['99'],
      last: { page: 'designs/99-removed/debrief.html', title: 'Removed', isNext: false, after: '' },
    }),
  },
  path: { 'dsr.path': 'removed method.html' },
};

test.use(AT_ROOT);

for (const [place, entries] of Object.entries(PLACES)) {
  test(`the front page never offers a missing ${place}`, async ({ page }) => {
    await page.addInitScript(storeOnce(entries));
    await page.goto('index.html', { waitUntil: 'networkidle' });
    await expect(page.locator('.ways-in .first-design')).toBeVisible();
    await expect(page.locator('.resume')).toHaveCount(0);

    await page.evaluate(text => dsr.store.set('dsr.solved', text), record({ steps: ['01/predict'] }));
    await page.reload();
    await expect(page.locator('.resume .btn')).toHaveText('Open step 2, calculate');
  });
}

/** What 0.17.0 stored on opening a page. @param {string} page @param {string} title */
const lastOpened = (page, title) => ({ 'dsr.read': record({ pages: [page], last: { page, title } }) });

for (const [gone, title, heading] of [
  ['paths.html', 'Paths', 'How to use this workbook'],
  ['browser.html', 'Working in the browser', 'How to use this workbook'],
  ['cargo-learn.html', 'Working in the terminal', 'How to use this workbook'],
  ['instructor/errata-key.html', 'Errata for debriefs and teaching notes', 'Teach'],
]) {
  test(`a reader who left off at ${gone} continues at “${heading}”`, async ({ page }) => {
    await page.addInitScript(storeOnce(lastOpened(gone, title)));
    await page.goto('index.html');
    await page.locator('.resume .btn').click();
    await expect(page.locator('main h1')).toHaveText(heading);
  });
}

test('a missing page displaces neither a design in progress nor an essay opened after it', async ({ page }) => {
  const essay = { page: BRIEF.replace('index', 'debrief'), title: 'A claim', isNext: false, after: 'paths.html' };
  await page.addInitScript(
    storeOnce({ ...lastOpened('paths.html', 'Paths'), 'dsr.essays': record({ essays: [], last: essay }) }),
  );
  await page.goto('index.html');
  await expect(page.locator('.resume .btn')).toHaveText('A claim');

  await page.evaluate(text => dsr.store.set('dsr.solved', text), record({ steps: ['01/predict'] }));
  await page.evaluate(() => dsr.store.remove('dsr.essays'));
  await page.reload();
  await expect(page.locator('.resume .btn')).toHaveText('Open step 2, calculate');
});

test('a path whose saved stop is missing starts again, or continues from the open page', async ({ page }) => {
  await page.addInitScript(storeOnce({ 'dsr.path': 'hour removed.html#removed' }));
  await page.goto('index.html');
  await expect(page.locator('.resume .btn')).toHaveAttribute('href', `${BRIEF}?short`);
  await page.goto(BRIEF.replace('index', 'discuss'));
  await expect(page.locator('.path-bar')).toContainText('Short version of 04, step 4 of 5');
});

test('a link to a missing heading opens the top of its page', async ({ page }) => {
  for (const path of ['how-to-use.html', BRIEF.replace('index', 'exercise'), BRIEF.replace('index', 'debrief')]) {
    await page.goto(`${path}#removed`);
    await expect(page.locator('main h1:visible'), path).toBeInViewport();
  }
});

test('a deck whose saved slide is missing starts at its first slide', async ({ page }) => {
  const [{ name, slides }] = readManifest(BOOK).shows;
  await page.addInitScript(storeOnce({ [`dsr.slides.${name}`]: record({ slide: 'removed', saved: Date.now() }) }));
  for (const query of ['', '&slide=removed']) {
    await page.goto(`instructor/slides.html?deck=${name}${query}`);
    await expect(page.locator('.slide').first()).toHaveAttribute('data-id', slides[0]);
  }
});
