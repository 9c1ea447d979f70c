// @ts-check
// The primers' toys. tests/browser/specs/primers.spec.mjs compares their numbers with the Rust models.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { SERVERS, place } from '../../theme/js/interactive/placement.js';
import { quorums } from '../../theme/js/interactive/quorums.js';
import { ring } from '../../theme/js/interactive/ring.js';
import { still } from '../../theme/js/interactive/toy.js';

test('the saved stills are up to date', () => {
  for (const [name, html] of Object.entries({ quorums: still(quorums), ring: still(ring) })) {
    const saved = readFileSync(new URL(`../../theme/toys/${name}.html`, import.meta.url), 'utf8');
    assert.ok(saved.replaceAll('\r\n', '\n') === html, `${name}.html is out of date; run npm run toys`);
  }
});

test("a ring moves only the removed server's keys, and virtual nodes spread them", () => {
  for (const removed of SERVERS.keys()) {
    for (const scheme of /** @type {const} */ (['ring', 'virtual'])) {
      const keys = place(scheme, removed);
      assert.deepEqual(
        keys.map(key => key.moved),
        place(scheme, null).map(key => key.server === removed),
      );
      const heirs = new Set(keys.filter(key => key.moved).map(key => key.server));
      assert.equal(heirs.size > 1, scheme === 'virtual');
    }
  }
});

test('the quorum toy tells a lucky read from a guaranteed one', () => {
  assert.match(quorums.view({ n: 5, w: 3, r: 2, choice: -1 }).sentence, /D and E.*hasn't reached/);
  assert.match(quorums.view({ n: 5, w: 3, r: 2, choice: 0 }).sentence, /not guaranteed/);
  assert.match(quorums.view({ n: 5, w: 3, r: 3, choice: -1 }).sentence, /on C\..*every choice/);
});
