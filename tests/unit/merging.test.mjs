// The rules for merging imported work. tests/browser/specs/merging.spec.mjs imports whole zip files.
import './blank-page.mjs';
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as Backup from '../../theme/js/answers/backup.js';
import * as Records from '../../theme/js/answers/records.js';
import * as Revisions from '../../theme/js/answers/revisions.js';
import * as Votes from '../../theme/js/answers/votes.js';
import { store } from '../../theme/js/common/store.js';

beforeEach(store.clear);

/** Writes a note in a browser that holds `entries`, and returns that browser's backup. */
function backupWith(note, entries = {}) {
  store.clear();
  for (const [key, text] of Object.entries(entries)) store.set(key, text);
  Votes.update('04', { note });
  Backup.checkpoint();
  return Object.fromEntries(store.keys().map(key => [key, store.get(key)]));
}

test('a history is newer only if it has seen the other, even when it returns to old text', () => {
  for (const [history, other, expected] of [
    ['ab', 'a', true],
    ['a', 'ab', false],
    ['ab', 'ac', false],
    ['a', 'a', false],
    ['aba', 'ab', true],
  ])
    assert.equal(Revisions.isNewer([...history], [...other]), expected, `${history} against ${other}`);
});

test('the side that wins a conflict is newer afterwards', () => {
  for (const [kept, other] of [
    ['ab', 'ac'],
    ['a', 'ab'],
  ])
    assert.ok(Revisions.isNewer(Revisions.merge([...kept], [...other]), [...other]), kept);
});

test('merged progress keeps the first pass and the most hints', () => {
  for (const progress of [{ solved: '2026-02-01', hints: 2 }, { solved: '2026-01-01' }, {}])
    Records.mergeProgress('01/choose', Records.validStep({ progress }).progress);
  const { solved, hints } = Records.record('01/choose');
  assert.deepEqual([solved, hints], ['2026-01-01', 2]);
});

test('a corrected note replaces its original, which never comes back', async () => {
  const original = backupWith('200 ms');
  const corrected = backupWith('300 ms', original);
  store.clear();
  for (const backup of [original, corrected, original]) await Backup.restore(backup);
  assert.equal(Votes.read('04').note, '300 ms');
});

test('a note that was edited in both places keeps both texts', async () => {
  const original = backupWith('200 ms');
  const theirs = backupWith('300 ms', original);
  backupWith('400 ms', original);
  await Backup.restore(theirs);
  assert.deepEqual(Votes.read('04').note.split('\n\n').sort(), ['300 ms', '400 ms']);
});

test('a note over the limit is skipped, not cut', async () => {
  const backup = { 'dsr.debate.04': JSON.stringify({ schema: 1, note: 'x'.repeat(2e6) }) };
  assert.match((await Backup.restore(backup)).join(), /limit of 1 MB/);
  assert.deepEqual(store.keys(), []);
});
