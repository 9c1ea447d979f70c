// @ts-check
// Saving and opening worksheet.toml on the Predict page.
import { readFileSync } from 'node:fs';
import { AT_ROOT } from '../local-storage.mjs';
import { FIRST } from '../sample-designs.mjs';
import { expect, test } from '../test.mjs';
import { withByteOrderMarks } from '../uploads.mjs';
import { commit, fill } from '../widgets.mjs';
import { Worksheet } from '../worksheet.mjs';

/** @param {import('@playwright/test').Page} page */
async function saveToml(page) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as worksheet.toml' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('worksheet.toml');
  return readFileSync(await download.path(), 'utf8');
}

test.use(AT_ROOT);

test('a committed worksheet opens in another browser, where no file can change its commit', async ({
  page,
  elsewhere,
}) => {
  const original = new Worksheet(page);
  const [first, second] = await original.open();
  await fill(page);
  await commit(page);
  await original.fillAndSave(second, ['7', '8']);
  const frozen = await original.firstCommits();
  const toml = await saveToml(page);
  const start = `design = "${FIRST.folder}"\nschema = 1\n\n[answers.${first}]\nanswer = [`;
  expect(toml.slice(0, start.length)).toBe(start);
  expect(toml).toContain('[verdict]\nstrongest = ""');
  await page.close();

  const worksheet = new Worksheet(elsewhere.page);
  await worksheet.open('?class');
  await worksheet.fillAndSave(first, ['3', '4']);
  await worksheet.openFile('saved.toml', toml);
  await expect(worksheet.message).toContainText('Opened saved.toml');
  expect(await worksheet.stored()).toMatchObject({
    committed: expect.any(String),
    answers: { [second]: { low: '7', reason: expect.stringContaining('\nso "on"') } },
  });
  expect(await worksheet.firstCommits()).toEqual(frozen);

  await test.step('a file that was edited by hand', async () => {
    const edited = toml
      .replaceAll(/first = \[.*\]/g, 'first = [1, 2] # mine')
      .replaceAll('\n', '\r\n')
      .replace(/reason = ".*"/, "reason = '''\nmore than\none line'''")
      .replace(/answer = \[.*\]/, 'answer = [\n 1_000, # low\n 2.5e3,\n]');
    await worksheet.openFile('edited.toml', edited);
    await expect(worksheet.message).toContainText('Your first commit on this page is unchanged');
    expect(await worksheet.firstCommits()).toEqual(frozen);
    expect((await worksheet.stored()).answers[first]).toMatchObject({
      low: '1_000',
      high: '2.5e3',
      reason: expect.stringMatching(/^more than\r?\none line$/),
    });
  });
});

test('a bad file is explained, and no file loses the answers on the page', async ({ page }) => {
  const worksheet = new Worksheet(page);
  const [id] = await worksheet.open();
  await fill(page);
  const uncommitted = await saveToml(page);
  // A rejected file must not leave its first commits behind either.
  const toml = uncommitted.replaceAll('first = []', 'first = [20, 45]');
  expect(toml).not.toBe(uncommitted);
  await worksheet.fillAndSave(id, ['3', '4']);
  const { answers } = await worksheet.stored();

  /** @param {string} text */
  const withReason = text => toml.replace(/reason = ".*"/, `reason = "${text}"`);
  /** @type {[name: string, content: string | Buffer, cause?: string][]} */
  const files = [
    ['empty.toml', ''],
    ['other-design.toml', toml.replace(/^design = .*/, 'design = "99-elsewhere"')],
    ['newer.toml', toml.replace('schema = 1', 'schema = 2')],
    ['truncated.toml', toml.slice(0, toml.indexOf('answer = [') + 'answer = [1'.length)],
    ['twice.toml', toml + toml],
    ['three-bounds.toml', toml.replace(/answer = \[.*\]/, 'answer = [1, 2, 3]')],
    ['latin-1.toml', Buffer.from(withReason('größer'), 'latin1'), 'latin-1.toml: it is not valid UTF-8'],
    ['corrupted.toml', withReason('gr\ufffder'), 'marks a corrupted character'],
    ['semicolon.toml', toml.replace(/answer = \[.*\]/, '$&;'), 'line 5: unexpected “;” after the value'],
    ['unknown-key.toml', toml.replace('reason =', 'because ='), 'because (valid keys: answer, reason'],
    ['negative.toml', toml.replace(/first = \[.*\]/, 'first = [-1, 2]')],
    ['surrogate.toml', withReason('\\uD800')],
    ['binary.toml', Buffer.from([0, 255, 254, 1, 2, 3])],
    ['huge.toml', '#'.repeat(1_100_000), 'the limit for a worksheet is 1 MB'],
    ['deep.toml', '['.repeat(50_000)],
    ['prototype.toml', `${toml}\n[__proto__]\npolluted = "yes"\n[answers.__proto__]\nanswer = 7\n[`],
  ];
  for (const [name, content, cause] of files) {
    await worksheet.openFile(name, content);
    await expect(worksheet.message).toContainText(/Could not open.*Nothing was changed/);
    if (cause) await expect(worksheet.message).toContainText(cause);
    expect((await worksheet.stored()).answers, name).toEqual(answers);
  }
  expect(await page.evaluate(() => 'polluted' in {})).toBe(false);

  await test.step('opening a valid file can be undone', async () => {
    await worksheet.openFile('valid.toml', uncommitted);
    expect((await worksheet.stored()).answers[id].high).toBe('4800');
    // The button lasts only until a reload.
    const keys = await page.evaluate(() => dsr.store.keys());
    expect(keys.filter(key => /^dsr\.version\.\d\d\.predict\./.test(key))).toHaveLength(1);
    await worksheet.message.getByRole('button', { name: 'Restore previous answers' }).click();
    expect((await worksheet.stored()).answers).toEqual(answers);
  });
});

test('a file opens with any byte order mark or line ending, and its “1.000” is not guessed at', async ({ page }) => {
  const worksheet = new Worksheet(page);
  await worksheet.open();
  // A percentage can't be 1,000, so it wouldn't be ambiguous.
  const [id, other] = await worksheet.questionIds('[data-scale=ratio]');
  const reading = page.locator(`[data-question="${id}"] .q-read`);
  await fill(page);
  const toml = (await saveToml(page)).replace(
    new RegExp(`(\\[answers\\.${id}\\]\n)answer = .*\nreason = .*`),
    '$1answer =\u00a0[1.000,\u20032.000]\nreason = "größer\u00a0als"',
  );

  const files = { ...withByteOrderMarks(toml), crlf: toml.replaceAll('\n', '\r\n'), cr: toml.replaceAll('\n', '\r') };
  for (const [name, content] of Object.entries(files)) {
    await test.step(name, async () => {
      await fill(page);
      await worksheet.openFile(`${name}.toml`, content);
      await expect(worksheet.message).toContainText('Opened');
      expect((await worksheet.stored()).answers[id]).toMatchObject({ low: '1.000', reason: 'größer\u00a0als' });
      await expect(reading).toContainText('1000 or 1');
      await expect(reading).toBeVisible();
    });
  }
  await commit(page);
  await expect(worksheet.message).toContainText('Nothing was committed. 1 of');
  expect(await worksheet.firstCommits()).toEqual({});

  await test.step('a decimal comma is not ambiguous', async () => {
    await fill(page, { [id]: ['1,5', '2,25'], [other]: ['20 %', '7 slots'] });
    await expect(reading).toHaveText(/^Read as .*1\.5\sto\s2\.25/);
    await expect(reading).toBeVisible();
  });
});
