// @ts-check
// Takes what each earlier release wrote through loading, a backup, an import and an export. See docs/testing.md.
import { strFromU8, unzipSync } from 'fflate';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { parse } from 'smol-toml';
import { AT_ROOT } from '../local-storage.mjs';
import { expect, test } from '../test.mjs';
/** @import { Learner } from '../learner.mjs' */

const FOLDER = new URL('../fixtures/releases/', import.meta.url);
/** The pages that read the samples, and something that each shows once it has. */
const PAGES = {
  'dsr.worksheet.01': ['designs/01-photo-store/evaluate.html?class', '.question.committed'],
  'dsr.draft.01.calculate': [
    'designs/01-photo-store/exercise.html#workspace-calculate',
    '.cm-line:has-text("written in")',
  ],
  'dsr.goal.04': ['designs/04-retry-storm/evaluate.html', '.goal-reached'],
  'dsr.debate.10': ['designs/10-replicated-log/discuss.html', '.vote [aria-pressed=true]'],
  'dsr.review.01': ['reviews/index.html', '[data-review="01"]:has-text("In progress")'],
  'dsr.reality.r8': ['reality/r8-server-said-ok.html', '.reality-title:has-text("You got")'],
  'dsr.race.09.1': ['designs/09-lease-service/debrief.html?play#race-1', '#race-1 button:has-text("See my win")'],
  'dsr.race.07.1': ['designs/07-quorum-store/debrief.html?play#race-1', '#race-1 button:has-text("See my win")'],
  'dsr.show.short.09': ['index.html', '.resume:has-text("Short version of 09, step 3")'],
  'dsr.show.short.06': ['designs/06-backlogged-pipeline/debrief.html?gate', '.gate[data-essay][open]'],
  'dsr.review.07': ['reviews/07.html', '.review-steps:has-text("comment in 0.18.0")'],
  'dsr.version.06.operate.0000000000000000': [
    'designs/06-backlogged-pipeline/exercise.html#workspace-operate',
    '.workspace.current button:has-text("Other versions (1)")',
  ],
  'dsr.system.myphxpep': ['own-system.html', '.own-picture:has-text("order (33%)")'],
};
const PLACE = '.learn/place.json';

/** @param {string} text */
function valueOf(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** What must survive, without the fields that record a visit or a write. @param {Record<string, string>} entries */
function lasting(entries) {
  const values = parsed(entries);
  for (const [key, value] of Object.entries(values)) {
    if (key.startsWith('dsr.history.')) {
      // The histories of drafts decide conflicts, and can grow. The others describe zip files.
      const decidesConflicts = key.replace('history', 'draft') in entries;
      if (decidesConflicts) value.revisions = expect.arrayContaining(value.revisions);
      else delete values[key];
    }
    if (typeof value === 'object') for (const field of ['last', 'parent', 'isStarter', 'judged']) delete value[field];
  }
  // A backup omits the record of the last backup.
  delete values['dsr.backup'];
  // A visit can add a page to those read, and move the reader along their path.
  values['dsr.read'].pages = expect.arrayContaining(values['dsr.read'].pages);
  if (values['dsr.path']) values['dsr.path'] = expect.stringMatching(`^${values['dsr.path'].split(' ')[0]} `);
  return values;
}

/** @param {Record<string, string>} entries */
const parsed = entries => Object.fromEntries(Object.entries(entries).map(([key, text]) => [key, valueOf(text)]));

/** The learner's files in a zip. @param {Buffer} zip */
function answersIn(zip) {
  const files = Object.entries(unzipSync(zip)).filter(([path]) => !/(README|history)\.txt$/.test(path));
  return Object.fromEntries(
    files.map(([path, bytes]) => {
      const text = strFromU8(bytes);
      // Each export numbers the kept versions afresh, so their text identifies them.
      const name = path.replace(/(?<=\/kept\/\w+\.)\d+/, () => text);
      if (path === PLACE) return [name, parsed(JSON.parse(text).records)];
      return [name, path.endsWith('.toml') ? parse(text) : text];
    }),
  );
}

/** @param {Learner} learner @param {Buffer} backup @param {Record<string, string>} expected */
async function expectRestores(learner, backup, expected) {
  const { page } = learner;
  const { message } = await learner.importOnYourData(backup);
  expect(message).toContain('Imported: ');
  expect(message).not.toMatch(/Skipped|newer release|no place|dsr\./);
  const [restored, kept] = [parsed(await page.evaluate(() => ({ ...localStorage }))), lasting(expected)];
  // An import lists the solved steps in the book's order.
  for (const values of [restored, kept]) values['dsr.solved']?.steps.sort();
  expect(restored).toMatchObject(kept);
}

test.use(AT_ROOT);

for (const release of readdirSync(FOLDER)) {
  /** @param {string} name */
  const sample = name => new URL(`${release}/${name}`, FOLDER);
  const zip = existsSync(sample('answers.zip')) && readFileSync(sample('answers.zip'));
  /** @type {Record<string, string>} */
  const storage = JSON.parse(readFileSync(sample('storage.json'), 'utf8'));
  // These have the oldest backup, the oldest zip file, and the most kinds in each form of backup.
  const tag = ['0.1.0', '0.9.0', '0.16.0', '0.18.0'].includes(release) ? [] : ['@nightly'];

  test(
    `the storage of ${release} opens, and is backed up and exported whole`,
    { tag },
    async ({ learner, elsewhere, page }) => {
      // This page has no scripts.
      await page.goto('toc.html');
      await page.evaluate(entries => void Object.assign(localStorage, entries), storage);
      for (const [, [path, selector]] of Object.entries(PAGES).filter(([key]) => key in storage)) {
        await page.goto(path);
        await expect(page.locator(selector).first()).toBeVisible();
      }
      await page.goto('your-data.html');
      const backup = await learner.download('Export all data');
      await expectRestores(elsewhere, backup, storage);
      const exported = answersIn(await learner.download('Export answers'));
      expect(exported).toHaveProperty(['exercises/01-photo-store/worksheet.toml']);
      if (!zip) return;
      const released = answersIn(zip);
      // The visits have changed the reader's place.
      delete released[PLACE];
      expect(exported).toMatchObject(released);
    },
  );

  test(`a backup from ${release} is imported whole`, { tag }, async ({ learner }) => {
    const isZip = existsSync(sample('my-data.zip'));
    const backup = readFileSync(sample(isZip ? 'my-data.zip' : 'backup.json'));
    await expectRestores(learner, backup, isZip ? storage : JSON.parse(String(backup)).kept);
    if (!zip) return;
    // The same browser made both, so the zip has nothing to add or to dispute.
    const { conflicts, message } = await learner.importOnYourData(zip);
    expect(conflicts).toEqual([]);
    expect(message).not.toMatch(/Kept|Replaced|Combined|Imported: (?!your settings)/);
  });

  if (!zip) continue;
  test(`an export from ${release} is imported, and exported again whole`, { tag }, async ({ learner }) => {
    const { message } = await learner.importOnYourData(zip);
    expect(message).toContain('Imported: ');
    expect(message).not.toMatch(/Skipped|no place/);
    expect(answersIn(await learner.download('Export answers'))).toMatchObject(answersIn(zip));
  });
}
