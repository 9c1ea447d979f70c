// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readBounds } from '../../crates/classroom/room/pages/bounds.js';

/** A bound's value, or both readings of an ambiguous one. @param {string} locale @param {string} low @param {string} high */
const read = (locale, low, high, percentage = false) =>
  Object.values(readBounds({ low, high }, { unit: percentage ? '%' : 'writes', percentage }, locale)).map(
    ({ value, readings }) => value ?? readings,
  );

test('a comma groups thousands where the locale agrees', () => {
  for (const locale of ['en-GB', 'en-IN', 'ja', 'es-MX'])
    assert.deepEqual(read(locale, '15,000', '1,200,000'), [15_000, 1_200_000], locale);
  assert.deepEqual(read('en-IN', '15,000', '1,20,000'), [15_000, 120_000]);
});

test('what could be a decimal comma or point is never taken for a thousands separator', () => {
  for (const locale of ['de', 'fr', 'pt-BR', 'de-CH'])
    assert.deepEqual(read(locale, '1,125', '2000'), [[1125, 1.125], 2000], locale);
  for (const locale of ['en', 'de']) assert.deepEqual(read(locale, '1.125', '2'), [[1125, 1.125], 2], locale);
  // The other bound shows how this person uses a comma, whatever their phone's language.
  assert.deepEqual(read('en', '1,125', '2,5'), [[1125, 1.125], 2.5]);
  assert.deepEqual(read('en', '0,125', '1,125'), [0.125, [1125, 1.125]]);
  assert.deepEqual(read('en', '99,125', '100', true), [99.125, 100]);
});

test('an English phone may have a German keypad, so only round numbers are taken as grouped', () => {
  assert.deepEqual(read('en', '1,500', '15,000'), [1500, 15_000]);
  assert.deepEqual(read('en', '1,125', '2'), [[1125, 1.125], 2]);
  assert.deepEqual(read('en', '1,125', ''), [[1125, 1.125], undefined]);
  assert.deepEqual(read('en', '1,500', '2,375'), [
    [1500, 1.5],
    [2375, 2.375],
  ]);
  // A bound with two commas isn't ambiguous, so it needn't be round.
  assert.deepEqual(read('en', '500,000', '1,234,567'), [500_000, 1_234_567]);
});
