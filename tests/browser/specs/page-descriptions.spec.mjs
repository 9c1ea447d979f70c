// @ts-check
// The description that search engines and link previews show for a page.
import { PAGES, htmlOf } from '../book.mjs';
import { expect, test } from '../test.mjs';

const DESCRIPTION = /<meta (?:name="|property="og:)description" content="([^"]+)"/g;

test('every page has a description of its own, which Open Graph repeats', () => {
  /** @type {Map<string, string>} */
  const pageByDescription = new Map();
  // index.html is a copy of the introduction.
  for (const name of PAGES.filter(path => path !== 'introduction.html')) {
    const descriptions = [...htmlOf(name).matchAll(DESCRIPTION)].map(([, text]) => text);
    const [description] = descriptions;
    expect.soft(descriptions, name).toEqual([description, description]);
    expect.soft(pageByDescription.get(description), `another page with the description of ${name}`).toBeUndefined();
    pageByDescription.set(description, name);
  }
});
