// @ts-check
// Evaluating a description in "Your own system": the report, replays, exports and comparisons.
import { Editor, NARROW, analyserFile } from '../own-system.mjs';
import { expect, test } from '../test.mjs';

const SMALL = `name = "Small"
promise = "99 % within 1 s"
[load]
requests = "20 a second"
[part.web]
machines = 2
price = "9 $ a month"
takes = { mean = "20 ms" }
`;
const MARKUP = `<img src=x onerror=alert(1)> "倉庫" & 'x'`;
const WIDE = { width: 1400, height: 900 };
const REPLAY_FRAME_MS = 200;

/** @param {string} name */
const testSystem = name => analyserFile(`tests/systems/${name}.toml`);

/** Presses Evaluate, and waits for the last stage. @param {Editor} editor */
async function evaluate(editor) {
  await editor.button('Evaluate').click();
  await editor.root.locator('.own-side [role=status]', { hasText: /^Done/ }).waitFor({ timeout: test.info().timeout });
}

/** Returns a function that counts the running workers that started after this call. @param {import('@playwright/test').Page} page */
function watchNewWorkers(page) {
  const earlier = page.workers();
  return () => page.workers().filter(worker => !earlier.includes(worker)).length;
}

/** Evaluates the open system. @param {Editor} editor @param {{section: string, finding: string, verdicts: string[]}} expected */
async function expectWarning(editor, { section, finding, verdicts }) {
  await evaluate(editor);
  await expect(editor.root.locator(section)).toContainText(finding);
  await expect(editor.root.locator('.own-reverses .own-finding').first()).toBeVisible();
  expect(await editor.root.locator('.own-verdicts li').allTextContents()).toEqual(expect.arrayContaining(verdicts));
  await editor.expectAccessible();
}

test.use({ viewport: WIDE });

