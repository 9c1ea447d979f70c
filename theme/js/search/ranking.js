// Orders the places that match a query: by name first, and then by elasticlunr's score and the kind of page.
import { pageOf } from './places.js';
import { isFormOf, occurrences, stem, wordsOf } from './words.js';

/** @typedef {import('./finder.js').Book} Book */
/** @typedef {import('./query.js').Query} Query */
/** @typedef {{place: SearchPlace, tier: number, score: number}} Match */

/** Names are matched by tier, so they add little to a score. A problem's title is its symptom, and counts in full. */
const TITLE_BOOST = { section: 0.1, problem: 1 };
const REFERENCE = /^(designs\/[^/]+\/index|glossary|products|own-system-controls)\.html/;
const BIBLIOGRAPHY = 'Further reading';
const TIER = {
  setting: 0,
  exactName: 1,
  inPageName: 2,
  inTermName: 3,
  formula: 4,
  inHeading: 5,
  compound: 6,
  text: 7,
  bibliography: 8,
};
/** A page's second-best section adds this share of its score, the third the square of it, and so on. */
const FURTHER_SECTION = 0.5;
/** Fewer words than this match the headings of exercises and prompts by chance. */
const PHRASE_WORDS = 3;
/** The share of a matching problem's score that goes to the section that it says to read. */
const PROBLEM_SHARE = 0.25;
/** A glossary term that the query contains as a phrase counts like a primer. */
const NAMED_TERM_WEIGHT = 3;
/** The lowest rank, from zero, of the entry for a product that the query names. */
const PRODUCT_RANK = 2;
/** These sections of a primer or an essay touch on all of its topics, and explain none. */
const OVERVIEW = /^blocks\/.*#(questions|the-tradeoff)$|#what-to-check-at-work$/;

/** Pages that explain outrank those that set a task or run a class. @param {SearchPlace} place */
function weightOf({ kind, url, isFold }) {
  // An essay's further detail is for reference, and touches on many topics.
  if (isFold) return 1;
  if (kind === 'Primer') return 3;
  if (kind === 'Essay' || kind === 'Debrief') return 2;
  return REFERENCE.test(url) ? 1 : 0.3;
}

/** @param {SearchPlace} place @param {Query} query */
function tierOf(place, { words: typed, keywords, settings, formulas, compound }) {
  const { url, kind, title, names, isTop, breadcrumbs, body } = place;
  if (title === BIBLIOGRAPHY) return TIER.bibliography;
  if (url.startsWith('products.html') && settings.some(setting => setting.test(body))) return TIER.setting;
  /** @param {string[]} words */
  const isCalled = words =>
    names.some(name => name.length === words.length && name.every((word, i) => stem(word) === stem(words[i])));
  if (isTop && (isCalled(typed) || isCalled(keywords))) return TIER.exactName;
  // The R of a formula isn't a half-typed word.
  /** @type {typeof isFormOf} */
  const isMatch = formulas.length ? (part, word) => part === word : isFormOf;
  /** @param {string[]} words */
  const hasEveryWord = words => typed.every(word => words.some(part => isMatch(part, word)));
  if (isTop && names.some(hasEveryWord)) return kind === 'Term' ? TIER.inTermName : TIER.inPageName;
  // "Review your design" has the words of a page's name, apart from its stop word.
  /** @param {string[]} words */
  const hasEveryKeyword = words => keywords.length > 1 && keywords.every(word => words.includes(word));
  if (isTop && kind === 'Page' && names.some(hasEveryKeyword)) return TIER.inPageName;
  if (formulas.some(formula => body.search(formula) >= 0)) return TIER.formula;
  if (weightOf(place) >= 1 && names.some(hasEveryWord)) return TIER.inHeading;
  // A phrase may name both the page and the heading, as "photo store calculate" does.
  const isPhrase = typed.length >= PHRASE_WORDS && typed.some(word => names.flat().includes(word));
  if (isPhrase && hasEveryWord(wordsOf([...breadcrumbs, title].join(' ')))) return TIER.inHeading;
  // For "fanout", "fan-out" belongs above the many sections that only say "out".
  return compound && weightOf(place) >= 1 && occurrences(body, compound).length ? TIER.compound : TIER.text;
}

