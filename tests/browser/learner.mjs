// @ts-check
// Drives the book's exercise pages as a learner would.
import { expect } from '@playwright/test';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { readFileSync } from 'node:fs';
import { violations } from './axe.mjs';
import { BOOK } from './book.mjs';
import { withModules } from './modules/index.mjs';
import { commit, fill } from './widgets.mjs';

/** @typedef {import('@playwright/test').Page} Page */
export const PHOTOS = '01-photo-store';
export const TENANTS = '14-tenant-isolation';

/** @param {string} design @returns {ExerciseData} */
export function dataOf(design) {
  const script = readFileSync(`${BOOK}/assets/exercises/${design.slice(0, 2)}.js`, 'utf8');
  return JSON.parse(script.slice(script.indexOf('] = ') + 4, script.lastIndexOf(';')));
}

/** @param {string} design @param {string} kind */
export function stepOf(design, kind) {
  const [step] = dataOf(design).steps.filter(each => each.kind === kind);
  return { ...step, design, path: `exercises/${design}/${step.file}` };
}

export const CALCULATE = stepOf(PHOTOS, 'calculate');
export const CHOOSE = stepOf(PHOTOS, 'choose');
export const OPERATE = stepOf(TENANTS, 'operate');
/** The correct formulas, with one more statement at the start of the first. @param {string} statement */
export const formulasWith = statement => CALCULATE.solution.replace(/^pub fn [^{]*\{\n/m, `$&    ${statement}\n`);

/** @param {Record<string, string>} files */
export const zipOf = files =>
  Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])), { level: 0 }),
  );

export class Learner {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.step = page.locator('.workspace.current');
    this.editor = this.step.locator('.cm-content');
    this.badge = this.step.locator('.workspace-badge');
    this.output = this.step.locator('.workspace-output .selected');
    this.help = this.step.locator('.workspace-brief > .workspace-panels > .selected');
    this.rows = this.step.locator('.checklist li button');
  }

  /** @param {{design: string, kind: string}} step @param {string} [book] */
  async open({ design, kind }, book = '') {
    await this.page.goto(`${book}designs/${design}/exercise.html#workspace-${kind}`);
    await this.page.locator(`#workspace-${kind}.current .workspace-badge`).waitFor();
  }

  /** Activates a control by keyboard. @param {string | RegExp} name @param {'button' | 'tab' | 'link'} role */
  press(name, role = 'button') {
    return this.page.getByRole(role, { name, exact: true }).press('Enter');
  }

  /** All of the editor's text, of which the DOM has only part. */
  source() {
    return this.editor.evaluate((/** @type {HTMLElement} */ content) =>
      String(dsr.codemirror.EditorView.findFromDOM(content)?.state.doc),
    );
  }

  /** @param {string} source */
  async enter(source) {
    await this.editor.press('ControlOrMeta+a');
    await this.editor.evaluate((content, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    }, source);
  }

  /** Limits each run to the named tests, which saves simulating the others. @param {string[]} tests */
  runOnly(...tests) {
    return this.page.evaluate(names => {
      window.Worker = class extends Worker {
        /** @param {string | URL} url */
        constructor(url) {
          super(url);
          this.addEventListener('message', ({ data }) => {
            data.tests &&= data.tests.filter((/** @type {{name: string}} */ { name }) => names.includes(name));
          });
        }
      };
    }, tests);
  }

  /** Waits for the current run to end, with the tests and the diagnosis that follow a failure. */
  state() {
    return this.page.locator('.workspace.current:not([data-state=running], [data-pending])').getAttribute('data-state');
  }

  /** @param {string} [source] */
  async run(source) {
    if (source) await this.enter(source);
    await this.editor.press('ControlOrMeta+Enter');
    return this.state();
  }

  /** The current step's stored progress. */
  async record() {
    return withModules(
      this.page,
      ({ Records }, id) => Records.record(id ?? ''),
      await this.step.getAttribute('data-step'),
    );
  }

  /** The texts under "Other versions". */
  async versions() {
    return withModules(
      this.page,
      ({ Drafts }, id) => Drafts.versions(id ?? '').map(({ text }) => text),
      await this.step.getAttribute('data-step'),
    );
  }

  /** @param {string} design */
  async commitWorksheet(design) {
    await this.page.goto(`designs/${design}/evaluate.html`);
    await fill(this.page);
    await commit(this.page);
  }

  /** @param {string} button */
  async download(button) {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(button)]);
    return readFileSync(await download.path());
  }

  async #closeTransfer() {
    const message = await this.page
      .locator('dialog[open] [role=status]', { hasText: /Saved as|Opened|Could not/ })
      .innerText();
    await this.press('Close');
    return message;
  }

  async export() {
    await this.press('Export or import');
    const zip = await this.download('Export answers');
    const files = Object.fromEntries(Object.entries(unzipSync(zip)).map(([name, bytes]) => [name, strFromU8(bytes)]));
    return { zip, files, message: await this.#closeTransfer() };
  }

  /** @param {Buffer} buffer @param {'ours' | 'theirs' | 'cancel'} choice The answer to any conflict. */
  async import(buffer, choice = 'cancel') {
    await this.press('Export or import');
    // The previous dialog stays in the page until its close event.
    await this.page
      .locator('dialog[open] input[type=file]')
      .setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
    const outcome = this.page.locator('dialog[open] [role=status]', { hasText: /Opened|Could not/ });
    const conflicts = await this.#decide(choice, outcome);
    return { conflicts, message: await this.#closeTransfer() };
  }

  /** Imports a file on "Your data". @param {Buffer} buffer @param {'ours' | 'theirs'} choice The answer to any conflict. */
  async importOnYourData(buffer, choice = 'ours') {
    await this.page.goto('your-data.html');
    await this.page
      .locator('.kept input[type=file]')
      .setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
    const message = this.page.locator('.kept-said', { hasText: /Opened|Could not/ });
    const conflicts = await this.#decide(choice, message);
    return { conflicts, message: await message.innerText() };
  }

  /** @param {'ours' | 'theirs' | 'cancel'} choice @param {import('@playwright/test').Locator} outcome */
  async #decide(choice, outcome) {
    const dialog = this.page.locator('.conflicts');
    await dialog.or(outcome).waitFor();
    const conflicts = await dialog.locator('legend').allTextContents();
    for (const option of await dialog.locator(`[value=${choice}]`).all()) await option.press('Space');
    if (conflicts.length) await this.press(choice === 'cancel' ? 'Cancel' : 'Finish import');
    return conflicts;
  }

  async expectAccessible() {
    expect(await violations(this.page)).toEqual([]);
    expect(await this.page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  }
}
