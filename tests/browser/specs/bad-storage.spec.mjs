// @ts-check
// Pages keep working, and lose nothing, when localStorage is blocked, full or corrupted.
import { EVERYTHING, PAGES, htmlOf } from '../book.mjs';
import { fullLab } from '../lab.mjs';
import { AT_ROOT, FAILING_STORAGE, storeOnce, storedText } from '../local-storage.mjs';
import { readToEnd } from '../progress.mjs';
import { DESIGNS, FIRST } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { fileOf } from '../uploads.mjs';
import { commit, fill } from '../widgets.mjs';
import { Worksheet } from '../worksheet.mjs';

const KEYS = [
  'read',
  'solved',
  'theme',
  'contents',
  ...DESIGNS.flatMap(({ number }) => [`worksheet.${number}`, `show.lab.${number}`, `show.debrief.${number}`]),
].map(name => `dsr.${name}`);

const BAD_VALUES = {
  'invalid JSON': '{',
  'fields of the wrong type':
    '{"schema":1,"pages":7,"steps":{"a":1},"last":7,"answers":[7],"verdict":7,"design":[],"committed":{}}',
  'markup and __proto__':
    '{"schema":1,"pages":["<img src=x onerror=alert(1)>"],"steps":["02/<b>"],"last":{"page":"javascript:alert(1)","title":"<b>"},"__proto__":{"polluted":1}}',
};
const NIGHTLY_BAD_VALUES = {
  null: 'null',
  'a number': '7',
  'an array': '[]',
  'another schema': '{"schema":9,"pages":["x"],"steps":["x"]}',
  'items of the wrong type':
    '{"schema":1,"pages":[7,null,{},["x"]],"steps":[null,7,[]],"last":{"page":["x"],"title":{}}}',
  // Together, the keys nearly fill the browser's quota.
  'a huge list': JSON.stringify({
    schema: 1,
    pages: Array.from({ length: Math.floor(400_000 / KEYS.length) }, (_, index) => `x${index}`),
    steps: [],
    last: { page: 'y'.repeat(9000) },
  }),
};

/** One page of each kind that reads storage. */
const MAIN_PAGES = [
  'index.html',
  'your-data.html',
  'ledger.html',
  ...['evaluate', 'exercise', 'debrief'].map(FIRST.page),
];
const PAGES_PER_TEST = 25;

/** For each widget's markup, something that it has only once its script has run. */
const WIDGETS = {
  '<design-worksheet': 'design-worksheet .sheet-actions',
  '<design-lab': 'design-lab :is(.lab-locked, .lab-board)',
  '<div class="kept ': '.kept > .kept-actions button:nth-of-type(4)',
};

/**
 * The tabs stay open, so that an error in a script that loads late also fails the test.
 * @param {import('../test.mjs').Fixtures['openTab']} openTab
 * @param {string[]} paths
 * @param {string | (() => void)} script
 */
async function expectPagesToWork(openTab, paths, script) {
  for (const path of paths) {
    const tab = await openTab(path, { script });
    const html = htmlOf(path);
    const expected = Object.entries(WIDGETS).flatMap(([markup, part]) => (html.includes(markup) ? [part] : []));
    const state = await tab.evaluate(async parts => {
      await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      return {
        currentLinks: document.querySelectorAll('#contents a[aria-current]').length,
        headings: document.querySelectorAll('#content h1').length,
        widgets: parts.filter(part => document.querySelector(part)),
        injectedImages: document.querySelectorAll('main img').length,
        isPolluted: 'polluted' in {},
      };
    }, expected);
    expect
      .soft(state, path)
      .toEqual({ currentLinks: 1, headings: 1, widgets: expected, injectedImages: 0, isPolluted: false });
  }
}

test.use(AT_ROOT);

for (const [cause, script] of Object.entries(FAILING_STORAGE)) {
  test.describe(`when storage is ${cause}`, () => {
    const paths = EVERYTHING ? PAGES : MAIN_PAGES;
    for (let start = 0; start < paths.length; start += PAGES_PER_TEST) {
      const batch = paths.slice(start, start + PAGES_PER_TEST);
      test(`pages work, from ${batch[0]} to ${batch.at(-1)}`, ({ openTab }) =>
        expectPagesToWork(openTab, batch, script));
    }

    test('a worksheet says so, and can still be committed', async ({ page }) => {
      const worksheet = new Worksheet(page);
      await page.addInitScript(script);
      await worksheet.open();
      await fill(page);
      await expect(worksheet.status).toContainText(`storage is ${cause}`);
      await commit(page);
      await expect(worksheet.resultsButton).toBeVisible();
      await fullLab(page);
    });
  });
}

test('a system description can be opened when storage is full', async ({ page }) => {
  await page.goto('own-system.html');
  await page.locator('.own-picture svg').first().waitFor({ state: 'attached' });
  await page.evaluate(FAILING_STORAGE.full);
  await page
    .locator('own-system input[type=file]')
    .first()
    .setInputFiles(fileOf('my-system.toml.txt', 'name = "Imported"\n'));
  await expect(page.locator('.own-top select').first()).toContainText('Imported');
  await expect(page.locator('.own-status').first()).toContainText('storage is full');
});

for (const [name, value] of Object.entries({ ...BAD_VALUES, ...NIGHTLY_BAD_VALUES })) {
  const tag = name in NIGHTLY_BAD_VALUES ? '@nightly' : [];
  test(`pages work when every key holds ${name}`, { tag }, ({ openTab }) =>
    expectPagesToWork(openTab, MAIN_PAGES, storeOnce(Object.fromEntries(KEYS.map(key => [key, value])))),
  );
}

for (const [key, value] of [
  ['dsr.read', NIGHTLY_BAD_VALUES['another schema']],
  ['dsr.solved', BAD_VALUES['invalid JSON']],
]) {
  test(`an unreadable ${key} is set aside, and “Your data” says so`, async ({ page }) => {
    await page.addInitScript(storeOnce({ [key]: value }));
    await page.goto('your-data.html');
    await readToEnd(page);
    expect(await storedText(page, `${key}.unread`)).toBe(value);
    await expect(page.locator('.kept-now')).toContainText('set aside');
  });
}

test('an unreadable record that is too large to copy is moved aside', async ({ page }) => {
  const length = 4_500_000;
  await page.addInitScript(
    size => localStorage.length || localStorage.setItem('dsr.read', '{'.padEnd(size, 'x')),
    length,
  );
  await page.goto('index.html');
  const saved = (await storedText(page, 'dsr.read.unread')) ?? '';
  // A failed comparison of the whole text would print megabytes.
  expect({ length: saved.length, withoutPadding: saved.replaceAll('x', '') }).toEqual({ length, withoutPadding: '{' });
});

for (const value of ['{', 'null', '[]', '{"schema":9}', '{"schema":1,"design":"x"}', '{"schema":1,"answers":7}']) {
  test(`a worksheet stored as ${value} is set aside, and a new one can be committed`, async ({ page }) => {
    const worksheet = new Worksheet(page);
    await page.addInitScript(storeOnce({ [FIRST.worksheetKey]: value }));
    await worksheet.open();
    await expect(worksheet.message).toContainText('set aside');
    expect(await storedText(page, `${FIRST.worksheetKey}.unread`)).toBe(value);
    await fill(page);
    await commit(page);
    await expect(worksheet.resultsButton).toBeVisible();
  });
}
