// Typesets the captured chapters with Chromium. A first pass finds the page numbers for the contents.
import { PDFDocument } from 'pdf-lib';
import { fill, resolveLinks } from './capture.mjs';
import { openDocument } from './document.mjs';
import { contentsList, cover, escape, titlePage } from './front-matter.mjs';
import { FIELD_URL, addBookmarks, addFormFields, pageNumbers } from './pdf-objects.mjs';
import { step } from './step.mjs';

/** @typedef {import('./main.mjs').Edition} Edition */

/** The width of the text block in CSS pixels: A4, less the margins in styles/pdf.css. */
const TEXT_WIDTH = Math.floor((166 / 25.4) * 96);

/** Gives each chapter a named page, whose header says where the reader is. @param {import('./contents.mjs').Entry[]} entries @returns {string[][]} */
function runningHeads(entries, parent = '') {
  return entries.flatMap(({ title, path, children }) => [
    ...(path ? [[path, parent ? `${parent} · ${title}` : title]] : []),
    ...runningHeads(children, path ? title : ''),
  ]);
}

/** @param {Edition} edition */
function body(edition) {
  const ids = new Set(edition.chapters.flatMap(chapter => chapter.sections.flatMap(section => section.ids)));
  const heads = new Map(runningHeads(edition.contents).map(([path, head]) => [path, head]));
  const chapters = edition.chapters.map(({ id, path, sections, figures, formulas }) => {
    const text = resolveLinks(sections.map(section => section.xhtml).join(''), target =>
      ids.has(target) ? `#${target}` : undefined,
    );
    const withFigures = fill(text, 'figure', index =>
      figures[index].wide.replace('<svg', `<svg role="img" aria-label="${escape(figures[index].description)}"`),
    );
    const head = JSON.stringify(heads.get(path)).replaceAll('<', '\\3c ');
    return `<style>@page page-${id} { @top-right { content: ${head}; } }</style>
      <div style="page: page-${id}">${fill(withFigures, 'formula', index => formulas[index].html)}</div>`;
  });
  // Chromium records an id's position only if something links to it, and the bookmarks and `paginate` need these.
  const located = [
    'about',
    'contents',
    ...edition.chapters.flatMap(({ headings, sections }) => [
      ...headings.map(heading => heading.id),
      ...sections.map(section => section.ids[0]),
    ]),
  ];
  return `${cover(edition)}${titlePage(edition)}
    <nav class="chapter contents" id="contents"><h1>Contents</h1>${contentsList(edition.contents)}</nav>
    ${chapters.join('')}<div hidden>${located.map(id => `<a href="#${id}"></a>`).join('')}</div>`;
}

/** Runs in the document. Turns each blank into a link, whose rectangle Chromium records. @param {string} url */
function markFields(url) {
  for (const field of document.querySelectorAll('.field')) {
    const link = Object.assign(document.createElement('a'), { className: field.className });
    link.href = `${url}?${new URLSearchParams({ description: field.getAttribute('title') ?? '', lines: String(field.children.length) })}`;
    link.append(...field.childNodes);
    field.replaceWith(link);
  }
}

/** Runs in the document. Chromium would shrink every page to fit one wide element. @param {number} width */
function findTooWide(width) {
  return [...document.querySelectorAll('.chapter :is(table, pre, p, li, h1, h2, h3, svg[role], .katex .base)')]
    .filter(
      part =>
        part.getBoundingClientRect().left + Math.max(part.scrollWidth, part.getBoundingClientRect().width) > width + 2,
    )
    .map(
      part =>
        `${part.closest('.chapter')?.parentElement?.querySelector('h1')?.textContent}: “${part.textContent.trim().slice(0, 60)}”`,
    );
}

/**
 * Runs in the document. Moves results to a left-hand page, so that they never face their questions, and then fills
 * in the contents. Chromium treats `break-before: left` as an ordinary page break.
 * @param {Record<string, number>} numbers Each id's page in the first pass.
 */
function paginate(numbers) {
  /** @type {number[]} */
  const inserted = [];
  const finalPage = (/** @type {string} */ id) => numbers[id] + inserted.filter(page => page <= numbers[id]).length;
  for (const results of document.querySelectorAll('.results')) {
    if (finalPage(results.id) % 2 === 0) continue;
    results.insertAdjacentHTML('beforebegin', '<section class="chapter"><p class="summary">Your notes</p></section>');
    inserted.push(numbers[results.id]);
  }
  for (const link of document.querySelectorAll('.contents .page > a')) {
    link.setAttribute('data-page', String(finalPage(link.getAttribute('href')?.slice(1) ?? '')));
  }
}

/** @param {import('playwright-core').Browser} browser @param {string} base @param {Edition} edition */
async function layOut(browser, base, edition) {
  const screen = { viewport: { width: TEXT_WIDTH, height: 1000 } };
  const tab = await openDocument(browser, base, edition.title, body(edition), screen);
  await tab.evaluate(markFields, FIELD_URL);
  const tooWide = await tab.evaluate(findTooWide, TEXT_WIDTH);
  if (tooWide.length)
    throw new Error(`these are wider than the page; shorten or split them:\n  ${tooWide.join('\n  ')}`);
  // Placeholders give the contents their final layout.
  await tab.$$eval('.contents .page > a', links => links.forEach(link => link.setAttribute('data-page', '0')));
  return tab;
}

/** @param {import('playwright-core').Page} tab @param {{tagged: boolean}} options */
async function print(tab, { tagged }) {
  const bytes = await tab.pdf({ preferCSSPageSize: true, printBackground: true, tagged });
  return PDFDocument.load(bytes, { updateMetadata: false, parseSpeed: Infinity });
}

/** @param {import('playwright-core').Browser} browser @param {string} base @param {Edition} edition */
export async function makePdf(browser, base, edition) {
  const tab = await step('lay out the PDF', () => layOut(browser, base, edition));
  await step("number the PDF's pages", async () =>
    tab.evaluate(paginate, pageNumbers(await print(tab, { tagged: false }))),
  );
  const pdf = await step('print the PDF', () => print(tab, { tagged: true }));
  await step('close a tab', () => tab.close());

  addBookmarks(pdf, edition);
  await addFormFields(pdf);
  pdf.setTitle(edition.title, { showInWindowTitleBar: true });
  pdf.setAuthor(edition.authors.join(', '));
  pdf.setSubject(edition.description);
  return pdf.save({ updateFieldAppearances: false, objectsPerTick: Infinity });
}
