// @ts-check
// Sets up and reads a reader's localStorage. Keys are unprefixed only at the root, so serve the book with `AT_ROOT`.
import { DATE, FIRST, SECOND } from './sample-designs.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** Options for `test.use`. */
export const AT_ROOT = { bookPath: '/', viewport: { width: 1400, height: 900 } };

/** Page scripts that make storage fail, by the word that the book uses for the cause. */
export const FAILING_STORAGE = {
  blocked: () => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    });
  },
  full: () => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
};

/** A page script that fills empty storage, and so doesn't undo what pages write. @param {Record<string, string>} entries */
export const storeOnce = entries =>
  `if (!localStorage.length) Object.assign(localStorage, ${JSON.stringify(entries)});`;

/** @param {Page} page @param {string} key */
export const storedText = (page, key) => page.evaluate(name => localStorage.getItem(name), key);

/** @param {Page} page @param {string} key */
export const storedJson = async (page, key) => JSON.parse((await storedText(page, key)) ?? 'null');

/** @param {Page} page @param {string} key @param {string} text */
export const setStored = (page, key, text) =>
  page.evaluate(([name, value]) => localStorage.setItem(name, value), [key, text]);

/** @param {Page} page @param {string} key */
export const removeStored = (page, key) => page.evaluate(name => localStorage.removeItem(name), key);

/** The storage of a reader who is partway through the first design, and has opened the second. */
export const SOME_PROGRESS = {
  'dsr.read': JSON.stringify({
    schema: 1,
    pages: [FIRST.page('index'), FIRST.page('discuss'), SECOND.page('index'), 'gone.html'],
    last: { page: FIRST.page('discuss') },
  }),
  'dsr.solved': JSON.stringify({ schema: 1, steps: FIRST.steps.slice(0, 2) }),
  [FIRST.worksheetKey]: FIRST.worksheet({ committed: DATE }),
};
