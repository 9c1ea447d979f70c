// @ts-check
// The `test` that every spec uses. It serves the book, and fails a test whose pages report a problem.
import { test as base, expect } from '@playwright/test';
import { BOOK } from './book.mjs';
import { Learner } from './learner.mjs';
import { Problems } from './problems.mjs';
import { RoomServer } from './room-server.mjs';
import { serve } from './serve.mjs';

export { expect };

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('@playwright/test').BrowserContext} Context */

/**
 * @typedef {object} TabOptions
 * @property {number} [width]
 * @property {number} [height]
 * @property {Record<string, string>} [store] Entries to put into localStorage before each load.
 * @property {string | (() => void)} [script] Runs before the page's own scripts.
 */

/**
 * @typedef {object} Fixtures
 * @property {string} bookPath The path below which the book is served. Set it with `test.use`.
 * @property {Problems} problems
 * @property {(path: string, options?: TabOptions) => Promise<Page>} openTab Opens a page in a new tab of `context`.
 * @property {(options?: import('@playwright/test').BrowserContextOptions) => Promise<Context>} newProfile
 * @property {RoomServer} room A `cargo room` that the test starts.
 * @property {Learner} learner
 * @property {Learner} elsewhere The same learner in another browser profile.
 */

/** @type {ReturnType<typeof base.extend<Fixtures>>} */
export const test = base.extend({
  bookPath: ['/course/book/', { option: true }],
  async baseURL({ bookPath }, use) {
    const server = await serve(BOOK, { prefix: bookPath });
    await use(server.base);
    server.close();
  },
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  async problems({}, use) {
    const problems = new Problems();
    await use(problems);
    expect(problems.unexpected(), 'problems in the pages').toEqual([]);
  },
  async context({ context, problems }, use) {
    problems.watch(context);
    await use(context);
  },
  async openTab({ context, viewport }, use) {
    await use(async (path, { width, height, store, script } = {}) => {
      const page = await context.newPage();
      if (viewport && (width || height)) {
        await page.setViewportSize({ width: width ?? viewport.width, height: height ?? viewport.height });
      }
      if (store) await page.addInitScript(entries => void Object.assign(localStorage, entries), store);
      if (script) await page.addInitScript(script);
      await page.goto(path);
      return page;
    });
  },
  async newProfile({ browser, problems }, use) {
    /** @type {Context[]} */
    const contexts = [];
    await use(async options => {
      const context = await browser.newContext(options);
      contexts.push(context);
      problems.watch(context);
      return context;
    });
    for (const context of contexts) await context.close();
  },
  // oxlint-disable-next-line no-empty-pattern -- As above.
  async room({}, use) {
    const room = new RoomServer();
    await use(room);
    await room.close();
  },
  learner: ({ page }, use) => use(new Learner(page)),
  elsewhere: async ({ newProfile }, use) => use(new Learner(await (await newProfile()).newPage())),
});
