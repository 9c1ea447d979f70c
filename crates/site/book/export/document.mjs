// Opens markup in Chromium with the book's fonts and the PDF's styles.
import { openTab } from './browser.mjs';
import { escape } from './front-matter.mjs';

const STYLES = ['book/assets/katex/katex.min.css', 'export/styles/text.css', 'export/styles/pdf.css'];

/**
 * @param {import('playwright-core').Browser} browser @param {string} base @param {string} title @param {string} body
 * @param {import('playwright-core').BrowserContextOptions} screen
 */
export async function openDocument(browser, base, title, body, screen) {
  const tab = await openTab(browser, screen);
  // Fonts must come from the document's own origin, and the name of their style sheet contains a hash.
  await tab.goto(`${base}book/toc.html`);
  const fonts = await tab.$eval('link[href^="fonts/"]', (/** @type {HTMLLinkElement} */ link) => link.href);
  const links = [fonts, ...STYLES.map(path => base + path)]
    .map(url => `<link rel="stylesheet" href="${url}">`)
    .join('');
  await tab.setContent(
    `<!DOCTYPE html><html lang="en-GB"><head><title>${escape(title)}</title>${links}</head><body>${body}</body></html>`,
  );
  await tab.evaluate(async () => {
    await Promise.all([...document.fonts].map(font => font.load()));
  });
  return tab;
}
