// @ts-check
// Runs the page's import on the cases that `dsr import` also passes.
import { readFileSync } from 'node:fs';
import { parse } from 'smol-toml';
import { CHOOSE, zipOf } from '../learner.mjs';
import { expect, test } from '../test.mjs';

const cases = JSON.parse(readFileSync(new URL('../../../crates/dsr/tests/merge-cases.json', import.meta.url), 'utf8'));

for (const { name, local, imported, asks, expected } of cases) {
  test(name, async ({ learner }) => {
    await learner.open(CHOOSE);
    await learner.import(zipOf(local));
    const { conflicts } = await learner.import(zipOf(imported));
    expect(conflicts.length > 0).toBe(asks);
    const { files } = await learner.export();
    for (const [path, contents] of Object.entries(expected)) {
      if (typeof contents === 'string') expect(files[path]).toBe(contents);
      else expect(parse(files[path])).toMatchObject(contents);
    }
  });
}
