// @ts-check
// The designs under test, with their pages, steps and worksheets.
import { readdirSync } from 'node:fs';
import { BOOK, chosen } from './book.mjs';
import { dataOf } from './learner.mjs';

export const DATE = '2026-11-01T00:00:00Z';

/** A design's pages, and the names under which it is stored. @param {string} folder */
function designIn(folder) {
  const number = folder.slice(0, 2);
  return {
    folder,
    number,
    steps: dataOf(folder).steps.map(({ kind }) => `${number}/${kind}`),
    worksheetKey: `dsr.worksheet.${number}`,
    /** @param {string} name */
    page: name => `designs/${folder}/${name}.html`,
    /** A stored worksheet, which is blank apart from `fields`. */
    worksheet: (fields = {}) =>
      JSON.stringify({
        schema: 1,
        design: folder,
        updated: DATE,
        committed: null,
        answers: {},
        verdict: {},
        ...fields,
      }),
  };
}

const folders = readdirSync(`${BOOK}/designs`)
  .filter(name => /^\d\d-[^.]+$/.test(name))
  .sort();
const sample = folders.filter(folder => chosen(`designs/${folder}`));

/** The designs under test. */
export const DESIGNS = sample.map(designIn);

/** Two designs for the tests that need any two, even if the sample has only one. */
export const [FIRST, SECOND] = [...new Set([...sample, ...folders])].slice(0, 2).map(designIn);
