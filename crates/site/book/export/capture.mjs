// Opens each page in Chromium and collects its static version, which `page/snapshot.js` makes.
import { TIMEOUT_MS } from './browser.mjs';
import { anchor } from './page/links.js';

/** @typedef {import('./page/snapshot.js').Snapshot & {path: string, id: string}} Chapter */

/**
 * @param {import('puppeteer-core').Browser} browser @param {string} base
 * @param {import('./contents.mjs').Page[]} pages @param {string | null} siteUrl @returns {Promise<Chapter[]>}
 */
export async function capture(browser, base, pages, siteUrl) {
  const tab = await browser.newPage();
  tab.setDefaultTimeout(TIMEOUT_MS);
  await tab.setViewport({ width: 1000, height: 900 });
  await tab.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'light' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  const included = pages.map(page => page.path);
  const chapters = [];
  for (const path of included) {
    try {
      await tab.goto(`${base}book/${path}`);
      const snapshot = await tab.evaluate(
        async (/** @type {string} */ script, /** @type {import('./page/links.js').Context} */ context) =>
          (await import(script)).snapshot(context),
        `${base}export/page/snapshot.js`,
        { book: `${base}book/`, path, included, siteUrl },
      );
      chapters.push({ ...snapshot, path, id: anchor(path) });
    } catch (cause) {
      throw new Error(`cannot export ${path}: ${cause instanceof Error ? cause.message : cause}`, { cause });
    }
  }
  await tab.close();
  return chapters;
}

/**
 * Rewrites a section's internal links. A link to something that exists only online, such as an editor, leads to the
 * start of its chapter.
 * @param {string} xhtml @param {(id: string) => string | undefined} locate Returns an id's URL, if the id exists.
 */
export const resolveLinks = (xhtml, locate) =>
  xhtml.replace(/(<a [^>]*?href=")#([^"]+)/g, (_, start, id) => start + (locate(id) ?? locate(id.split('--')[0])));

/** Replaces each placeholder in a section. @param {string} xhtml @param {'figure' | 'formula'} kind @param {(index: number) => string} render */
export const fill = (xhtml, kind, render) =>
  xhtml.replace(new RegExp(`<!--${kind} (\\d+)-->`, 'g'), (_, index) => render(Number(index)));
