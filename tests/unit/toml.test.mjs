// The page's TOML reader, on what people type and paste.
import './blank-page.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseAsTyped, withPlainBlanks } from '../../theme/js/common/toml.js';

test('a comma inside a number is refused with advice', () => {
  for (const value of ['[3,000,000, 4,000,000]', '[500,000]', '[0,05]', '3,000,000', '1,5'])
    assert.throws(() => parseAsTyped(`\nanswer = ${value}\n`), /line 2: .* Write 3,000,000 as 3000000/, value);
});

test('a list needs no spaces', () => {
  assert.deepEqual(parseAsTyped('answer = [100,500]').get('answer'), ['100', '500']);
  assert.deepEqual(parseAsTyped('answer = [0,0.5]').get('answer'), ['0', '0.5']);
});

test('numbers in a list stay as typed', () => {
  assert.deepEqual(parseAsTyped('answer =\u00a0[1.000,\u200b20 %]').get('answer'), ['1.000', '20 %']);
});

test('a file may have odd spaces, which stay in its text', () => {
  const strings = 'a = "\u00a0\\"\u00a0" # \u00a0\nb = """\n"\u00a0"""\nc = \'\u00a0\'\n';
  assert.equal(withPlainBlanks(`${strings}schema\u00a0=\u202f1`), `${strings}schema = 1`);
});
