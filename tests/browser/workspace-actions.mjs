// @ts-check
// Drives the workspaces of an exercise page with Puppeteer, which can use an installed Firefox.
import { readFileSync, readdirSync } from 'node:fs';
import { commit, explainMisses, fill } from './widgets.mjs';

/** @typedef {import('puppeteer-core').Page} Page */
const SOLUTIONS = new URL('../../solutions/', import.meta.url);

/** @param {string} path A file below solutions/. */
const storedAnswer = path => readFileSync(new URL(path, SOLUTIONS), 'utf8');

/** Opens a step's workspace and waits for it to load. @param {Page} page @param {string} kind */
export async function workspaceOf(page, kind) {
  const root = `#workspace-${kind}`;
  await page.$eval(root, element => {
    location.hash = element.id;
  });
  await page.waitForSelector(`${root}.current :is(.cm-editor, .predict-step)`);

  /** @param {import('puppeteer-core').KeyInput} key */
  async function shortcut(key) {
    const modifier = process.platform === 'darwin' ? 'Meta' : 'Control';
    await page.focus(`${root} .cm-content`);
    await page.keyboard.down(modifier);
    await page.keyboard.press(key);
    await page.keyboard.up(modifier);
  }

  /** @param {string} source */
  async function paste(source) {
    await shortcut('a');
    await page.$eval(
      `${root} .cm-content`,
      (editor, text) => {
        // Firefox ignores the data of a synthetic ClipboardEvent.
        editor.dispatchEvent(Object.assign(new Event('paste'), { clipboardData: { getData: () => text } }));
      },
      source,
    );
  }

  async function finalState() {
    await page.waitForSelector(`${root}:not([data-state=running])`);
    return page.$eval(root, element => element.getAttribute('data-state'));
  }

  return {
    root,
    paste,
    /** @param {string} [source] */
    async run(source) {
      if (source) await paste(source);
      await shortcut('Enter');
      return finalState();
    },
    /** Activates the visible control whose label starts with `label`. @param {string} label */
    async press(label) {
      await page.$$eval(
        `${root} :is(button, summary)`,
        (controls, text) => {
          const control = controls.find(each => each.checkVisibility() && each.textContent.startsWith(text));
          if (!(control instanceof HTMLElement)) throw new Error(`there is no “${text}” button`);
          control.focus();
        },
        label,
      );
      await page.keyboard.press('Enter');
    },
  };
}

/**
 * Commits a design's worksheet and solves every step. Returns the steps that are still unsolved.
 * @param {Page} page @param {string} base @param {string} folder
 */
export async function solveDesign(page, base, folder) {
  await page.goto(`${base}designs/${folder}/evaluate.html`);
  if (!(await page.evaluate(number => dsr.isCommitted(number), folder.slice(0, 2)))) {
    await fill(page);
    await commit(page);
  }
  await page.evaluate(() => (location.hash = 'results'));
  await page.waitForSelector('.guide-body');
  await explainMisses(page);
  await page.goto(`${base}designs/${folder}/exercise.html`);
  for (const file of readdirSync(new URL(`${folder}/src`, SOLUTIONS))) {
    const kind = /^step\d_(\w+)\.rs$/.exec(file)?.[1];
    if (kind) await (await workspaceOf(page, kind)).run(storedAnswer(`${folder}/src/${file}`));
  }
  return page.$$eval('.step-links a:not([data-status=solved])', links => links.map(link => link.textContent));
}
