// @ts-check
// node runner.mjs BOOK: tests `dsr.exerciseRunner` in Chromium and, if FIREFOX is set, in Firefox. BOOK is a folder.
import puppeteer from 'puppeteer-core';
import { readFileSync } from 'node:fs';
import { INSECURE_HOST, PATIENCE, onDisk, open, verdict, withBrowser } from './browser.mjs';
import { serve } from './serve.mjs';

/** @typedef {import('puppeteer-core').Page} Page */
/** @typedef {import('puppeteer-core').Browser} Browser */

const DESIGN = '11-sharded-check-ins';
const PAGE = `designs/${DESIGN}/exercise.html`;
const { check, done } = verdict('runner');

/** @param {string} path */
const read = path => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** @param {Page} page @param {string} method @param {object} request */
async function call(page, method, request) {
  // Firefox's protocol would drop an object that appears twice in the result.
  /** @param {string} name @param {object} argument */
  const asJson = (name, argument) => window.dsr.exerciseRunner[name](argument).then(JSON.stringify);
  return JSON.parse(await page.evaluate(asJson, method, request));
}

/** An answer whose first formula has this body, on line 3. @param {string} body */
const formula = body => ({
  design: DESIGN,
  step: 'step2_calculate',
  source: `use designs::sharded_check_ins::Percent;
    pub fn days_left(used: f64, growth: f64, memory: f64, move_days: f64) -> f64 {
      ${body}
    }
    pub fn moved_by_modulo(shards: u32) -> Percent { todo!() }
    pub fn pages_freed(moved: Percent, records_on_a_page: u32) -> Percent { todo!() }`,
});

/** @param {Page} page @param {string} place */
async function checkPanic(page, place) {
  const { failure, fault, output } = await call(page, 'judge', formula('println!("before"); panic!("no")'));
  check(failure.verdict.failed_part && fault.line === 3 && output === 'before\n', `${place}: a panic is a verdict`);
}

/** Browsers give their workers stacks of different sizes. @param {Page} page @param {string} place */
async function checkLimits(page, place) {
  for (const body of [
    'loop {}',
    '1.0 + days_left(used, growth, memory, move_days)',
    '[used].iter().map(|x| days_left(*x, growth, memory, move_days)).sum()',
    'let mut all = Vec::new(); loop { all.push(vec![used; 1000]); }',
  ]) {
    const { failure, fault } = await call(page, 'judge', formula(body));
    check(fault?.kind === 'limit', `${place}: ${body} reaches a limit (${failure?.verdict.observed})`);
  }
  for (const depth of [25, 60, 150, 3000]) {
    for (const [before, after] of [['(', ')'], ['{', '}'], ['- ', ''], ['used + ', '']]) {
      const { rejected } = await call(page, 'compile', formula(`${before.repeat(depth)}used${after.repeat(depth)}`));
      check(!rejected || /nested/.test(rejected.message), `${place}: ${depth} × ${before} (${rejected?.message})`);
    }
  }
}

/** @param {Page} page */
async function checkCancel(page) {
  const ending = await page.evaluate(submission => {
    const controller = new AbortController();
    const options = { signal: controller.signal, onProgress: () => setTimeout(() => controller.abort()) };
    return window.dsr.exerciseRunner.judge(submission, options).catch((/** @type {Error} */ error) => error.name);
  }, formula('loop {}'));
  check(ending === 'AbortError', 'a run can be cancelled');
}

/** @param {Page} page */
async function checkFeedback(page) {
  /** @type {{worksheet: string, steps: any[]}} */
  const { worksheet, steps } = await page.evaluate(() => window.dsr.exerciseData.load('11'));
  const { name, scorecard: declared, rivals } = steps.find(step => step.kind === 'choose');
  const solution = { design: DESIGN, step: name, source: read(`solutions/${DESIGN}/src/${name}.rs`) };
  const { reports, measurement } = await call(page, 'measureClaim', solution);
  const reference = rivals.findIndex((/** @type {{role: string}} */ rival) => rival.role === 'reference');
  check(measurement.text === rivals[reference].claim.text, 'a claim has the native value');

  const passed = await call(page, 'scorecard', { reports, declared, rivals });
  check(passed.frontier && /indistinguishable/.test(passed.rivals[reference].description), 'a pass is compared');
  const failed = await call(page, 'scorecard', { reports: [{ ...reports[0], passed: false }], declared, rivals });
  check(!failed.frontier && failed.rivals.length === 0, 'a failure reveals no other answers');

  const { replay } = await call(page, 'replay', { ...solution, test: reports[0].test, seed: 5 });
  check(replay.seed === 5 && replay.shown.figures.length > 0, 'a replay uses the chosen seed');
  const { interval } = await call(page, 'parseInterval', { low: '500ms', high: '2s', unit: 'ms' });
  check(String(interval) === '500,2000', 'an interval may have units');

  const solved = read(`solutions/${DESIGN}/worksheet.toml`);
  for (const [toml, expected] of [[worksheet, 'not-committed'], [solved, 'passes']]) {
    const { state } = await call(page, 'judgeWorksheet', { design: DESIGN, toml });
    check(state === expected, `a worksheet's state is ${expected} (${state})`);
  }
}

const book = process.argv[2];
const server = await serve(book, { prefix: '/course/book/' });
try {
  await withBrowser(async (/** @type {Browser} */ browser) => {
    for (const base of [server.base.replace('127.0.0.1', INSECURE_HOST), onDisk(book)]) {
      const page = await open(browser, base);
      await page.goto(base + PAGE);
      await checkCancel(page);
      await checkPanic(page, base);
      if (base === onDisk(book)) {
        await checkLimits(page, 'Chromium');
        await checkFeedback(page);
      }
      check(page.complaints.length === 0, `${base}: ${page.complaints.join('; ')}`);
    }
  });
} finally {
  server.close();
}

if (process.env.FIREFOX) {
  const settings = { executablePath: process.env.FIREFOX, ...PATIENCE };
  // Puppeteer would otherwise relax the rules for pages that are opened from disk.
  const extraPrefsFirefox = { 'security.fileuri.strict_origin_policy': true };
  const browser = await puppeteer.launch({ browser: 'firefox', extraPrefsFirefox, ...settings });
  try {
    const page = await browser.newPage();
    await page.goto(onDisk(book) + PAGE, { timeout: PATIENCE.timeout });
    await checkPanic(page, 'Firefox');
    await checkLimits(page, 'Firefox');
  } finally {
    await browser.close();
  }
} else {
  console.log('SKIPPED Firefox: install it, or set FIREFOX to its location');
}
done();
