// Firefox gives each page on disk its own storage, which the store merges with the shared one as the page loads.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import './blank-page.mjs';

const comment = (id, text, ...edits) => ({ id, target: 'total', text, edits });
const review = (...comments) => JSON.stringify({ schema: 1, comments });

let pageCount = 0;

/** Loads a page that has a `stale` value for a key, and returns its value after it has received the `shared` one. */
async function synced(key, stale, shared) {
  const storage = new Map([[key, stale]]);
  const listeners = {};
  const contentWindow = { postMessage() {} };
  Object.assign(globalThis, {
    location: new URL('file:///book/index.html'),
    addEventListener: (type, listener) => (listeners[type] = listener),
    dispatchEvent() {},
    StorageEvent: Event,
  });
  Object.defineProperty(globalThis, 'localStorage', {
    configurable: true,
    value: { getItem: name => storage.get(name) ?? null, setItem: (name, text) => storage.set(name, text) },
  });
  Object.assign(document, { createElement: () => ({ contentWindow }), body: { append() {} } });
  document.documentElement.dataset.root = './';
  const { store } = await import(`../../theme/js/common/store.js?page=${++pageCount}`);
  listeners.message({ source: contentWindow, data: { dsr: 'kept', kept: { [key]: shared } } });
  return store.get(key);
}

test('a stale page does not lose, duplicate or restore a review comment', async () => {
  const stale = review(comment('a', 'Kept', '1'), comment('b', 'Old wording', '2'), comment('c', 'Deleted later', '3'));
  const shared = review(
    comment('a', 'Kept', '1'),
    comment('b', 'New wording', '2', '4'),
    comment('c', '', '3', '5'),
    comment('d', 'Added', '6'),
  );
  assert.equal(await synced('dsr.review.01', stale, shared), shared);
});

test('the pages read on either side stay read', async () => {
  const merged = await synced('dsr.read', '{"pages":["a","b"]}', '{"pages":["b","c"]}');
  assert.deepEqual(JSON.parse(merged).pages, ['b', 'c', 'a']);
});

test('a stale page does not shorten or extend the moves of a race', async () => {
  const win = (...moves) => JSON.stringify({ schema: 1, moves, won: '2026-01-01T00:00:00Z', solution_shown: false });
  const shared = win('RunA', 'RunA', 'ExpireLease', 'RunA');
  assert.equal(await synced('dsr.race.09.1', win('RunB'), shared), shared);
});
