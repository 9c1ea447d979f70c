// What is restored from the mirror if a page has written to storage since Moodle cleared it.
import './blank-page.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { restored } from '../../theme/js/mirror/conflicts.js';

const PREFIX = 'dsr@/pluginfile.php/1/draft/';
const json = value => (typeof value === 'string' ? value : JSON.stringify({ schema: 1, ...value }));

/** The record's value after the restore, and the other entries that it writes. */
function restore(key, mirrored, local, isEdit = false) {
  const name = PREFIX + key;
  const { [name]: text, ...extra } = restored({ [name]: json(mirrored) }, { [name]: json(local) }, isEdit);
  return { text, extra: Object.entries(extra) };
}

test('a starter never replaces an answer, or becomes a version', () => {
  for (const isEdit of [false, true]) {
    const result = restore('draft.01.choose', { text: 'mine' }, { text: 'todo', isStarter: true }, isEdit);
    assert.deepEqual(result, { text: json({ text: 'mine' }), extra: [] });
  }
});

test('a displaced answer becomes a version in the same book', () => {
  const { text, extra } = restore('draft.01.choose', { text: 'mine' }, { text: 'early' });
  assert.equal(JSON.parse(text).text, 'mine');
  assert.match(extra[0][0], /^dsr@\/pluginfile\.php\/1\/draft\/version\.01\.choose\.[0-9a-f]{16}$/);
  assert.equal(JSON.parse(extra[0][1]).text, 'early');
});

test('a displaced scratch copy becomes an earlier one, whichever side it was on', () => {
  for (const isEdit of [false, true]) {
    const { text, extra } = restore(`version.01.choose.${'0'.repeat(16)}`, { text: 'old' }, { text: 'new' }, isEdit);
    const [[name, version]] = extra;
    assert.match(name, /\/version\.01\.choose\.(?!0+$)[0-9a-f]{16}$/);
    assert.deepEqual([text, version].map(each => JSON.parse(each).text).sort(), ['new', 'old']);
    assert.equal(JSON.parse(version).reason, 'scratch');
  }
});

test('lists of names and a review’s comments are combined', () => {
  assert.deepEqual(restore('solved', { steps: ['a'] }, { steps: ['b'] }), {
    text: json({ steps: ['a', 'b'] }),
    extra: [],
  });
  assert.equal(restore('paths', { places: ['a'] }, { places: ['b'] }).text, json({ places: ['a', 'b'] }));
  const [a, b] = [{ id: 'a' }, { id: 'b' }];
  assert.equal(restore('review.01', { comments: [a] }, { comments: [b] }).text, json({ comments: [a, b] }));
});

const sheet = (committed, low, first) => ({ updated: low, committed, answers: { a: { low, first } } });
const COMMITTED = sheet('2026-01-01', '1', [1, 2]);

test('a blank worksheet changes nothing, and a second commit is set aside', () => {
  assert.deepEqual(restore('worksheet.01', COMMITTED, sheet(null, '', [])), { text: json(COMMITTED), extra: [] });
  const second = sheet('2026-02-02', '3', [3, 4]);
  const { text, extra } = restore('worksheet.01', COMMITTED, second);
  assert.equal(text, json(COMMITTED));
  assert.match(extra[0][0], /\.unread$/);
  assert.equal(extra[0][1], json(second));
});

test('a pass in a page that was already open keeps the step’s claim and hints', () => {
  const before = { progress: { hints: 2 }, claim: { text: '15' }, passing: 'old' };
  const { text } = restore('step.01.operate', before, { progress: { hints: 0 }, passing: 'new' }, true);
  assert.deepEqual(JSON.parse(text), { schema: 1, ...before, passing: 'new' });
});

test('a system description is replaced only by an edit of it', () => {
  assert.deepEqual(restore('system.a', 'old', 'new', true), { text: 'new', extra: [] });
  const { text, extra } = restore('system.a', 'old', 'new');
  assert.deepEqual([text, extra[0][1]], ['old', 'new']);
  assert.match(extra[0][0], /\/system\.\w+$/);
});
