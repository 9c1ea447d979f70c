// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axisFor } from '../../theme/js/deck/intervals.js';
import { locate, neighbour, numberOf } from '../../theme/js/deck/position.js';
import { MINUTE, describePace, isStale, minutesBehind, untilTimetable } from '../../theme/js/deck/timing.js';

/** @type {any} */
const manifest = {
  shows: [
    { name: 'day', begins: 540, slides: ['a', 'b', 'extra', 'c'], starts: [0, 4, 10, 10], sections: [{ first: 0 }] },
  ],
  slides: { a: { minutes: 4 }, b: { minutes: 6 }, extra: { minutes: 5, optional: true }, c: { minutes: 1 } },
};
const at = (/** @type {string} */ slide) => locate(manifest, { show: 'day', slide });
const time = (/** @type {string} */ text) => Date.parse(`2026-03-02T${text}`);

test('Next and Back skip optional slides, and stop at the ends', () => {
  assert.deepEqual(neighbour(manifest, at('b'), 1), at('c'));
  assert.deepEqual(neighbour(manifest, at('c'), -1), at('b'));
  assert.equal(neighbour(manifest, at('c'), 1), undefined);
  assert.equal(neighbour(manifest, at('unknown'), -1), undefined);
  assert.deepEqual(numberOf(manifest, at('c')), { number: 3, total: 3 });
});

test('a late start counts as a delay, but a start at another time of day does not', () => {
  assert.equal(minutesBehind(at('b'), { began: time('09:14'), now: time('09:15'), left: 5 * MINUTE }), 10);
  assert.equal(minutesBehind(at('b'), { began: time('13:04'), now: time('13:05'), left: 5 * MINUTE }), 0);
});

test('Next skips the optional slides of a debate, unless the speaker has jumped to one', () => {
  const slides = {
    argue: { phase: 'argue' },
    cases: { phase: 'cases', optional: true },
    model: { phase: 'model', optional: true },
    revote: { phase: 'revote' },
  };
  /** @type {any} */
  const debate = { shows: [{ name: 'debate', slides: Object.keys(slides) }], slides };
  const after = (/** @type {string} */ slide) => neighbour(debate, locate(debate, { show: 'debate', slide }), 1)?.slide;
  assert.equal(after('argue'), slides.revote);
  assert.equal(after('cases'), slides.model);
});

test('a break ends at its printed time, unless the class is late or started at another time of day', () => {
  const position = { ...at('b'), slide: { ...at('b').slide, kind: /** @type {const} */ ('break') } };
  const minutesLeft = (/** @type {string} */ began, /** @type {string} */ now) =>
    untilTimetable({ left: 6 * MINUTE, running: true }, position, { began: time(began), now: time(now) }).left / MINUTE;
  assert.equal(minutesLeft('09:00', '09:01'), 9);
  assert.equal(minutesLeft('09:04', '09:04'), 6);
  assert.equal(minutesLeft('09:04', '09:08'), 6);
  assert.equal(minutesLeft('07:04', '07:04'), 6);
});

test('an overrun uses up the spare time', () => {
  const behind = minutesBehind(at('b'), { began: time('09:04'), now: time('09:12'), left: -2 * MINUTE });
  assert.equal(describePace(behind, 10), '2 min behind · 8 min spare');
  assert.equal(describePace(12, 10), '12 min behind');
  assert.equal(describePace(-1, 0), '1 min ahead');
});

test('a rehearsal is stale by the next morning, but a class that runs an hour late is not', () => {
  assert.equal(isStale(at('b'), Date.parse('2026-03-01T21:00'), time('08:30')), true);
  assert.equal(isStale(at('b'), time('09:04'), time('10:10')), false);
});

test('the axis holds any intervals with a few ticks', () => {
  for (const values of [
    [10, 10],
    [0, 5],
    [0, 0],
    [1e-9, 1e15],
  ]) {
    const { ticks, percent } = axisFor(values, 'ratio');
    assert.ok(ticks.length >= 2 && ticks.length <= 7, String(ticks));
    for (const value of values) assert.ok(percent(value) >= 0 && percent(value) <= 100, String(values));
  }
});
