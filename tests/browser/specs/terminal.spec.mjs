// @ts-check
// Needs `dsr` and `learn` to be built. EACH=all also compiles the exported answers.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EVERYTHING, PROGRAMS, ROOT } from '../book.mjs';
import { CHOOSE, PHOTOS, stepOf, zipOf } from '../learner.mjs';
import { withModules } from '../modules/index.mjs';
import { expect, test } from '../test.mjs';
import { explainMisses } from '../widgets.mjs';

/** @typedef {import('../learner.mjs').Learner} Learner */
const DRILL = 'exercises/drills/02.toml';

/** @param {Learner} learner */
async function solveAndClaim(learner) {
  const panel = learner.page.locator('.claim-panel');
  await expect(panel).toBeHidden();
  await learner.run(CHOOSE.solution);
  await expect(learner.badge).toHaveText('Solved, claim due');
  await panel.locator('summary').press('Enter');
  await panel.locator('[name=low]').fill('1');
  await panel.locator('[name=high]').fill('90');
  await learner.press('Commit claim…');
  await expect(panel).toContainText('wider than');
  await panel.locator('[name=low]').fill('62,5');
  await learner.enter('fn broken(');
  await expect(panel).toBeHidden();
  await learner.enter(CHOOSE.solution);
  for (const label of ['Commit claim…', 'Commit']) await learner.press(label);
  await expect(panel).toContainText('your interval of 62.5 to 90');
  await expect(learner.output.getByRole('link', { name: 'Next: step 4' })).toBeVisible();
}

test('every kind of answer travels to the terminal and back', async ({ learner, elsewhere }, info) => {
  const cwd = info.outputPath('clone');
  for (const name of ['Cargo.toml', 'Cargo.lock', '.cargo', 'crates', 'data', 'exercises', 'solutions']) {
    cpSync(join(ROOT, name), join(cwd, name), { recursive: true });
  }
  const env = { ...process.env, DSR_LEARN_DIR: '', CARGO_TARGET_DIR: join(cwd, 'target') };
  /** @param {string} program @param {string[]} args */
  const run = (program, ...args) =>
    execFileSync(resolve(PROGRAMS, program), args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  /** @param {{zip: Buffer}} exported */
  function importIntoClone({ zip }) {
    writeFileSync(join(cwd, 'in.zip'), zip);
    expect(run(process.env.DSR_PROGRAM ?? 'dsr', 'import', 'in.zip')).not.toContain('--prefer');
  }

  await learner.page.goto('reality/r1-election.html');
  await learner.page.locator('[name="mean.low"]').fill('300');
  await learner.page.goto('reviews/01.html');
  await learner.page.locator('#at-total').click();
  await learner.page.getByLabel('Your comment').fill('Too low');
  await learner.commitWorksheet(PHOTOS);
  await learner.open(CHOOSE);
  await learner.enter('// first thoughts');
  await withModules(learner.page, ({ Votes }) => Votes.update('01', { first: 'a' }));
  await withModules(learner.page, ({ Goals }) => Goals.reach('01', { memory: 128 }));
  const older = await learner.export();
  await learner.open(stepOf(PHOTOS, 'predict'));
  await learner.press('Show my results', 'link');
  await learner.page.locator('.guide-body').waitFor();
  await explainMisses(learner.page);
  await learner.open(CHOOSE);
  await solveAndClaim(learner);
  const drill = readFileSync(join(ROOT, 'solutions/drills/02.toml'), 'utf8');
  await learner.page.goto('drills/02.html');
  await learner.import(zipOf({ [DRILL]: drill }));
  await expect(learner.page.locator('.drill-debrief')).toHaveAttribute('open');
  await withModules(learner.page, ({ Votes }) => Votes.update('01', { second: 'b' }));
  await learner.page.goto('reviews/01.html');
  await learner.page.getByLabel('Your comment').fill('A day, not a month');
  const newer = await learner.export();
  expect(newer.message).not.toMatch(/01\/choose|Worksheet/);

  [older, newer, older].forEach(importIntoClone);
  expect(readFileSync(join(cwd, CHOOSE.path), 'utf8')).toBe(CHOOSE.solution);
  /** @type {{step: string, state: string, points: number}[]} */
  const rows = JSON.parse(run('learn', 'report', '--format', 'json')).designs[0].steps;
  expect(rows.filter(row => row.points).map(row => `${row.step} ${row.state}`)).toEqual([
    '01/predict solved',
    '01/choose solved',
    '01/choose/claim committed',
  ]);
  expect(run('learn', 'claim', '01/choose').replace(/\s+/g, ' ')).toContain('your interval of 62.5 to 90');

  const edited = `${CHOOSE.solution}// edited in the terminal\n`;
  writeFileSync(join(cwd, CHOOSE.path), edited);
  run('learn', 'export', 'out.zip');
  for (const each of [learner, elsewhere]) {
    await each.open(CHOOSE);
    expect((await each.import(readFileSync(join(cwd, 'out.zip')))).conflicts).toEqual([]);
    expect(await each.source()).toBe(edited);
    await expect(each.badge).toHaveText('No verdict yet (passed earlier)');
  }
  expect(await elsewhere.record()).toEqual(await learner.record());
  expect(await withModules(elsewhere.page, ({ Votes }) => Votes.read('01'))).toMatchObject({ first: 'a', second: 'b' });
  expect(await withModules(elsewhere.page, ({ Goals }) => Goals.read('01')?.settings)).toEqual({ memory: 128 });
  const claims = `exercises/${PHOTOS}/claims.toml`;
  expect((await elsewhere.export()).files).toMatchObject({ [claims]: newer.files[claims], [DRILL]: drill });
  expect(await withModules(elsewhere.page, ({ Records }) => Records.wasSolved('drills/02'))).toBe(true);
  await elsewhere.page.goto('reviews/01.html');
  await expect(elsewhere.page.getByLabel('Your comment')).toHaveValue('A day, not a month');
  await elsewhere.page.goto('reality/r1-election.html');
  await expect(elsewhere.page.locator('[name="mean.low"]')).toHaveValue('300');
  await elsewhere.page.goto('index.html');
  const calibration = elsewhere.page.locator('.calibration');
  await expect(calibration).toContainText('of your 7 intervals');
  if (EVERYTHING) {
    for (const step of ['01/predict', '01/choose']) expect(run('learn', 'check', step)).toContain('✓');
    // The chart's description has the totals and the score, and then names the misses in its own way.
    run('learn', 'calibration', '--svg', 'chart.svg');
    expect(readFileSync(join(cwd, 'chart.svg'), 'utf8')).toContain(
      (await calibration.locator('desc').textContent())?.split('Result below')[0],
    );
  }
  rmSync(cwd, { recursive: true });
});
