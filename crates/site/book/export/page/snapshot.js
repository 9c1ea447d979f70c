// Makes a static version of the open page, in XHTML. It starts from the markup as served, which is complete without
// scripts, and takes only computed results from the live page.
import { late } from '../../../../../theme/js/common/late.js';
import { all, element, one, retag, unwrap } from './dom.js';
import { adaptDrill } from './drills.js';
import { addStarters } from './exercises.js';
import { extractFigures } from './figures.js';
import { replaceForms } from './forms.js';
import { extractFormulas } from './formulas.js';
import { adaptFrontPage } from './front-page.js';
import { adaptLibraries } from './libraries.js';
import { anchor, rewriteLinks } from './links.js';
import { moveSpoilers, replaceGates, splitSections } from './spoilers.js';
import { replaceWithStills } from './stills.js';

/**
 * @typedef {object} Snapshot
 * @property {string} title
 * @property {{xhtml: string, ids: string[]}[]} sections Each starts a new page.
 * @property {{title: string, id: string}[]} headings
 * @property {import('./figures.js').Figure[]} figures One for each `<!--figure N-->`.
 * @property {{html: string, mathml: string}[]} formulas One for each `<!--formula N-->`.
 */

const WEB_ONLY =
  'script, template, button, dialog, [hidden], .needs-script, .tabs, .reading-path, .cta, .ways-in, .room, .as-of a, .brief-end, .figure-run, .figure-table, ' +
  '.essay-ending, .prompts-optional, .calculator-fold > summary, .interactive summary, .former-question, .map-wrapper, .boring, .blockquote-tag-title svg';
const KEPT_ATTRIBUTES = new Set([
  'id',
  'class',
  'href',
  'title',
  'lang',
  'colspan',
  'rowspan',
  'scope',
  'start',
  'style',
]);
/** Tables with this many columns get smaller type. */
const MANY_COLUMNS = 5;

const serialise = (/** @type {Node} */ node) => new XMLSerializer().serializeToString(node);

/** @param {HTMLElement} main */
async function highlightCode(main) {
  const blocks = all(main, 'pre > code[class*=language-]:not(.language-text, .language-console)');
  if (!blocks.length) return;
  await late.script(document.documentElement.dataset.highlight ?? '');
  const { hljs } = /** @type {any} */ (window);
  for (const code of blocks) {
    const language = /language-([\w+-]+)/.exec(code.className)?.[1];
    if (hljs.getLanguage(language)) code.innerHTML = hljs.highlight(language, code.textContent).value;
  }
}

/** Lets a long name wrap between its words, so that its column can be narrow. @param {HTMLElement} code */
function allowBreaks(code) {
  const words = code.textContent.split(/(?<=\w(?:[_./(]|::))(?=\w)/);
  code.replaceChildren(...words.flatMap((word, index) => (index ? [element('wbr', ''), word] : [word])));
}

/** Paper has no notes to hover over, so a mark includes the page or section that it cites. @param {HTMLElement} main */
function writeCitationMarks(main) {
  for (const name of all(main, '.cites:has(.cite) .cite-text')) name.remove();
  for (const mark of all(main, '.cite')) {
    const { number, place } = mark.dataset;
    mark.textContent = place ? `[${number}, ${place}]` : `[${number}]`;
  }
}

/** Reduces the markup to what every e-reader understands. @param {HTMLElement} main */
function simplify(main) {
  for (const wrapper of all(main, 'noscript, a.header')) unwrap(wrapper);
  for (const summary of all(main, 'summary')) retag(summary, 'p', 'summary');
  for (const details of all(main, 'details')) retag(details, 'div', 'details');
  for (const data of all(main, 'data')) retag(data, 'span');
  for (const custom of all(main, '*').filter(part => part.localName.includes('-') && part instanceof HTMLElement))
    retag(custom, 'div', custom.localName);
  for (const code of all(main, 'table code')) allowBreaks(code);
  for (const row of all(main, 'tr'))
    if (row.children.length >= MANY_COLUMNS) row.closest('table')?.classList.add('many-columns');
}

/** @param {HTMLElement} main */
function removeWebAttributes(main) {
  for (const part of all(main, '*')) {
    for (const name of part.getAttributeNames()) if (!KEPT_ATTRIBUTES.has(name)) part.removeAttribute(name);
  }
}

/** @param {import('./links.js').Context} context @returns {Promise<Snapshot>} */
export async function snapshot(context) {
  const served = new DOMParser().parseFromString(await (await fetch(location.href)).text(), 'text/html');
  const main = element('main', '', ...one(served, 'main').childNodes);
  for (const wrapper of all(main, '.not-in-print')) unwrap(wrapper);
  await replaceWithStills(main, context.siteUrl);
  await addStarters(main);
  adaptFrontPage(main);
  adaptDrill(main);
  adaptLibraries(main);
  for (const part of all(main, WEB_ONLY)) part.remove();
  writeCitationMarks(main);
  replaceGates(main);
  moveSpoilers(main);
  replaceForms(main);
  const formulas = extractFormulas(main);
  simplify(main);
  await highlightCode(main);
  const unsupported = main.querySelector('input, select, textarea, img, canvas, iframe, video');
  if (unsupported)
    throw new Error(
      `<${unsupported.localName}> has no static version. Give it the class needs-script to omit it, or handle it in crates/site/book/export/page`,
    );

  // Figures have computed styles only while they are in the document.
  one(document, 'main').replaceWith(main);
  document.documentElement.style.setProperty('--paper', '#fff');
  const figures = extractFigures(main, anchor(context.path));
  rewriteLinks(main, context);
  removeWebAttributes(main);

  const title = one(main, 'h1').textContent;
  const headings = all(main, 'h2[id]')
    .filter(heading => !heading.closest('.sources'))
    .map(({ id, textContent }) => ({ id, title: textContent }));
  const sections = splitSections(main);
  sections.forEach((section, index) => {
    section.id = anchor(context.path, index ? `results-${index}` : '');
  });
  return {
    title,
    headings,
    figures,
    formulas,
    sections: sections.map(section => ({
      xhtml: serialise(section),
      ids: [section, ...all(section, '[id]')].map(({ id }) => id).filter(Boolean),
    })),
  };
}
