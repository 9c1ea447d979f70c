// Which zip files the page accepts.
import './blank-page.mjs';
import { strToU8, zipSync } from 'fflate';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as archive from '../../scripts/vendor/entries/archive.js';
import { unzip } from '../../theme/js/answers/unzip.js';

Object.assign(globalThis, { dsr: { archive } });

const PATH = 'exercises/04-retry-storm/src/step2_calculate.rs';
const stored = files => zipSync(files, { level: 0 });
const answersOf = name => stored({ [PATH]: strToU8(`// ${name}`) });

test('a whole zip opens, even if it is padded or has another zip in it', async () => {
  const nested = stored({ [PATH]: strToU8('// ada'), 'older.zip': answersOf('older') });
  for (const parts of [[answersOf('ada')], [answersOf('ada'), new Uint8Array(512)], [nested]]) {
    const files = await unzip(new Blob(parts));
    assert.equal(await files.get(PATH).text(), '// ada');
  }
});

test('a truncated zip is rejected wherever it is cut, even if it contains whole zips', async () => {
  const whole = stored({ 'ada.zip': answersOf('ada'), 'bob.zip': answersOf('bob') });
  for (let length = 0; length < whole.length; length++)
    await assert.rejects(unzip(new Blob([whole.subarray(0, length)])), /damaged/, `cut at ${length} bytes`);
});
