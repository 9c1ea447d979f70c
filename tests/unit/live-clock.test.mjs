// A live figure's clock, whose speed can change during a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Clock, exactReading } from '../../theme/js/live/clock.js';

const TIMES = { from: 0, pause: 4, until: 120 };

test('a long frame does not skip a slow part', () => {
  const clock = new Clock(TIMES, [
    { from: 0, multiple: 60, perSecond: 1 },
    { from: 5, multiple: 3.75, perSecond: 0.0625 },
    { from: 5.25, multiple: 1500, perSecond: 25 },
  ]);
  assert.deepEqual(
    [2, 7, 10].map(seconds => clock.timeAfter(seconds)),
    [2, 5.125, 30.25],
  );
  assert.deepEqual(
    [2, 5.125, 30.25].map(time => clock.secondsTo(time)),
    [2, 7, 10],
  );
  assert.deepEqual(
    [2.5, 5.125].map(time => clock.reading(time, 'min')),
    ['2 min', '5 min 7 s'],
  );
  assert.equal(clock.speedLabel(30), '1,500× speed');
});

test('a paused clock tells neighbouring frames apart', () => {
  assert.deepEqual(
    [exactReading(10.5, 's'), exactReading(11, 's'), exactReading(313 / 60, 'min')],
    ['10.5 s', '11 s', '5 min 13 s'],
  );
});

test('without declared speeds, it takes 4 s to reach the question and 12 s more to end', () => {
  const clock = new Clock(TIMES);
  assert.deepEqual([clock.secondsTo(4), Math.round(clock.secondsTo(120)), clock.speedLabel(2)], [4, 16, '']);
});
