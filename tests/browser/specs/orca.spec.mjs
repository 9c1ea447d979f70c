// @ts-check
// What the Orca screen reader says in Firefox. For `orca` and `tab`, see ../orca.mjs.
import { RETRIES } from '../live-figures.mjs';
import { HAS_ORCA, test } from '../orca.mjs';
import { ESSAYS, solution } from '../races.mjs';

test.skip(!HAS_ORCA, 'Orca or a program that it needs was not found; see .ci/prerequisites');

// A user can run only one Orca at a time, so this is one test.
test('a reader predicts, plays a race and hears a verdict @nightly', async ({ orca, tab, baseURL }) => {
  /** @param {string} path */
  const open = path => orca.saysAfter(() => tab.goto(baseURL + path), /Finished loading/);
  /** Waits for Orca to follow the focus, or it would send the next key elsewhere. @param {string} selector */
  async function focus(selector, words = /button/) {
    const control = await tab.locator(selector).waitHandle();
    if (await control.evaluate(element => element.matches(':focus'))) return;
    await orca.saysAfter(() => control.focus(), words);
  }

  await test.step('a live figure replies to a prediction', async () => {
    await open(RETRIES);
    await orca.saysAfterKeys('F6', /document web/);
    await focus('#figure-stall .live-answers button:last-child');
    await orca.saysAfterKeys('Return', /The answer is “Seconds later”/);
  });

  await test.step('a worksheet says the result and its cause', async () => {
    await open('designs/04-retry-storm/evaluate.html');
    await focus('.question.current textarea', /Reason/);
    await orca.saysAfterKeys('shift+Tab', /to \(.+\) entry/);
    await orca.saysAfterKeys('shift+Tab', /from \(.+\) entry/);
    await orca.saysAfterKeys('4 0 0 Return 8 0 0', /Read as 400 to 800/);
    await orca.saysAfterKeys('Return', /Result: .*Miss/);
    await focus('.guide-body [value=all_tries_of_all]');
    await orca.saysAfterKeys('Return', /You found the cause/);
  });

  await test.step('a race says every move, and the win', async () => {
    await open(ESSAYS.leases);
    for (const [index, move] of solution('leases', 1).entries()) {
      await focus(`#race-1 [data-move=${move}]`);
      await orca.saysAfterKeys('Return', new RegExp(`Move ${index + 1}\\.`));
    }
    await orca.says(/You broke it/);
  });

  await test.step('an exercise says its verdict', async () => {
    await open('designs/04-retry-storm/exercise.html#workspace-choose');
    await focus('.workspace.current button[title$=Enter]');
    await orca.saysAfterKeys('Return', /The starter fails/);
  });
});
