// The page's timers: the table of cases that the room's also pass, and breaks.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LocalDriver } from '../../theme/js/deck/local-driver.js';
import { Session } from '../../theme/js/deck/session.js';
import { MINUTE } from '../../theme/js/deck/timing.js';

const { manifest, cases } = JSON.parse(
  readFileSync(new URL('../../crates/classroom/room/tests/timer-cases.json', import.meta.url), 'utf8'),
);

/** Opens the slides, and returns their driver and a function that reads its timers in minutes. */
function open(search, state = null, slides = manifest) {
  Object.assign(globalThis, {
    location: new URL(`https://book.test/${search}`),
    history: { state, replaceState() {} },
  });
  const driver = new LocalDriver(slides);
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
  else if (command.left) driver.setLeft(command.left);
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

/** A day whose break is printed as 09:10 to 09:25. */
const withBreak = {
  shows: [{ name: 'day', begins: 540, slides: ['welcome', 'talk', 'break', 'end'], starts: [0, 4, 10, 25] }],
  slides: {
    welcome: { id: 'welcome', minutes: 4 },
    talk: { id: 'talk', minutes: 6 },
    break: { id: 'break', kind: 'break', minutes: 15 },
    end: { id: 'end', minutes: 5 },
  },
};

/** Opens that day, and returns a function that acts at a time of day and returns the minutes that are then left. */
function teach(mock) {
  let now = 0;
  mock.method(Date, 'now', () => now);
  const session = new Session(withBreak, open('?deck=day', null, withBreak).driver);
  session.driver.subscribe(state => session.receive(state));
  return async (time, action) => {
    now = Date.parse(`2026-03-02T${time}`);
    if (action) session.act(action);
    await session.pending;
    assert.equal(session.failure, '');
    return session.clock.left / MINUTE;
  };
}

for (const [name, began, entered, left] of [
  ['an early break ends at its printed time', '09:00', '09:02', 23],
  ['a late break keeps its length', '09:04', '09:18', 15],
  ['a break keeps its length if the day started at another time', '07:00', '07:02', 15],
]) {
  test(name, async ({ mock }) => {
    const at = teach(mock);
    assert.equal(await at(began, 'next'), 6);
    assert.equal(await at(entered, 'next'), left);
  });
}

test('an early break can be extended and paused, and returning to it adds nothing', async ({ mock }) => {
  const at = teach(mock);
  await at('09:00', 'next');
  await at('09:02', 'next');
  assert.equal(await at('09:03', 'extend'), 23);
  assert.equal(await at('09:04', 'pause'), 22);
  assert.equal(await at('09:09'), 22);
  await at('09:09', 'next');
  assert.equal(await at('09:10', 'back'), 22);
});
