// @ts-check
// The room's copy of the book downloads the reader's work, because its address stops working after the class.
import { strFromU8, unzipSync } from 'fflate';
import { readFileSync } from 'node:fs';
import { FULL_CHROMIUM, INSECURE_HOST } from '../browsers.mjs';
import { CALCULATE } from '../learner.mjs';
import { withModules } from '../modules/index.mjs';
import { expect, test } from '../test.mjs';
import { commit, fill } from '../widgets.mjs';

/** @typedef {import('@playwright/test').Page} Page */

// Only the full browser blocks insecure downloads.
test.use({ launchOptions: FULL_CHROMIUM });

/** As in a classroom, this is plain HTTP. @param {import('../room-server.mjs').RoomServer} room */
async function bookOf(room) {
  await room.start();
  return `http://${INSECURE_HOST}:${room.port}/book/`;
}

/** @param {Page} page @param {() => Promise<unknown>} action */
async function downloadAfter(page, action) {
  const [download] = await Promise.all([page.waitForEvent('download'), action()]);
  const zip = readFileSync(await download.path());
  const files = Object.fromEntries(Object.entries(unzipSync(zip)).map(([name, bytes]) => [name, strFromU8(bytes)]));
  return { name: download.suggestedFilename(), zip, files };
}

test('a pass downloads a file that another copy of the book imports', async ({ learner, elsewhere, page, room }) => {
  const book = await bookOf(room);
  const seen = { downloads: 0, dialogs: 0 };
  page.on('download', () => seen.downloads++);
  page.on('dialog', dialog => dialog.accept().then(() => seen.dialogs++));
  await learner.open(CALCULATE, book);
  const { name, zip } = await downloadAfter(page, () => learner.run(CALCULATE.solution));
  expect(name).toBe('my-answers.zip.txt');
  const notice = page.locator('.take-home');
  await expect(notice).toContainText(/newest “my-answers” file.*press “Import a file”/);
  await expect(notice).toBeInViewport();
  await page.setViewportSize({ width: 320, height: 700 });
  await learner.expectAccessible();

  await test.step('the same pass, an edit and leaving the page download nothing, and ask nothing', async () => {
    expect(await learner.run()).toBe('passes');
    await learner.enter(`${CALCULATE.solution}// edited\n`);
    await page.goto(`${book}method.html`);
    await withModules(page, ({ Records }) => Records.write(Records.scratchKeyOf('01/choose'), { text: '// idea' }));
    await downloadAfter(page, () => learner.press('Download your work'));
    expect(seen).toEqual({ downloads: 2, dialogs: 0 });
    await expect(notice).toContainText('The file has no scratch copies');
  });

  await elsewhere.open(CALCULATE);
  await expect(elsewhere.page.locator('.take-home')).toHaveCount(0);
  await elsewhere.import(zip);
  await expect(elsewhere.badge).toHaveText('Solved');
});

test('a worksheet that is committed after the room has stopped is downloaded', async ({
  learner,
  page,
  room,
  problems,
}) => {
  const book = await bookOf(room);
  await page.goto(`${book}designs/${CALCULATE.design}/evaluate.html`, { waitUntil: 'networkidle' });
  await page.waitForFunction(() => dsr.archive && dsr.exercises?.['01']);
  problems.allow(/ERR_CONNECTION_REFUSED/);
  await room.kill();
  await fill(page);
  const { files } = await downloadAfter(page, () => commit(page));
  expect(files[`exercises/${CALCULATE.design}/worksheet.toml`]).toContain('# Committed');
  await page.locator('.foot').scrollIntoViewIfNeeded();
  await expect(page.locator('.take-home')).toBeInViewport();
  await learner.press('OK');
  await expect(page.locator('.take-home')).not.toContainText('Your work up to');
});

test('a drill’s pass and a claim are downloaded too', async ({ page, room }) => {
  await page.goto(`${await bookOf(room)}drills/01.html`);
  await page.locator('.take-home').waitFor();
  const drill = await downloadAfter(page, () =>
    withModules(page, ({ Records }) => Records.recordVerdict('drills/01', { passed: true, source: '# mine' })),
  );
  expect(drill.files['.learn/progress.toml']).toContain('drills/01');
  const claim = { interval: [10, 20], value: 15, text: '15 nodes', unit: 'nodes' };
  const { files } = await downloadAfter(page, () =>
    withModules(page, ({ Records }, result) => Records.commitClaim('18/operate', result), claim),
  );
  expect(files['exercises/18-fleet-repair/claims.toml']).toContain('15 nodes');
});

test('a vote is downloaded too', async ({ page, room }) => {
  await page.goto(`${await bookOf(room)}designs/${CALCULATE.design}/discuss.html`);
  await page.locator('.take-home').waitFor();
  const { files } = await downloadAfter(page, () => page.locator('.vote li button').first().dispatchEvent('click'));
  expect(files[`exercises/${CALCULATE.design}/debate.toml`]).toContain('first = "a"');
});

test('the slides have no notice, even if this browser has work', async ({ learner, page, room }) => {
  const book = await bookOf(room);
  await learner.open(CALCULATE, book);
  await learner.enter('// mine');
  await page.goto(`${book}instructor/slides.html`, { waitUntil: 'networkidle' });
  await expect(page.locator('.take-home')).toHaveCount(0);
});
