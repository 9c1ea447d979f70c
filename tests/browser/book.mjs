// @ts-check
// The built book under test, and which of its pages the tests open. See docs/testing.md for the variables.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

export const ROOT = join(import.meta.dirname, '../../');
export const BOOK = resolve(ROOT, process.env.BOOK ?? 'target/book');
if (!existsSync(join(BOOK, 'toc.html'))) {
  throw new Error(`There is no built book in ${BOOK}. Run \`cargo book build\`, or set BOOK to a book's folder.`);
}

/** The book's address when it is opened from disk. */
export const ON_DISK = `${pathToFileURL(BOOK).href}/`;

/** Where cargo puts `dsr`, `learn` and `room`. */
export const PROGRAMS = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? 'target', 'debug');

/** Whether to test every page and design, rather than a sample. */
export const EVERYTHING = process.env.EACH === 'all';

/** By default, the sample has one design about load and one about replication. */
const DESIGNS = process.env.DESIGNS?.split(' ') ?? (EVERYTHING ? undefined : ['04', '08']);

/** Whether a page is tested: all are, except those of the designs outside the sample. @param {string} path */
export function chosen(path) {
  const number = path.match(/^designs\/(\d+)-/)?.[1];
  return !DESIGNS || !number || DESIGNS.includes(number);
}

/** A page's markup. @param {string} path */
export const htmlOf = path => readFileSync(join(BOOK, path), 'utf8');

const listed = [...htmlOf('toc.html').matchAll(/<a [^>]*?href="(?:\.\/)?([^":#]+\.html)[#"]/g)].map(([, path]) => path);

/** The pages that mdBook adds to the book's own. */
export const EXTRA_PAGES = ['404.html', 'print.html', 'toc.html'];

/** The chosen pages, in the order of the contents, without `EXTRA_PAGES`. */
export const PAGES = [...new Set(['index.html', ...listed])].filter(
  path => chosen(path) && !EXTRA_PAGES.includes(path),
);

/** The chosen pages that contain some markup. It throws rather than let a loop define no tests. @param {string} markup */
export function pagesWith(markup) {
  const found = PAGES.filter(path => htmlOf(path).includes(markup));
  if (!found.length) throw new Error(`No page of ${BOOK} contains ${markup}`);
  return found;
}

/** Pages that are built from the same parts. A page that matches none of these is a kind of its own. */
const KINDS = [
  /^blocks\//,
  /^drills\/\d/,
  /^reviews\/\d/,
  /^reality\/r\d/,
  /^instructor\/.*-key\./,
  /^instructor\/(?!index|slides|booklet|verdict-form)/,
  /^(index|introduction)\./,
  /^(second-)?check\./,
  /^(method|rust-you-need|setup|scoring|upgrading|own-system-.*|own-workbook|numbers|products|ledger|errata)\./,
];

/** One of KINDS, the page's place in its design, or its own name. @param {string} path */
const kindOf = path => KINDS.find(pattern => pattern.test(path))?.source ?? path.replace(/^designs\/[^/]+/, 'designs');

/** The first page of each kind. @param {string[]} paths @param {(path: string) => unknown} [kind] */
export const oneOfEach = (paths, kind = kindOf) =>
  paths.filter(path => paths.find(other => kind(other) === kind(path)) === path);

/** One page of each kind, or all of them with `EVERYTHING`. @param {string[]} paths */
export const sampleOf = paths => (EVERYTHING ? paths : oneOfEach(paths));
