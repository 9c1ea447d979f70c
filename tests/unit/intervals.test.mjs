// Runs the page's rules on the table of cases that `judge::worksheet` also passes.
import './blank-page.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { isJustOutside } from '../../theme/js/common/near-miss.js';
import { Prediction } from '../../theme/js/evaluate/prediction.js';

const cases = JSON.parse(
  readFileSync(new URL('../../crates/judge/tests/worksheet-cases.json', import.meta.url), 'utf8'),
);

for (const { name, scale, first, later = first, mechanism, value, side, passes } of cases) {
  test(name, () => {
    const question = { id: 'q', scale };
    const [low, high] = later.map(String);
    const worksheet = {
      questions: new Map([['q', question]]),
      data: { questions: [question] },
      sheet: { answers: { q: { low, high, first, mechanism } } },
    };
    const prediction = new Prediction(worksheet, 'q', { value, right: 'b' });
    assert.deepEqual([prediction.side, prediction.passes], [side, passes]);
  });
}

test('a result within 2% of a bound is just outside', () => {
  const results = [16_650, 16_670, 17_000, 17_500, 17_568, 17_850, 17_860];
  assert.deepEqual(
    results.filter(result => isJustOutside(result, [17_000, 17_500])),
    [16_670, 17_568, 17_850],
  );
  assert.equal(isJustOutside(0.01, [0, 0]), false);
});
