// @ts-check
// node drill-times.mjs: times each drill's solution in Chromium, from pressing the button to seeing the verdict.
import { readFileSync, readdirSync } from 'node:fs';
import { parse } from 'smol-toml';
import { withBook } from './benchmark.mjs';
import { BOOK } from './book.mjs';

const ROUNDS = 3;

/** Submits a form, and returns the seconds until it has passed. @param {import('@playwright/test').Page} page @param {string} selector */
function timeVerdict(page, selector) {
  return page.locator(selector).evaluate(async form => {
    const start = performance.now();
    form.querySelector('button')?.click();
    const state = () => form.nextElementSibling?.getAttribute('data-state');
    while (state() === 'running') await new Promise(resolve => setTimeout(resolve, 5));
    if (state() !== 'passes') throw new Error(`the solution ended in the state ${state()}`);
    return (performance.now() - start) / 1000;
  });
}

/** @param {import('@playwright/test').Page} page @param {string} number */
async function timeDrill(page, number) {
  const solution = readFileSync(new URL(`../../solutions/drills/${number}.toml`, import.meta.url), 'utf8');
  const { cause, evidence, changes } = /** @type {any} */ (parse(solution));
  await page.locator('.drill-saving').waitFor({ state: 'attached' });
  await page.locator(`[name=cause][value="${cause}"]`).check();
  await page.locator('[name=evidence]').selectOption(evidence);
  const diagnosis = await timeVerdict(page, '.drill-diagnosis');
  for (const change of changes) {
    const [id, typed] = change.split(' = ');
    if (typed) await page.locator(`[name=number-${id}]`).fill(typed);
    else await page.locator(`[name=changes][value="${id}"]`).check();
  }
  // A sound design is simulated as soon as it is approved.
  const form = changes.length ? '.drill-repair form' : '.drill-diagnosis';
  const runs = [];
  while (runs.length < ROUNDS) runs.push(await timeVerdict(page, form));
  return [diagnosis, runs.toSorted((a, b) => a - b)[(ROUNDS - 1) / 2], Math.max(...runs)];
}

/** @param {string[]} cells */
const printRow = cells => console.log(cells.map(cell => cell.padStart(14)).join(''));

console.log(`Seconds, over ${ROUNDS} rounds. The diagnosis also waits for the module to load.`);
printRow(['drill', 'diagnosis', 'median repair', 'worst repair']);
await withBook(async context => {
  for (const number of readdirSync(`${BOOK}/drills`).flatMap(name => /^\d\d/.exec(name) ?? [])) {
    const page = await context.newPage();
    await page.goto(`drills/${number}.html`);
    printRow([number, ...(await timeDrill(page, number)).map(seconds => seconds.toFixed(2))]);
    await page.close();
  }
});
