// @ts-check
// node verdict-times.mjs [NN/STEP …]: times Run to verdict in Chromium beside save to verdict with
// `cargo learn check`, on each reference solution. Native runs use a copy of the workspace in target/verdict-times.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withBook } from './benchmark.mjs';
import { ROOT } from './book.mjs';
import { Learner } from './learner.mjs';

/** @typedef {{id: string, design: string, file: string, source: string}} Step */

const ROUNDS = 3;
const scratch = join(ROOT, 'target/verdict-times');
const selected = process.argv.slice(2);
const trackedFiles = execFileSync('git', ['ls-files', '-z'], { cwd: ROOT, encoding: 'utf8' }).split('\0').slice(0, -1);

/** @param {number[]} values */
function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
}

/** @returns {Step[]} */
function findSteps() {
  const all = trackedFiles.flatMap(path => {
    const [, design, file, kind] = /^solutions\/([^/]+)\/(src\/step\d_(\w+)\.rs)$/.exec(path) ?? [];
    if (!design) return [];
    return { id: `${design.slice(0, 2)}/${kind}`, design, file, source: readFileSync(join(ROOT, path), 'utf8') };
  });
  const unknown = selected.find(id => !all.some(step => step.id === id));
  if (unknown) throw new Error(`${unknown} is not a coding step; name one such as 02/operate`);
  return all.filter(step => selected.length === 0 || selected.includes(step.id));
}

/** Saves a changed answer, and returns the seconds until it has passed. @param {Step} step */
function timeNative({ id, design, file, source }) {
  writeFileSync(join(scratch, 'exercises', design, file), `${source}// Saved at ${Date.now()}.\n`);
  const env = { ...process.env, CARGO_TARGET_DIR: join(scratch, 'target'), DSR_LEARN_DIR: '' };
  const start = performance.now();
  execFileSync('cargo', ['learn', 'check', id], { cwd: scratch, env, stdio: 'pipe', encoding: 'utf8' });
  return (performance.now() - start) / 1000;
}

/** Presses Run, and returns the seconds until the pass is shown. @param {Learner} learner */
function timeBrowser(learner) {
  return learner.step.evaluate(async host => {
    const start = performance.now();
    /** @type {HTMLElement} */ (host.querySelector('.workspace-toolbar button')).click();
    const state = () => host.getAttribute('data-state');
    while (state() === 'running') await new Promise(resolve => setTimeout(resolve, 5));
    if (state() !== 'passes') throw new Error(`the solution ended in the state ${state()}`);
    return (performance.now() - start) / 1000;
  });
}

/** @param {string} label @param {number[]} values */
function printRow(label, values) {
  console.log(label.padEnd(14) + values.map(value => value.toFixed(2).padStart(12)).join(''));
}

const steps = findSteps();
for (const path of trackedFiles) cpSync(join(ROOT, path), join(scratch, path), { preserveTimestamps: true });

const COLUMNS = ['native', 'Chromium', 'ratio', 'first Run', 'ratio'];
console.log(`Seconds, as the median of ${ROUNDS}. The first Run on a page also waits for the module to load.`);
console.log(''.padEnd(14) + COLUMNS.map(name => name.padStart(12)).join(''));
/** @type {number[][]} */
const rows = [];
await withBook(async context => {
  for (const step of steps) {
    // The first check also compiles the design.
    timeNative(step);
    const native = median(Array.from({ length: ROUNDS }, () => timeNative(step)));
    const learner = new Learner(await context.newPage());
    await learner.open({ design: step.design, kind: step.id.split('/')[1] });
    await learner.enter(step.source);
    const runs = [];
    while (runs.length < ROUNDS) runs.push(await timeBrowser(learner));
    await learner.page.close();
    const row = [native, median(runs), median(runs) / native, runs[0], runs[0] / native];
    printRow(step.id, row);
    rows.push(row);
  }
});
const columns = COLUMNS.map((_, index) => rows.map(row => row[index]));
printRow('median', columns.map(median));
printRow(
  'worst',
  columns.map(values => Math.max(...values)),
);
