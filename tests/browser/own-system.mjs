// @ts-check
// Drives the editor on the "Your own system" page.
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { violations } from './axe.mjs';
import { ROOT } from './book.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** A description from the analyser's crate. @param {string} path */
export const analyserFile = path => readFileSync(join(ROOT, 'crates/analyser/system-analyser', path), 'utf8');

export const CHECKOUT = analyserFile('src/examples/checkout.toml');
export const NARROW = { width: 320, height: 900 };

export class Editor {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.root = page.locator('own-system');
    this.source = this.root.locator('textarea[aria-label="System description as text"]');
    this.status = this.root.locator('.own-status');
    this.error = this.root.locator('.own-side .own-wrong');
    this.diagram = this.root.locator('.own-picture');
  }

  /** Opens the page, and then a description if one is given. @param {Page} page @param {string} [text] */
  static async open(page, text) {
    const editor = new Editor(page);
    await page.goto('own-system.html');
    await editor.diagram.locator('svg').waitFor();
    if (text) await editor.load(text);
    return editor;
  }

  /** Waits for the edits so far to be applied, for a test that something did not change. */
  settled() {
    return this.root.evaluate((/** @type {HTMLElement & {queue: Promise<unknown>}} */ editor) => editor.queue);
  }

  /** @param {string} name @param {Buffer} buffer */
  chooseFile(name, buffer) {
    return this.root.locator('[type=file]:not(.own-traces)').setInputFiles({ name, mimeType: 'text/plain', buffer });
  }

  /** @param {string} text */
  async load(text) {
    await this.chooseFile('system.toml', Buffer.from(text));
    await expect(this.source).toHaveValue(text);
    await this.settled();
  }

  /** @param {string | RegExp} name */
  button(name) {
    return this.root.getByRole('button', { name, exact: true });
  }

  /** Expands or collapses a group of the form. @param {string} title */
  toggle(title) {
    return this.root.locator('.own-group > summary', { hasText: title }).click();
  }

  /** @param {string} key */
  field(key) {
    return this.root.locator(`.own-field[data-key="${key}"] :is(input, select)`);
  }

  /** Empties a field and types into it, which makes an edit of each keystroke. @param {string} key @param {string} text */
  async retype(key, text) {
    await this.field(key).clear();
    await this.field(key).pressSequentially(text);
  }

  /** The texts of the saved descriptions, in the order of their keys. */
  stored() {
    return this.page.evaluate(() =>
      Object.keys(localStorage)
        .filter(key => /^dsr(\.|@.*\/)system\./.test(key))
        .toSorted()
        .map(key => localStorage.getItem(key)),
    );
  }

  /** The text of the file that a button saves. @param {string} button */
  async download(button) {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.button(button).click()]);
    return readFileSync(await download.path(), 'utf8');
  }

  /** How many pages "Print for review" prints. */
  async printedPages() {
    await this.page.evaluate(() => void (window.print = () => {}));
    await this.button('Print for review').click();
    await this.page.locator('.own-printing').waitFor({ state: 'attached' });
    const pdf = await this.page.pdf({ preferCSSPageSize: true });
    return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length;
  }

  async expectAccessible() {
    expect(await violations(this.page, 'own-system')).toEqual([]);
    const overflow = await this.page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow, 'horizontal overflow').toBeLessThanOrEqual(0);
  }
}
