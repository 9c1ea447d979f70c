// Finds a page by the name that the site, the terminal or an instructor gives it, such as "lab 4" or "04/operate".
import { stem } from './words.js';

/** These may be added to any name: "design review 2", "the lab of design 04". */
const OPTIONAL = new Set(['design', 'for', 'of', 'page', 'the']);
/** A query with any other character is a formula or a quantity, such as "R=2" or "10%". */
const NAME = /^[\p{L}\d\s/_.,:#'’()-]+$/u;
/** A step as the terminal writes it, whole or half-typed: "04/op". */
const STEP = /^(\d+)\/(\p{L}+)$/u;
/** What goes with a design's number, by the page's file name. @type {Record<string, string[]>} */
const DESIGN_PAGES = {
  index: ['', 'brief', 'chapter'],
  evaluate: ['predict'],
  exercise: ['exercise'],
  discuss: ['discuss', 'discussion'],
  debrief: ['debrief', 'essay'],
};

/** What the spellings of a name share: their words in any order, and their numbers without zeros. @param {string} name */
function keyOf(name) {
  const words = (name.toLowerCase().match(/\p{L}+/gu) ?? []).filter(word => !OPTIONAL.has(word));
  return [...words.map(stem).toSorted(), ...(name.match(/\d+/g) ?? []).map(Number)].join(' ');
}

/** The names of a design's page, or of a section of one. @param {string} url @param {boolean} isFirst */
function designNames(url, isFirst) {
  const [, number, slug, file, anchor] = /^designs\/(\d+)-([^/]+)\/(\w+)\.html#?(.*)/.exec(url) ?? [];
  if (!number) return [];
  const [, step, kind] = /^(\d)--(\w+)$/.exec(anchor) ?? [];
  const [, tool] = /^the-(lab|worksheet)$/.exec(anchor) ?? [];
  const words = [
    ...(isFirst ? (DESIGN_PAGES[file] ?? []) : []),
    ...(isFirst && file === 'index' ? [slug] : []),
    ...(file === 'evaluate' && tool ? [tool] : []),
    ...(file === 'exercise' && kind ? [kind, `${kind} step`, `exercise ${kind}`, `step ${step}`] : []),
  ];
  return words.map(word => `${number} ${word}`);
}

/** @param {ListedPage} page */
function listedNames({ url, title, names = [] }) {
  const [, folder, number] = /^(drills|reviews|reality)\/r?(\d+)/.exec(url) ?? [];
  const kinds = folder === 'reality' ? ['r', 'reality check', 'reality check r'] : folder ? [folder] : [];
  const bare = title.replace(/^(Review |R)?\d+:? /, '');
  return [...names, ...kinds.map(kind => `${kind} ${number}`), title, bare];
}

/** @param {ListedPage} page @returns {SearchPlace} */
function listedPlace({ url, title, warning }) {
  return {
    url,
    kind: 'Page',
    title: url.startsWith('drills/') ? `Drill ${title}` : title,
    names: [],
    isTop: true,
    breadcrumbs: warning ? [warning] : [],
    body: '',
    indexed: { title: '', body: '', breadcrumbs: '' },
  };
}

/** @param {string} text @param {SearchPlace[]} places */
function stepStartingWith(text, places) {
  const [, number, start] = STEP.exec(text.toLowerCase()) ?? [];
  if (!number) return undefined;
  const step = new RegExp(`^designs/0*${Number(number)}-[^/]+/exercise\\.html#\\d--${start}`);
  return places.find(({ url }) => step.test(url));
}

/**
 * Returns the function that looks a name up.
 * @param {SearchPlace[]} places in the order of their pages
 * @param {ListedPage[]} listed
 */
export function pageNames(places, listed) {
  /** @type {Map<string, SearchPlace>} */
  const byKey = new Map();
  /** @param {string[]} names @param {SearchPlace} place */
  const add = (names, place) => names.map(keyOf).forEach(key => byKey.has(key) || byKey.set(key, place));
  for (const [i, place] of places.entries()) {
    const isFirst = !places[i - 1]?.url.startsWith(place.url.replace(/#.*/, '#'));
    add(designNames(place.url, isFirst), place);
    if (place.kind === 'Design' && place.isTop) add([place.title], place);
  }
  for (const page of listed) {
    const place = listedPlace(page);
    add([...listedNames(page), place.title], place);
  }
  // An assessed design has no essay to offer, so its brief stands in.
  for (const place of places.filter(({ kind, isTop }) => kind === 'Design' && isTop))
    add(designNames(place.url.replace('/index.', '/debrief.'), true), place);
  // "04/predict" is the step, and "04 predict" is the page.
  return (/** @type {string} */ text) =>
    NAME.test(text) ? (stepStartingWith(text, places) ?? byKey.get(keyOf(text))) : undefined;
}
