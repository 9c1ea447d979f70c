// Renders what a search found.
import { button, count, make } from '../common/make.js';
import { excerpt } from './excerpt.js';
import { find, openBook } from './finder.js';

const RESULTS_ABOVE_DEBRIEFS = 3;

/** @param {string} url @param {string} text */
const link = (url, text) => make('a', { href: document.documentElement.dataset.root + url }, text);

/** @param {SearchPlace} place @param {string[]} keywords */
function resultItem({ url, title, kind, breadcrumbs, body }, keywords) {
  const where = make('span', {}, make('span', { className: 'kind' }, kind), ...breadcrumbs.map(part => ` · ${part}`));
  return make('li', { className: 'search-result' }, link(url, title), where, excerpt(body, keywords));
}

/** Shows names only, because a heading or an excerpt would state the lesson. @param {import('./debriefs.js').Debrief[]} debriefs */
function relatedItem(debriefs) {
  const summary = make('summary', {}, `Show ${count(debriefs.length, 'related debrief')} (with spoilers)`);
  const rows = debriefs.map(({ name, page }) => {
    const links = [link(page.replace('debrief.html', 'exercise.html'), 'Exercise'), link(page, 'Debrief')];
    for (const each of links) each.setAttribute('aria-label', `${each.textContent}, ${name}`);
    return make('div', {}, make('span', {}, name), ...links);
  });
  return make('li', { className: 'search-related' }, make('details', {}, summary, ...rows));
}

/** @param {string} query @param {import('./finder.js').Found} found @param {(query: string) => void} searchFor */
function statusOf(query, { places, hasMore, related, missing, suggestion }, searchFor) {
  const offer = suggestion && [' Did you mean ', button(suggestion, () => searchFor(suggestion), 'link'), '?'];
  if (!places.length && !related.length) return [`Nothing found for “${query}”.`, ...(offer || [' Try other words.'])];
  const results = hasMore ? `${places.length} or more results` : count(places.length, 'result');
  const words = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(missing.map(word => `“${word}”`));
  return [
    places.length ? `${results} found.` : 'Found only in debriefs.',
    words && make('strong', {}, ` No match for ${words}.`),
    ...(offer || []),
  ];
}

/**
 * Returns the function that runs a query. The index's scripts must have loaded.
 * @param {(query: string) => void} searchFor called when the reader accepts a suggestion
 */
export function createSearch(searchFor) {
  const book = openBook(window.search, dsr.debriefs);
  return (/** @type {string} */ query) => {
    const found = find(book, query);
    const items = found.places.map(place => resultItem(place, found.keywords));
    if (found.related.length) items.splice(RESULTS_ABOVE_DEBRIEFS, 0, relatedItem(found.related));
    return { status: statusOf(query, found, searchFor), items };
  };
}
