// Decoding the files that a reader opens.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { textOf } from '../../theme/js/common/files.js';
import { withByteOrderMarks } from '../browser/uploads.mjs';

const TEXT = 'größer 𝛌\n';
const read = bytes => textOf(new Blob([bytes]), 100, 'one file');

test('UTF-8 and marked UTF-16 are decoded, with any line ending', async () => {
  for (const ending of ['\n', '\r\n', '\r']) {
    const text = TEXT.replace('\n', ending);
    for (const [name, bytes] of Object.entries({ 'utf-8': Buffer.from(text), ...withByteOrderMarks(text) }))
      assert.equal(await read(bytes), TEXT, name);
  }
  assert.equal(await read(''), '');
});

test('bytes that cannot be decoded are rejected with the cause and a remedy', async () => {
  const marked = withByteOrderMarks(TEXT);
  for (const [bytes, cause] of [
    [Buffer.from('größer', 'latin1'), 'not valid UTF-8'],
    [marked['utf-8-bom'].subarray(0, -2), 'not valid UTF-8'],
    [marked['utf-16le'].subarray(0, -1), 'not valid UTF-16LE'],
    [marked['utf-16be'].subarray(0, -4), 'not valid UTF-16BE'],
    [Buffer.from('unmarked', 'utf16le'), 'NUL characters'],
    [Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 'NUL characters'],
  ])
    await assert.rejects(read(bytes), new RegExp(`${cause}.*Save it as UTF-8`));
});

test('a file over the limit is refused with its size', async () => {
  await assert.rejects(textOf(new Blob([new Uint8Array(1.2e6)]), 1024 ** 2, 'one file'), /is 1\.2 MB, .* is 1 MB/);
});
