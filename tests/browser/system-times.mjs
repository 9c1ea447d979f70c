// @ts-check
// node system-times.mjs: times the diagram and the evaluation of a 20-component system in Chromium.
import { expect } from '@playwright/test';
import { withBook } from './benchmark.mjs';
import { Editor, analyserFile } from './own-system.mjs';

/** Runs in the page. The milliseconds from each of 20 edits to its diagram, sorted. @param {HTMLInputElement} input */
async function timeRedraws(input) {
  const times = [];
  for (let replicas = 31; times.length < 20; replicas--) {
    const start = performance.now();
    const drawn = new Promise(resolve =>
      input
        .closest('own-system')
        ?.addEventListener('dsr:picture', () => requestAnimationFrame(resolve), { once: true }),
    );
    input.value = String(replicas);
    input.dispatchEvent(new Event('input'));
    await drawn;
    times.push(Math.round(performance.now() - start));
  }
  return times.toSorted((a, b) => a - b);
}

await withBook(async context => {
  const page = await context.newPage();
  page.setDefaultTimeout(10 * 60_000);
  const editor = await Editor.open(page, analyserFile('tests/twenty.toml'));
  await editor.toggle('component edge');
  const redraws = await editor.field('component.edge.replicas').evaluate(timeRedraws);
  console.log(`Diagram: median ${redraws[10]} ms, slowest ${redraws.at(-1)} ms`);

  const start = performance.now();
  await editor.button('Evaluate').click();
  for (const [stage, selector] of [
    ['Faults', '.own-course'],
    ['Crossovers', '.own-reverses .own-finding'],
  ]) {
    await page.locator(selector).first().waitFor();
    console.log(`${stage}: ${((performance.now() - start) / 1000).toFixed(1)} s after Evaluate`);
  }
  // The examples print on two pages. Twenty components and their description need a third.
  expect(await editor.printedPages(), 'pages in the printed review').toBe(3);
});
