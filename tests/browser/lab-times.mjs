// @ts-check
// node lab-times.mjs: benchmarks each lab's redraw and playback in Chromium, relative to an idle frame,
// and a goal's result, relative to the full lab's.
// DESIGNS="01 08" selects designs, and EACH=all selects every one.
import { withBook } from './benchmark.mjs';
import { pagesWith } from './book.mjs';
import { fullLab, labReaches } from './lab.mjs';

/** Runs in the page. The median time between animation frames, in ms. */
async function frameTime() {
  const times = [];
  let last = await new Promise(requestAnimationFrame);
  while (times.length < 90) {
    const now = await new Promise(requestAnimationFrame);
    times.push(now - last);
    last = now;
  }
  return times.sort((a, b) => a - b)[times.length / 2];
}

/** Runs in the page. The p95 time from moving a slider to the first redraw, in ms. @param {Element} lab */
async function redrawTime(lab) {
  const CHANGES = 20;
  // Every change needs a new value, or nothing is redrawn.
  const sliders = [...lab.querySelectorAll('input')].filter(
    ({ type, min, max, step }) => type === 'range' && (Number(max) - Number(min)) / Number(step) >= CHANGES,
  );
  const slider = sliders[1] ?? sliders[0];
  const times = [];
  for (let change = 0; change < CHANGES; change += 1) {
    const redrawn = new Promise(resolve => lab.addEventListener('dsr:picture', resolve, { once: true }));
    slider.valueAsNumber = Number(slider.min) + (((change * 7) % CHANGES) + 1) * Number(slider.step);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    times.push((await redrawn).detail.ms);
    // The next change interrupts the run, as dragging a slider does.
    await new Promise(resolve => setTimeout(resolve, 120));
  }
  return times.sort((a, b) => a - b)[CHANGES * 0.95 - 1];
}

/**
 * Runs in the page. The median time from a change to its final result, in ms.
 * @param {Element} panel A goal, or a full lab.
 */
async function resultTime(panel) {
  const slider = /** @type {HTMLInputElement} */ (panel.querySelector('input[type=range]'));
  const start = slider.value;
  const step = () => (start === slider.max ? slider.stepDown() : slider.stepUp());
  const times = [];
  for (let change = 0; change < 9; change += 1) {
    if (slider.value === start) step();
    else slider.value = start;
    const before = performance.now();
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    while (panel.getAttribute('data-state') !== 'complete')
      await new Promise(resolve => panel.addEventListener('dsr:picture', resolve, { once: true }));
    times.push(performance.now() - before);
  }
  return times.sort((a, b) => a - b)[4];
}

await withBook(async context => {
  for (const path of pagesWith('<design-lab')) {
    const design = path.split('/')[1];
    const page = await context.newPage();
    const lab = page.locator('design-lab');
    await page.goto(path);
    await page.locator('.lab-locked button').first().click();
    const hasGoal = await page.locator('.goal').count();
    const goalResult = hasGoal && (await page.locator('.goal[data-state=complete]').evaluate(resultTime));
    await fullLab(page);
    const labResult = goalResult && (await lab.evaluate(resultTime));
    const idle = await page.evaluate(frameTime);
    const redraw = await lab.evaluate(redrawTime);
    await labReaches(page, 'complete');
    await page.locator('.lab-watch > summary').click();
    await page.locator('.player').getByRole('button', { name: 'Play' }).click();
    const playback = await page.evaluate(frameTime);
    const format = (/** @type {number} */ ms) => `${ms.toFixed(0)} ms (${(ms / idle).toFixed(1)}× an idle frame)`;
    console.log(`${design}: p95 redraw ${format(redraw)}, playback frame ${format(playback)}`);
    if (goalResult && labResult) {
      const ratio = (goalResult / labResult).toFixed(2);
      console.log(`${design}: goal result ${goalResult.toFixed(0)} ms (${ratio}× the full lab's default run)`);
    }
    await page.close();
  }
});
