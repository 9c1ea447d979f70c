// Reads the reader's table of contents from the built book.
import { openTab } from './browser.mjs';
import { step } from './step.mjs';

/**
 * A page, or a part of the book if it has no path.
 * @typedef {{title: string, path?: string, children: Entry[]}} Entry
 */
/** @typedef {Entry & {path: string}} Page */

const isForInstructors = (/** @type {Entry} */ { title, path }) =>
  path ? /^instructor\/|\/facilitate\.html$/.test(path) : title === 'Teach';

/** Its claims would give away every design on the book's first pages. */
const LIST_OF_ESSAYS = 'essays.html';

/** Runs in `toc.html`. @returns {Entry[]} */
function parseContents() {
  /** @param {Element | null} list @returns {Entry[]} */
  function entries(list) {
    /** @type {Entry[]} */
    const all = [];
    let part = all;
    for (const item of list?.children ?? []) {
      const link = item.querySelector(':scope > span > a');
      const title = (link ?? item).textContent.trim();
      if (item.matches('.spacer')) part = all;
      else if (item.matches('.part-title')) all.push({ title, children: (part = []) });
      else if (link)
        part.push({
          title,
          path: link.getAttribute('href') ?? '',
          children: entries(item.querySelector(':scope > ol')),
        });
    }
    return all;
  }
  return entries(document.querySelector('main ol'));
}

/** Every page, in reading order. @param {Entry[]} entries @returns {Page[]} */
export const pagesIn = entries =>
  entries.flatMap(entry => [...(entry.path ? [/** @type {Page} */ (entry)] : []), ...pagesIn(entry.children)]);

/** Whether a page is selected by a design's number, a folder or its own path. @param {string} selector @param {string} path */
export function selects(selector, path) {
  if (/^\d+$/.test(selector)) return path.startsWith(`designs/${selector.padStart(2, '0')}-`);
  const name = selector.replace(/(\.html|\.md|\/)$/, '');
  return path === `${name}.html` || path.startsWith(`${name}/`);
}

/** Keeps the wanted pages, and the headings above them. @param {Entry[]} entries @param {(path: string) => boolean} wanted @returns {Entry[]} */
function prune(entries, wanted) {
  return entries
    .filter(entry => !isForInstructors(entry) && entry.path !== LIST_OF_ESSAYS)
    .flatMap(({ title, path, children: all }) => {
      const children = prune(all, wanted);
      if (path && wanted(path)) return [{ title, path, children }];
      return children.length ? [{ title, children }] : [];
    });
}

/** @param {import('playwright-core').Browser} browser @param {string} book The book's URL. @param {string[]} only */
export async function readContents(browser, book, only) {
  const all = await step('read the table of contents', async () => {
    const tab = await openTab(browser);
    await tab.goto(`${book}toc.html`);
    const entries = await tab.evaluate(parseContents);
    await tab.close();
    return entries;
  });
  const contents = prune(all, path => !only.length || only.some(selector => selects(selector, path)));
  const unmatched = only.find(selector => !pagesIn(contents).some(page => selects(selector, page.path)));
  if (unmatched !== undefined) {
    throw new Error(
      `--only “${unmatched}” matches no page of the reader's book. Use a design's number (05), a folder (blocks) or a page (blocks/caches).`,
    );
  }
  return contents;
}
