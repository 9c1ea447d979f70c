// @ts-check
// Runs the page's number parser on the table of cases that the `quantity` crate also passes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { bare, quantity, read, forDisplay } from '../../theme/js/common/typed.js';

const cases = JSON.parse(
  readFileSync(new URL('../../crates/support/quantity/tests/cases.json', import.meta.url), 'utf8'),
);

test('a field reads numbers as the table says', () => {
  for (const { text, unit, max, converted, value = converted, readings, invalid } of cases) {
    const result = read(text, unit, max);
    const context = `${JSON.stringify(text)} gave ${JSON.stringify(result)}`;
    assert.equal(result.value, value, context);
    if (readings) assert.ok(result.why?.endsWith(`either ${readings[1]} or ${readings[0]}.`), context);
    if (invalid && !converted) assert.match(result.why ?? '', /is not a number/, context);
    // Dropping part of the text could change its value.
    assert.doesNotMatch(result.why ?? '', /remove|only the number/i, context);
  }
});

test('a field reads very small, negative and scientific numbers', () => {
  const values = [
    read('0,0000001'),
    read('99.999', '%', 100),
    read('1.000', '%', 100),
    read('2.5e3'),
    read('3 MS', 'ms'),
    read('-1,5'),
  ];
  assert.deepEqual(
    values.map(({ value }) => value),
    [1e-7, 99.999, 1, 2500, 3, -1.5],
  );
});

test('every number that the page prints parses back to the same value', () => {
  for (const digits of ['1', '-1.125', '9.9999', '1.23456789']) {
    for (let power = -12; power <= 24; power++) {
      const value = Number(`${digits}e${power}`);
      for (const text of [bare(value), forDisplay(value)]) assert.equal(read(text).value, value, text);
    }
  }
});

test('a unit goes where engineers write it', () => {
  assert.deepEqual(
    ['$', '%', 'ms'].map(unit => quantity('8,710', unit)),
    ['$8,710', '8,710%', '8,710\u202fms'],
  );
});
