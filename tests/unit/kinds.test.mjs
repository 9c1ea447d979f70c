// Keeps the table of the kinds of record complete, so that a new kind can't miss backups, exports or warnings.
import './small-book.mjs';
import { transformSync } from 'esbuild';
import assert from 'node:assert/strict';
import { globSync, readFileSync, readdirSync } from 'node:fs';
import { beforeEach, test } from 'node:test';
import * as Backup from '../../theme/js/answers/backup.js';
import { FILES, KINDS, identify, tallies } from '../../theme/js/answers/kinds.js';
import { store } from '../../theme/js/common/store.js';

/** The kinds that no release has written yet. @type {string[]} */
const UNRELEASED = [];

const at = path => new URL(`../../${path}`, import.meta.url);
const read = path => readFileSync(at(path), 'utf8');
const DOC = read('docs/stored-formats.md');
const RELEASED = JSON.parse(read('tests/browser/fixtures/releases/0.18.0/storage.json'));

const SAMPLES = {
  NN: '04',
  KIND: 'operate',
  HASH: '0123456789abcdef',
  K: '1',
  CHECK: 'r8',
  KEY: 'dsr.read',
  RECORD: 'race.09.1',
};
/** A key of this kind. */
const sampleOf = ({ key }) => key.replace(/[A-Z]+/g, word => SAMPLES[word] ?? 'x').replace(/\.$/, '.x');

/** The code in the first column of a section's first table. */
function firstColumn(heading) {
  const [table] = /(^\|.*\n)+/m.exec(DOC.slice(DOC.indexOf(`\n## ${heading}\n`)));
  return table.split('\n').flatMap(row => [...(row.split('|')[1] ?? '').matchAll(/`(.+?)`/g)].map(([, code]) => code));
}

