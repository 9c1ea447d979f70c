// @ts-check
// A design's worksheet: its controls, and what it has saved. The book must be served with `AT_ROOT`.
import { expect } from '@playwright/test';
import { storedJson } from './local-storage.mjs';
import { FIRST } from './sample-designs.mjs';
import { fileOf } from './uploads.mjs';
import { fill } from './widgets.mjs';

export class Worksheet {
  /** @param {import('@playwright/test').Page} page */
  constructor(page, design = FIRST) {
    this.page = page;
    this.design = design;
    this.element = page.locator('design-worksheet');
    this.message = page.locator('.sheet-message');
    this.status = page.locator('.sheet-kept');
    this.commitButton = page.locator('.commit-all');
    this.resultsButton = page.locator('.show-results');
  }

  /** Returns the IDs of the questions. */
  async open(query = '') {
    await this.page.goto(this.design.page('evaluate') + query);
    await this.commitButton.waitFor({ state: 'attached' });
    return this.questionIds();
  }

  questionIds(filter = '') {
    return this.element
      .locator(`.question${filter}`)
      .evaluateAll(questions => questions.map(({ dataset }) => dataset.question ?? ''));
  }

  /** @param {string} id @param {'low' | 'high' | 'reason'} name */
  field(id, name) {
    return this.page.locator(`[name="answers.${id}.${name}"]`);
  }

  /** @returns {Promise<StoredWorksheet>} */
  stored() {
    return storedJson(this.page, this.design.worksheetKey);
  }

  /** The stored first commits, of the questions that have one. */
  async firstCommits() {
    const answers = Object.entries((await this.stored()).answers);
    return Object.fromEntries(answers.filter(([, { first }]) => first.length).map(([id, { first }]) => [id, first]));
  }

  /** Answers every question, one of them with this interval, and waits for the delayed save. @param {string} id @param {string[]} interval */
  async fillAndSave(id, [low, high]) {
    await fill(this.page, { [id]: [low, high] });
    await expect.poll(async () => (await this.stored())?.answers[id]).toMatchObject({ low, high });
  }

  /** Waits until the message names the file. @param {string} name @param {string | Buffer} content */
  async openFile(name, content) {
    await this.element.locator('input[type=file]').setInputFiles(fileOf(name, content));
    await expect(this.message).toContainText(` ${name}`);
  }
}
