// Turns a page's sections into the places that a result can lead to.
import { wordsOf } from './words.js';

/** @param {string} url */
export const pageOf = url => url.split('#')[0];

/** The number of the design or drill that a page belongs to. @param {string} url */
export const numberOf = url => /\d\d/.exec(url)?.[0] ?? '';

/** Whether it holds a drill's debrief, which is all that is indexed of a drill. @param {SearchPage} page */
export const isDrill = ({ url }) => /^drills\/\d/.test(url);

/** @param {SearchPage} page @param {boolean} isFirst @returns {SearchPlace['kind']} */
function kindOf({ url, neutralTitle }, isFirst) {
  if (neutralTitle) return 'Essay';
  if (url.startsWith('designs/')) return 'Design';
  if (url.startsWith('blocks/')) return 'Primer';
  return url === 'glossary.html' && !isFirst ? 'Term' : 'Page';
}

/** A glossary entry is "Also: NAMES. DEFINITION See LINK." @param {string} text */
function termOf(text) {
  const [alsoLine, otherNames] = text.match(/^Also: (.*?)\.\s/) ?? ['', ''];
  return { otherNames: otherNames.split(', '), body: text.slice(alsoLine.length).replace(/\s*See [^.]*\.$/, '') };
}

/** @param {SearchPage} page @param {SearchSection} section @param {boolean} isFirst @returns {SearchPlace} */
function placeOf(page, { anchor, title: heading, body: text, sources = '', read, isFold }, isFirst) {
  const kind = kindOf(page, isFirst);
  const { otherNames, body } = kind === 'Term' ? termOf(text) : { otherNames: [], body: text };
  const chapter = page.path.at(-1) ?? '';
  // Only the chapter's name has a design's number.
  const title = isFirst && chapter.endsWith(heading) ? chapter : heading;
  return {
    url: `${page.url}#${anchor}`,
    kind,
    title,
    names: [...new Set([title, heading, ...otherNames])].map(wordsOf).filter(words => words.length),
    isTop: kind === 'Term' || (isFirst && (!page.url.startsWith('designs/') || page.url.endsWith('/index.html'))),
    isFold,
    breadcrumbs: kind === 'Term' ? [] : page.path.filter(part => part !== title && part !== heading),
    body,
    indexed: { title: heading, body: `${text} ${sources}`, breadcrumbs: [...page.path, heading].join(' ') },
    read,
    essay: page.neutralTitle ? { claim: page.sections[0].title, neutralTitle: page.neutralTitle } : undefined,
  };
}

/** @param {SearchPage} page @returns {SearchPlace[]} */
export function placesOf(page) {
  if (!isDrill(page)) {
    const sections = page.sections.filter((section, i) => i === 0 || section.body);
    return sections.map((section, i) => placeOf(page, section, i === 0));
  }
  return page.sections.map(({ anchor, title, ...text }) => ({
    ...placeOf(page, { anchor: anchor || 'debrief', title: title || 'Debrief', ...text }, false),
    kind: 'Debrief',
    breadcrumbs: [`Drill ${numberOf(page.url)}`],
  }));
}
