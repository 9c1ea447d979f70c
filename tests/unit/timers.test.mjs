// Runs the page's timers on the table of cases that the room's also pass.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LocalDriver } from '../../theme/js/deck/local-driver.js';
import { MINUTE } from '../../theme/js/deck/timing.js';

const { manifest, cases } = JSON.parse(
  readFileSync(new URL('../../crates/room/tests/timer-cases.json', import.meta.url), 'utf8'),
);

/** Opens the slides, and returns their driver and a function that reads its timers in minutes. */
function open(search, state = null) {
  Object.assign(globalThis, {
    location: new URL(`https://book.test/${search}`),
    history: { state, replaceState() {} },
  });
  const driver = new LocalDriver(manifest);
  let latest;
  driver.subscribe(next => (latest = next));
  const read = () => {
    driver.publish();
    const { clock, began } = latest;
    return { left: clock && clock.left / MINUTE, runs: clock && clock.running, began: began && began / MINUTE };
  };
  return { driver, read };
}

function send(driver, command) {
  if (command === 'more') driver.addMinute();
  else if (command === 'reset') driver.reset();
  else if (command.slide) driver.go(command.slide.show, command.slide.slide);
  else driver.setRunning(command.runs);
}

for (const [name, steps] of Object.entries(cases)) {
  test(name, ({ mock }) => {
    let now = 0;
    mock.method(Date, 'now', () => now);
    const { driver, read } = open('?deck=day');
    for (const { at, command, expect } of steps) {
      now = at * MINUTE;
      if (command) send(driver, command);
      assert.deepEqual(read(), expect, `at minute ${at}`);
    }
  });
}

test('a tab that release 0.12.0 opened keeps its timers', ({ mock }) => {
  mock.method(Date, 'now', () => 5 * MINUTE);
  const timers = { clocks: { hook: { left: 4 * MINUTE, running: true } }, since: 4 * MINUTE, began: 2 * MINUTE };
  assert.deepEqual(open('?deck=day&slide=hook', { timers }).read(), { left: 3, runs: true, began: 2 });
});
