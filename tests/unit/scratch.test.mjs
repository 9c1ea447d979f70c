// A scratch copy is backed up with the other versions, but never exported with the answers.
import { Browser, OPERATE, code, neverAsk } from './small-book.mjs';
import { strFromU8, unzipSync } from 'fflate';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as Drafts from '../../theme/js/answers/drafts.js';
import * as Records from '../../theme/js/answers/records.js';
import * as Scratch from '../../theme/js/answers/scratch.js';
import { ofScratchCopy, ofStep } from '../../theme/js/answers/versions.js';

const PASSING = '// passing';
const texts = () =>
  ofStep(OPERATE)
    .map(({ text }) => text)
    .sort();

/** A browser that has passed the step, and has then done `work` to the scratch copy. */
async function experimenter(work) {
  const browser = new Browser();
  await browser.run(() => {
    code(PASSING);
    Records.recordVerdict(OPERATE.id, { passed: true, source: PASSING });
    work(Scratch.open(OPERATE));
  });
  return browser;
}

async function exportedText(browser) {
  const zip = await browser.export('answers');
  const files = Object.values(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  return files.map(bytes => strFromU8(bytes)).join('\n');
}

test('edits overwrite one version, and a reset keeps them, but neither is exported', async () => {
  const browser = await experimenter(copy => {
    assert.equal(copy.text, PASSING);
    for (const text of ['// idea', '// idea 1']) copy.save(text);
    assert.deepEqual(texts(), ['// idea 1']);
    Scratch.reset(OPERATE, copy);
    assert.equal(copy.text, PASSING);
    copy.save('// idea 2');
    assert.deepEqual(texts(), ['// idea 1', '// idea 2']);
  });
  const exported = await exportedText(browser);
  assert.match(exported, /\/\/ passing/);
  assert.doesNotMatch(exported, /idea/);
});

test('undoing a reset changes only the scratch copy, and keeps the edits that it replaces', async () => {
  const browser = await experimenter(copy => {
    copy.save('// idea 1');
    Scratch.reset(OPERATE, copy);
    copy.save('// idea 2');
    const listed = () => ofScratchCopy(OPERATE, copy).map(({ text }) => text);
    assert.deepEqual(listed(), ['// idea 1']);
    ofScratchCopy(OPERATE, copy)[0].restore();
    assert.deepEqual([Drafts.answer(OPERATE), copy.text, listed()], [PASSING, '// idea 1', ['// idea 2']]);
  });
  assert.doesNotMatch(await exportedText(browser), /idea/);
});

test('a scratch copy that can’t be saved needs a download, because an export would leave it out', async () => {
  // These tests have no localStorage, so every write is refused.
  await new Browser().run(() => {
    Scratch.open(OPERATE).save('// idea');
    assert.match(Drafts.storageWarning(), /so download your scratch copy first\.$/);
    code(PASSING);
    assert.match(Drafts.storageWarning(), /so export it and download your scratch copy first\.$/);
  });
});

test('an edit that overtakes another tab’s keeps both', async () => {
  const browser = await experimenter(copy => {
    const otherTab = Scratch.open(OPERATE);
    copy.save('// idea 1');
    otherTab.save('// idea 2');
    assert.ok(otherTab.conflicted);
    assert.deepEqual(texts(), ['// idea 1', '// idea 2']);
  });
  assert.doesNotMatch(await exportedText(browser), /idea/);
});

test('a backup restores the scratch copy, unless this browser has its own', async () => {
  const backup = await (await experimenter(copy => copy.save('// idea 1'))).export('all data');
  for (const [browser, inUse, listed] of [
    [new Browser(), '// idea 1', ['// idea 1']],
    [await experimenter(copy => copy.save('// idea 2')), '// idea 2', ['// idea 1', '// idea 2']],
  ]) {
    await browser.import(backup, neverAsk);
    const found = await browser.run(() => [Drafts.answer(OPERATE), Scratch.storedText(OPERATE.id), texts()]);
    assert.deepEqual(found, [PASSING, inUse, listed]);
    assert.doesNotMatch(await exportedText(browser), /idea/);
  }
});

test('a scratch copy that was restored is exported, even after it is replaced', async () => {
  const browser = await experimenter(copy => {
    copy.save('// idea');
    Scratch.reset(OPERATE, copy);
    ofStep(OPERATE)[0].restore();
    assert.equal(Drafts.answer(OPERATE), '// idea');
    code('// later');
  });
  assert.match(await exportedText(browser), /\/\/ idea/);
});
