// @ts-check
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

const ROOT = new URL('../../', import.meta.url);
const TOKENS = 'theme/css/tokens.css';

/**
 * Features that are missing from at least one of the minimum browsers in src/how-to-use.md. According to MDN's
 * compatibility data, those minimums come from DecompressionStream and lookbehind (Safari), color-mix() (Chrome) and
 * :has() (Firefox).
 */
const TOO_NEW =
  /light-dark\(|@scope|@starting-style|text-decoration: *[\w-]+ [\w.]|\(from (var|#)|\.(checkVisibility|groupBy|withResolvers|fromAsync|fromBase64|isSubsetOf|randomUUID)\(|URL\.(canParse|parse)\(|AbortSignal\.any|requestIdleCallback\(/;

/** @param {string} path */
const read = path => readFileSync(new URL(path, ROOT), 'utf8');

for (const folder of ['theme', 'crates']) {
  test(`no script or style sheet in ${folder} uses a feature that a supported browser lacks`, () => {
    const paths = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' })
      .map(name => `${folder}/${name}`)
      .filter(path => /\.(css|js)$/.test(path) && path !== TOKENS);
    assert.notEqual(paths.length, 0);
    const uses = paths.flatMap(path => {
      const feature = TOO_NEW.exec(read(path))?.[0];
      return feature ? [`${path} uses ${feature}`] : [];
    });
    assert.deepEqual(uses, []);
  });
}

test('every light-dark() colour has a fallback with the same values', () => {
  const css = read(TOKENS);
  const fallbacks = [...css.matchAll(/(--[\w-]+): light-dark\((#\w+), (#\w+)\)/g)].map(
    ([, name, light, dark]) => `${name}: var(--if-light, ${light}) var(--if-dark, ${dark});`,
  );
  assert.notEqual(fallbacks.length, 0);
  const missing = fallbacks.filter(fallback => !css.includes(fallback));
  assert.deepEqual(missing, []);
});