test('a report is complete, can be replayed and exported, and shows names as text', async ({ page }) => {
  const editor = await Editor.open(page, SMALL);
  const report = page.locator('.own-answer');

  await test.step('after a component is renamed, the focus is in the next field', async () => {
    await editor.toggle('component web');
    await page.locator('.own-component').getByLabel('name', { exact: true }).fill(MARKUP);
    await page.keyboard.press('Tab');
    await expect(page.locator('.own-field:has(:focus)')).toHaveAttribute('data-key', `component.${MARKUP}.kind`);
  });

  await test.step('a summary is followed by seven sections and a table of components', async () => {
    await evaluate(editor);
    await expect(report.locator('.own-question .own-finding:first-of-type')).toHaveCount(7);
    const labels = await report.locator('> .own-summary:first-child dt').allTextContents();
    expect(labels.join()).toMatch(/^Latency,.*Cost,Headroom,.*Worst risk,Best change$/);
    const cells = await report.locator('.own-components tbody :is(th, td)').allTextContents();
    expect([cells[0], cells[1], cells[3], cells[6]]).toEqual([MARKUP, '20/s', '$18', 'all requests fail']);
    for (const selector of ['.own-path', '.own-picture desc', '.own-component > summary', '.own-course title']) {
      await expect(page.locator(selector).first()).toContainText(MARKUP);
    }
    const faults = await report.locator('.own-course').all();
    expect(faults).not.toHaveLength(0);
    for (const charts of faults) await expect(charts.locator('svg')).toHaveCount(3);
  });

  await test.step('the replay of a hung component shows requests waiting', async () => {
    // Stepping the clock keeps the replay from running past the fault on a slow machine.
    await page.clock.pauseAt(Date.now() + 60_000);
    await report.locator('.own-finding:last-child .own-course + button').first().click();
    const nextFrame = () => page.clock.runFor(REPLAY_FRAME_MS).then(() => editor.diagram.textContent());
    await expect.poll(nextFrame, { intervals: [20] }).toContain(' wait');
    await expect(report.locator('.f-moments line').first()).toBeAttached();
    await editor.button('Pause').click();
    await page.clock.resume();
  });

  await test.step('the dashboard is drawn when it is opened', async () => {
    await report.getByText('Dashboard of every component').first().click();
    await expect(report.locator('.own-dashboard .panel-line').first()).toBeAttached();
    await expect(report.locator('.dashboard-name').first()).toHaveText(MARKUP);
  });

  await test.step('it is saved as Markdown, and prints on two pages', async () => {
    const markdown = await editor.download('Save as Markdown');
    expect(markdown).toMatch(/^# Small\n\n- \*\*Latency:[^]*## 7\. Crossover[^]*```mermaid\n/);
    await editor.expectAccessible();
    expect(await editor.printedPages()).toBe(2);
    await expect(editor.root.locator('img')).toHaveCount(0);
  });

  await test.step('an edit updates the verdicts', async () => {
    await editor.button('Form').click();
    await editor.field('slo').fill('99 % within 30 ms');
    await expect(page.locator('own-system:not(.is-stale) .own-verdicts .own-mark').first()).toHaveText('missed');
  });
});

test('of two proposals that meet the SLOs, the cheaper one is ahead', async ({ page }) => {
  const editor = await Editor.open(page, SMALL);
  await editor.toggle('component web');
  await editor.button('Make a copy').click();
  await expect(editor.status).toContainText('copy');
  await page.locator('.own-field[data-key$=".replicas"] input').fill('3');
  await evaluate(editor);
  await expect(page.locator('.own-answer .own-ahead')).toContainText(
    'Small (the first) is ahead: both meet the SLOs, and it costs less',
  );
  await editor.expectAccessible();
});

test('a custom fault follows the summary, and Stop ends the workers', async ({ page }) => {
  await page.setViewportSize(NARROW);
  const editor = await Editor.open(page, testSystem('stuck-route'));
  const evaluationWorkers = watchNewWorkers(page);

  await editor.button('Evaluate').click();
  await page.locator('.own-summary + .own-custom .own-course').first().waitFor({ timeout: test.info().timeout });
  expect(evaluationWorkers(), 'workers that are looking for crossovers').toBeGreaterThan(0);
  await editor.button('Stop').click();
  await expect(page.locator('.own-summary')).toContainText('route checkout does not recover');
  await expect.poll(evaluationWorkers).toBe(0);
  await editor.expectAccessible();
});

test('an overload gets its own verdict, and no worker outlives the evaluation', async ({ page }) => {
  const editor = await Editor.open(page, testSystem('overload'));
  const evaluationWorkers = watchNewWorkers(page);
  await expectWarning(editor, {
    section: '.own-promise',
    finding: 'backlog grows by about 20 requests/s',
    verdicts: ['Latencymissed', 'Capacityoverloaded'],
  });
  await expect.poll(evaluationWorkers).toBe(0);
});

test(
  'a hidden hard dependency gets its own verdict, and prints on two pages',
  { tag: '@nightly' },
  async ({ page }) => {
    const editor = await Editor.open(page, testSystem('optional-redis'));
    await expectWarning(editor, {
      section: '.own-faults',
      finding: 'can succeed without redis',
      verdicts: ['Hung dependencieshidden hard dependency', 'Availabilitymissed'],
    });
    expect(await editor.printedPages()).toBe(2);
  },
);

/** Runs in the page. Holds back the first request for a diagram until a `resume` event. */
function holdFirstDiagram() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    if (!message.request?.look) return postMessage.call(this, message);
    Worker.prototype.postMessage = postMessage;
    addEventListener('resume', () => this.postMessage(message));
    document.body.dataset.held = '';
  };
}

test('the diagram follows a resize while loading or during a replay', { tag: '@nightly' }, async ({ page }) => {
  const editor = new Editor(page);
  const widthMismatch = () =>
    editor.diagram.evaluate(el => el.clientWidth - Number(el.querySelector('svg')?.viewBox.baseVal.width));
  // With reduced motion, a replay opens paused.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(holdFirstDiagram);
  await page.goto('own-system.html');
  await page.locator('body[data-held]').waitFor();
  await page.setViewportSize({ width: 360, height: 900 });
  await page.evaluate(() => dispatchEvent(new Event('resume')));
  await expect.poll(widthMismatch).toBe(0);

  await editor.load(SMALL);
  await evaluate(editor);
  await editor
    .button(/^Watch it happen/)
    .first()
    .click();
  await expect(editor.button('Play')).toBeVisible();
  await page.setViewportSize(WIDE);
  await expect.poll(widthMismatch).toBe(0);
  await expect(page.locator('.own-player')).toBeVisible();
});
