// @ts-check
// What the `*-times.mjs` benchmarks share: Chromium, and a server for the book under test.
import { chromium } from '@playwright/test';
import { BOOK } from './book.mjs';
import { CHROMIUM } from './browsers.mjs';
import { serve } from './serve.mjs';

/** @param {(context: import('@playwright/test').BrowserContext) => Promise<void>} work */
export async function withBook(work) {
  const browser = await chromium.launch(CHROMIUM);
  const server = await serve(BOOK);
  try {
    await work(await browser.newContext({ baseURL: server.base, viewport: { width: 1400, height: 900 } }));
  } finally {
    server.close();
    await browser.close();
  }
}