/** The keys in a script, up to any part that it computes. */
function keysIn(source) {
  if (!/dsr\.|keyOf/.test(source)) return [];
  // This removes the comments, and makes the quotation marks uniform.
  const { code } = transformSync(source, { minifyWhitespace: true });
  const literals = [...code.matchAll(/["'`](dsr\.[\w.-]*)(?:["'`]|(\$\{))/g)];
  // records.js builds its keys from a family's name.
  const families = [...code.matchAll(/\bkeyOf\("(\w+)",/g)];
  return [
    ...literals.map(([, text, computed]) => ({ text, isPrefix: Boolean(computed) || text.endsWith('.') })),
    ...families.map(([, family]) => ({ text: `dsr.${family}.`, isPrefix: true })),
  ];
}

const isKnown = ({ text, isPrefix }) =>
  isPrefix ? KINDS.some(({ key }) => key.startsWith(text)) : identify(text).kind !== undefined;

beforeEach(store.clear);

test('the table knows every key in the scripts', () => {
  const scripts = globSync('{theme/js,crates/classroom/room/pages}/**/*.js', { cwd: at(''), exclude: ['**/kinds.js'] });
  const found = scripts.flatMap(script => keysIn(read(script)).map(key => ({ script, ...key })));
  assert.ok(found.some(({ text }) => text === 'dsr.show.race.'));
  assert.deepEqual(
    found.filter(key => !isKnown(key)),
    [],
    'add a row to theme/js/answers/kinds.js',
  );
});

test('the scan notices a new key, however it is written', () => {
  for (const source of [
    'store.set("dsr.quiz", text)',
    'store.set("dsr.quiz." + id, text)',
    'store.set(`dsr.show.quiz.${id}`, text)',
    'Records.write(Records.keyOf("quiz", id), value)',
  ])
    assert.deepEqual(keysIn(source).map(isKnown), [false], source);
});

test('the table and docs/stored-formats.md have the same keys and files', () => {
  const [inRoom, keys] = [key => key.startsWith('dsr.room.'), KINDS.map(({ key }) => key)];
  assert.deepEqual(keys.filter(key => !inRoom(key)).sort(), firstColumn('Browser storage').sort());
  for (const key of keys.filter(inRoom)) assert.ok(DOC.includes(`\`${key.replace(/^dsr\.room\.(?=.)/, '')}\``), key);
  const files = firstColumn("A learner's files");
  for (const { name, inDrills } of FILES) assert.ok(files.includes(`${inDrills ? 'drills' : 'FOLDER'}/${name}`), name);
});

test('each kind matches its own keys, and the store agrees on which are work', () => {
  for (const kind of KINDS) {
    assert.equal(identify(sampleOf(kind)).kind, kind, kind.key);
    assert.equal(store.isWork(sampleOf(kind)), Boolean(kind.isWork), `${kind.key}: see WORK in store.js`);
  }
});

test('an earlier release has written a sample of every kind that can be exported', () => {
  const folder = 'tests/browser/fixtures/releases';
  const keys = readdirSync(at(folder)).flatMap(release =>
    Object.keys(JSON.parse(read(`${folder}/${release}/storage.json`))),
  );
  // early-storage.spec.mjs uses this one, which has the room's keys.
  keys.push(...Object.keys(JSON.parse(read('tests/browser/fixtures/storage-0.3.0.json'))));
  const sampled = new Set(keys.map(key => identify(key).kind));
  assert.deepEqual(
    keys.filter(key => !identify(key).kind),
    [],
  );
  assert.deepEqual(
    KINDS.filter(kind => !kind.staysHere && !sampled.has(kind)).map(({ key }) => key),
    UNRELEASED,
  );
});

test('an import never shows a key, whether its value is sound, damaged or from a newer release', async () => {
  for (const text of ['1', '{', '{"schema":2}', 7]) {
    for (const key of [...KINDS.map(sampleOf), 'dsr.quiz.04', 'dsr.<b>', 'other.key']) {
      store.clear();
      const summary = (await Backup.restore({ [key]: text })).join(' ');
      assert.doesNotMatch(summary, /dsr\.|other\.key|undefined/, key);
    }
  }
});

test('an import names each of a release’s records in words', async () => {
  for (const [key, text] of Object.entries(RELEASED)) {
    if (key.startsWith('dsr.history.') || identify(key).kind.staysHere) continue;
    store.clear();
    const summary = (await Backup.restore({ [key]: text })).join(' ');
    const isOtherVote = key.startsWith('dsr.version.debate.');
    assert.match(summary, isOtherVote ? /^Added to “Other versions”: / : /^Imported from the backup: /, key);
    assert.doesNotMatch(summary, /dsr\.|undefined|Skipped/, key);
  }
});

test('a key from a newer release is imported, and is in the next backup', async () => {
  const backup = { 'dsr.quiz.04': '{"schema":1}' };
  assert.deepEqual(await Backup.restore(backup), ['Imported from the backup: data from a newer release.']);
  assert.deepEqual(Backup.entries(), backup);
});

test('that the reader saw a race’s answer is backed up and imported', async () => {
  const backup = { 'dsr.show.race.09.1': '1' };
  assert.deepEqual(await Backup.restore(backup), ['Imported from the backup: your settings and place in the book.']);
  assert.deepEqual(Backup.entries(), backup);
});

test('the essays read in two browsers are combined and counted', async () => {
  store.set('dsr.essays', '{"schema":1,"essays":["04"]}');
  const backup = { 'dsr.essays': '{"schema":1,"essays":["09","04"]}' };
  assert.deepEqual(await Backup.restore(backup), ['Imported from the backup: essays read.']);
  assert.deepEqual(tallies(Backup.entries()), ['2 essays read']);
});

const WORKSHEET = '{"schema":1,"design":"04-retry-storm","committed":null}';

test('an imported worksheet takes the place of a damaged one, which is set aside and reported', async () => {
  store.set('dsr.worksheet.04', '{');
  const summary = await Backup.restore({ 'dsr.worksheet.04': WORKSHEET });
  assert.match(summary.join(' '), /set aside: worksheet 04\./);
  assert.deepEqual(['dsr.worksheet.04', 'dsr.worksheet.04.unread'].map(store.get), [WORKSHEET, '{']);
});

test('an import reports setting aside a record of another kind', async () => {
  store.set('dsr.debate.10', '{');
  const summary = await Backup.restore({ 'dsr.debate.10': RELEASED['dsr.debate.10'] });
  assert.match(summary.join(' '), /set aside: debate 10\./);
});

test('an import leaves a worksheet from a newer release, and says so', async () => {
  const local = { 'dsr.worksheet.04': '{"schema":2}', 'dsr.worksheet.04.unread': 'earlier' };
  for (const [key, text] of Object.entries(local)) store.set(key, text);
  assert.deepEqual(await Backup.restore({ 'dsr.worksheet.04': WORKSHEET }), [
    'The backup contains nothing new.',
    'Skipped worksheet 04: this browser’s version is from a newer release. Keep the file.',
  ]);
  assert.deepEqual(Backup.entries(), local);
});

test('each different value that is set aside is kept once', () => {
  for (const text of ['a', 'b', 'b', 'a', 'c']) {
    store.set('dsr.read', text);
    store.setAside('dsr.read');
  }
  store.remove('dsr.read');
  assert.deepEqual(Backup.entries(), { 'dsr.read.unread': 'a', 'dsr.read.2.unread': 'b', 'dsr.read.3.unread': 'c' });
  for (const key of store.keys()) assert.equal(identify(key).kind.key, 'KEY.unread');
});

test('a worksheet with a part that isn’t an object is skipped, and the rest is imported', async () => {
  const skipped = 'Skipped as damaged, or too new for this book: worksheet 04.';
  for (const damage of [{ answers: { a: null } }, { answers: 7 }, { verdict: null }]) {
    store.clear();
    store.set('dsr.worksheet.04', WORKSHEET);
    const damaged = { 'dsr.worksheet.04': JSON.stringify({ ...JSON.parse(WORKSHEET), ...damage }) };
    const backup = { 'dsr.debate.10': RELEASED['dsr.debate.10'], ...damaged };
    assert.deepEqual(await Backup.restore(backup), ['Imported from the backup: debate 10.', skipped]);
    assert.deepEqual(await Backup.restore(damaged), ['The backup contains nothing new.', skipped]);
    assert.equal(store.get('dsr.worksheet.04'), WORKSHEET);
  }
});
