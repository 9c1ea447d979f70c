// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatLimit, judge, runsOf } from '../../theme/js/goal/judge.js';

/** @param {Partial<GoalTarget>} overrides @returns {GoalTarget} */
const target = overrides => ({
  id: 'p99',
  fact: 'result',
  label: '',
  note: '',
  operator: '<=',
  limit: 10,
  unit: '',
  digits: 1,
  divideBy: 1,
  scenario: {},
  chart: '',
  caption: null,
  countsWhen: [],
  ...overrides,
});
/** @param {GoalTarget[]} targets @param {Partial<GoalData>} [rest] */
const goalOf = (targets, rest) => /** @type {GoalData} */ ({ targets, fixed: {}, misses: [], wins: [], ...rest });
/** @param {number | null} value */
const run = (value, note = '') => ({ facts: [{ key: 'result', value, place: { note } }] });
/** @param {Partial<GoalTarget>} overrides @param {ReturnType<typeof run>} measured */
const resultOf = (overrides, measured) => judge(goalOf([target(overrides)]), {}, [measured]).results[0];

test('the number shown never contradicts the verdict', () => {
  for (const operator of /** @type {const} */ (['<', '<=', '>='])) {
    for (const limit of [0, 0.95, 10, 99.9, 95_000]) {
      for (const offset of [0, 1e-9, 4e-7, 6e-7, 0.002, 0.04, 0.05, 0.4, 7].flatMap(size => [size, -size])) {
        for (const digits of [0, 1, 2]) {
          const { state, text } = resultOf({ operator, limit, digits }, run(limit + offset));
          const shown = Number(text.replaceAll(',', ''));
          const looksMet = { '<': shown < limit, '<=': shown <= limit, '>=': shown >= limit }[operator];
          assert.equal(state === 'met', looksMet, `${text} ${operator} ${limit}`);
        }
      }
    }
  }
});

test('a near miss gets more decimals, and is not rounded into a win', () => {
  const seconds = { unit: 's', divideBy: 1000 };
  assert.deepEqual(resultOf(seconds, run(10_002)), { state: 'missed', text: '10.002\u202fs', qualifier: '' });
  assert.deepEqual(resultOf(seconds, run(9_990)), { state: 'met', text: '10.0\u202fs', qualifier: '' });
  assert.equal(resultOf({ limit: 0.3 }, run(0.1 + 0.2)).state, 'met');
  assert.equal(formatLimit(target({ limit: 95_000, unit: '$' })), 'at most $95,000');
});

test('a bound or a missing value is never met', () => {
  assert.deepEqual(resultOf({}, run(6, 'not within')), { state: 'missed', text: '6.0', qualifier: 'not within' });
  assert.equal(resultOf({}, run(null)).state, 'empty');
});

test('each target reads its own scenario, and the first feedback that applies is given', () => {
  const success = target({ id: 'success', operator: '>=', limit: 90, scenario: { fault: 2 } });
  const p99 = target({ countsWhen: [{ name: 'success', operator: '>=', value: 50 }] });
  const goal = goalOf([success, p99], {
    fixed: { fault: 0 },
    misses: [
      { when: [{ name: 'queue', operator: '>', value: 5 }], text: 'long queue' },
      { when: [{ name: 'p99', operator: 'met' }], text: 'fast' },
      { when: [], text: 'otherwise' },
    ],
    wins: [{ when: [], text: 'won' }],
  });
  assert.deepEqual(runsOf(goal, { queue: 1 }), [
    { fault: 2, queue: 1 },
    { fault: 0, queue: 1 },
  ]);
  /** @param {number} queue @param {number} rate */
  function outcome(queue, rate) {
    const { results, isWon, feedback } = judge(goal, { queue }, [run(rate), run(1)]);
    return [...results.map(({ state }) => state), isWon, feedback];
  }
  assert.deepEqual(outcome(1, 0), ['missed', 'empty', false, 'otherwise']);
  assert.deepEqual(outcome(1, 60), ['missed', 'met', false, 'fast']);
  assert.deepEqual(outcome(9, 60), ['missed', 'met', false, 'long queue']);
  assert.deepEqual(outcome(9, 95), ['met', 'met', true, 'won']);
});
