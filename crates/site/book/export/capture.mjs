// Opens each page in Chromium and collects its static version, which `page/snapshot.js` makes.
import { openTab } from './browser.mjs';
import { anchor } from './page/links.js';
import { step } from './step.mjs';

/** @typedef {import('./page/snapshot.js').Snapshot & {path: string, id: string}} Chapter */

/**
 * @param {import('playwright-core').Browser} browser @param {string} base
 * @param {import('./contents.mjs').Page[]} pages @param {string | null} siteUrl @returns {Promise<Chapter[]>}
 */
export async function capture(browser, base, pages, siteUrl) {
  const tab = await step('open a tab', () =>
    openTab(browser, { viewport: { width: 1000, height: 900 }, colorScheme: 'light', reducedMotion: 'reduce' }),
  );
  const included = pages.map(page => page.path);
  const chapters = [];
  for (const path of included) {
    const snapshot = await step(`export ${path}`, async () => {
      await tab.goto(`${base}book/${path}`);
      return tab.evaluate(async ({ script, context }) => (await import(script)).snapshot(context), {
        script: `${base}export/page/snapshot.js`,
        context: { book: `${base}book/`, path, included, siteUrl },
      });
    });
    chapters.push({ ...snapshot, path, id: anchor(path) });
  }
  await step('close a tab', () => tab.close());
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