/** @param {Match} a @param {Match} b */
const bestFirst = (a, b) => a.tier - b.tier || b.score - a.score;

/** @param {Match[]} sections a page's matches, best first @param {Query} query */
function sectionToShow(sections, { terms }) {
  const [best] = sections;
  if (best.tier !== TIER.text) return best;
  const explaining = sections.filter(({ place, tier }) => tier === TIER.text && !OVERVIEW.test(place.url));
  // Scoring takes words one at a time, so many a "consumer" outweighs one "consumer lag".
  const withTerm = explaining.find(({ place }) => terms.some(({ phrase }) => occurrences(place.body, phrase).length));
  return withTerm ?? explaining[0] ?? best;
}

/** Keeps each page's best section. Glossary terms and products count as separate pages. @param {Match[]} matches @param {Query} query */
function onePerPage(matches, query) {
  /** @type {Map<string, Match[]>} */
  const pages = new Map();
  for (const match of matches.toSorted(bestFirst)) {
    const { url } = match.place;
    const page = /^(glossary|products)\.html/.test(url) ? url : pageOf(url);
    pages.set(page, [...(pages.get(page) ?? []), match]);
  }
  return [...pages.values()].map(sections => ({
    ...sectionToShow(sections, query),
    score: sections.reduce((sum, { score }, i) => sum + score * FURTHER_SECTION ** i, 0),
  }));
}

/**
 * A question rarely has all its words in one section, so any of them matches.
 * @param {Book} book
 * @param {string[]} keywords
 * @param {number} titleBoost
 */
function search({ engine, places }, keywords, titleBoost) {
  const fields = { body: { boost: 1 }, title: { boost: titleBoost }, breadcrumbs: { boost: 0.1 } };
  const found = engine.search({ any: keywords.map(stem) }, { bool: 'OR', expand: true, fields });
  return found.map(({ ref, score }) => ({ place: places[Number(ref)], score }));
}

/** "Start from your problem" has the reader's words for what a primer explains in its own. @param {Book} book @param {string[]} keywords */
function scoresOf(book, keywords) {
  const found = search(book, keywords, TITLE_BOOST.section);
  const scores = new Map(found.map(({ place, score }) => [place, score * weightOf(place)]));
  for (const { place, score } of search(book, keywords, TITLE_BOOST.problem)) {
    const target = pageOf(place.url) === 'problems.html' && book.places.find(({ url }) => url === place.read);
    if (target) scores.set(target, (scores.get(target) ?? 0) + PROBLEM_SHARE * score * weightOf(target));
  }
  return scores;
}

/**
 * The primers outscore a product's entry on every word but its name, although it may answer the whole question.
 * @param {SearchPlace[]} places
 * @param {Query} query
 */
function withProductRaised(places, { keywords, products }) {
  /** @param {SearchPlace} place */
  const answers = ({ title, body }) =>
    keywords.filter(word => occurrences(`${title} ${body}`, word).length).length > keywords.length / 2;
  const at = places.findIndex(place => products.includes(place) && answers(place));
  return at > PRODUCT_RANK ? places.toSpliced(at, 1).toSpliced(PRODUCT_RANK, 0, places[at]) : places;
}

/** @param {Book} book @param {Query} query */
export function rank(book, query) {
  if (!query.words.length) return [];
  const scores = scoresOf(book, query.keywords);
  for (const place of new Set(query.terms.map(term => term.place)))
    scores.set(place, NAMED_TERM_WEIGHT * (scores.get(place) ?? 0));
  const matches = book.places
    .map(place => ({ place, tier: tierOf(place, query), score: scores.get(place) ?? 0 }))
    .filter(({ tier, score }) => tier < TIER.text || score > 0);
  const places = onePerPage(matches, query)
    .toSorted(bestFirst)
    .map(({ place }) => place);
  return withProductRaised(places, query);
}
