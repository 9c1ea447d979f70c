// @ts-check
// node verdict-times.mjs [--starters] [--only page|terminal] [--checkout DIR] [KIND | NN/KIND …]
//
// Times Run to verdict in Chromium, beside save to verdict with `cargo learn check`. It times the reference solutions'
// passes or, with `--starters`, the failures of the choose and operate starters.
//
// To time another release, name its built book in BOOK and its sources with `--checkout`. The terminal uses a copy of
// the checkout, in that checkout's target/verdict-times.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { withBook } from './benchmark.mjs';
import { ROOT } from './book.mjs';
import { Learner } from './learner.mjs';

/** @typedef {{id: string, design: string, kind: string, file: string, source: string}} Step */
/** @typedef {Record<string, number>} Row */

const ROUNDS = 3;
const { values: options, positionals: selected } = parseArgs({
  allowPositionals: true,
  options: { starters: { type: 'boolean' }, only: { type: 'string' }, checkout: { type: 'string', default: ROOT } },
});
if (![undefined, 'page', 'terminal'].includes(options.only)) throw new Error('--only takes `page` or `terminal`');
const checkout = resolve(options.checkout);
const scratch = join(checkout, 'target/verdict-times');
const trackedFiles = execFileSync('git', ['ls-files', '-z'], { cwd: checkout, encoding: 'utf8' })
  .split('\0')
  .slice(0, -1);
const expected = options.starters ? { state: 'fails', mark: '✗' } : { state: 'passes', mark: '✓' };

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
    // The other starters stop at a `todo!`.
    if (options.starters && !['choose', 'operate'].includes(kind)) return [];
    const source = readFileSync(join(checkout, options.starters ? 'exercises' : 'solutions', design, file), 'utf8');
    return { id: `${design.slice(0, 2)}/${kind}`, design, kind, file, source };
  });
  /** @param {Step} step @param {string} name */
  const isNamed = ({ id, kind }, name) => name === id || name === kind;
  const unknown = selected.find(name => !all.some(step => isNamed(step, name)));
  if (unknown) throw new Error(`${unknown} is not a step that can be timed; name one such as 02/operate, or a kind`);
  return all.filter(step => selected.length === 0 || selected.some(name => isNamed(step, name)));
}

/** Saves a changed answer, and returns the seconds until its verdict is printed. @param {Step} step */
async function timeCheck({ id, design, file, source }) {
  writeFileSync(join(scratch, 'exercises', design, file), `${source}// Saved at ${Date.now()}.\n`);
  const env = { ...process.env, CARGO_TARGET_DIR: join(scratch, 'target'), DSR_LEARN_DIR: '' };
  const start = performance.now();
  const check = spawn('cargo', ['learn', 'check', id], { cwd: scratch, env });
  let [output, errors, seconds] = ['', '', 0];
  check.stdout.setEncoding('utf8').on('data', text => {
    output += text;
    if (`\n${output}`.includes(`\n${expected.mark}`)) seconds ||= (performance.now() - start) / 1000;
  });
  check.stderr.setEncoding('utf8').on('data', text => (errors += text));
  await once(check, 'close');
  if (!seconds) throw new Error(`${id} printed no ${expected.mark} line:\n${output}${errors}`);
  return seconds;
}

/** @param {Step} step @returns {Promise<Row>} */
async function timeTerminal(step) {
  // The first check also compiles the design.
  await timeCheck(step);
  const checks = [];
  while (checks.length < ROUNDS) checks.push(await timeCheck(step));
  return { terminal: median(checks) };
}

/** Presses Run, and returns the seconds until the verdict is shown, and until all that follows it is. @param {Learner} learner */
function timeRun(learner) {
  return learner.step.evaluate(async (host, state) => {
    const start = performance.now();
    /** @param {() => unknown} isWaiting */
    async function secondsWhile(isWaiting) {
      while (isWaiting()) await new Promise(wake => setTimeout(wake, 5));
      return (performance.now() - start) / 1000;
    }
    /** @type {HTMLElement} */ (host.querySelector('.workspace-toolbar button')).click();
    const verdict = await secondsWhile(() => !host.querySelector('.workspace-result .workspace-verdict'));
    const everything = await secondsWhile(
      () =>
        host.dataset.state === 'running' ||
        host.querySelector('.workspace-result :is(progress, .example[data-state=waiting])'),
    );
    if (host.dataset.state !== state) throw new Error(`${host.dataset.step} ended as ${host.dataset.state}`);
    return { verdict, everything };
  }, expected.state);
}

/** @param {Step} step @param {import('@playwright/test').BrowserContext} context @returns {Promise<Row>} */
async function timePage(step, context) {
  const learner = new Learner(await context.newPage());
  await learner.open(step);
  await learner.enter(step.source);
  const runs = [];
  while (runs.length < ROUNDS) runs.push(await timeRun(learner));
  await learner.page.close();
  return {
    page: median(runs.map(({ verdict }) => verdict)),
    'first Run': runs[0].verdict,
    everything: median(runs.map(({ everything }) => everything)),
  };
}

/** @param {string} label @param {string[]} cells */
function printRow(label, cells) {
  console.log(label.padEnd(14) + cells.map(cell => cell.padStart(14)).join(''));
}

/** @param {number} value */
const format = value => value.toFixed(2);

const steps = findSteps();
if (options.only !== 'page')
  for (const path of trackedFiles) cpSync(join(checkout, path), join(scratch, path), { preserveTimestamps: true });

console.log(`Seconds, as the median of ${ROUNDS}. The first Run on a page also waits for the module to load.`);
console.log('"Everything" includes the other tests, the diagnosis, the example and the customers, in the page.');
/** @type {Row[]} */
const rows = [];
await withBook(async context => {
  for (const step of steps) {
    /** @type {Row} */
    const row = {
      ...(options.only !== 'page' && (await timeTerminal(step))),
      ...(options.only !== 'terminal' && (await timePage(step, context))),
    };
    if (!options.only) row['page/terminal'] = row.page / row.terminal;
    if (!rows.length) printRow('', Object.keys(row));
    printRow(step.id, Object.values(row).map(format));
    rows.push(row);
  }
});
const columns = Object.keys(rows[0]).map(name => rows.map(row => row[name]));
printRow('median', columns.map(median).map(format));
printRow(
  'worst',
  columns.map(values => format(Math.max(...values))),
);
