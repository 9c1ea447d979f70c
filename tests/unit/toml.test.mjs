// The page's TOML reader, on numbers that contain commas.
import './blank-page.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromToml } from '../../theme/js/common/files.js';

test('a comma inside a number is refused with advice', () => {
  for (const value of ['[3,000,000, 4,000,000]', '[500,000]', '[0,05]', '3,000,000', '1,5'])
    assert.throws(() => fromToml(`\nanswer = ${value}\n`), /line 2: .* Write 3,000,000 as 3000000/, value);
});

test('a list needs no spaces', () => {
  assert.deepEqual(fromToml('answer = [100,500]').get('answer'), ['100', '500']);
  assert.deepEqual(fromToml('answer = [0,0.5]').get('answer'), ['0', '0.5']);
});
