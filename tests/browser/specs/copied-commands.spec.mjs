// @ts-check
// What the Copy button takes from a terminal block must run unchanged when it is pasted into a shell.
import { spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pagesWith } from '../book.mjs';
import { findProgram } from '../browsers.mjs';
import { expect, test } from '../test.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const PAGES = pagesWith('language-console');
/** Without configuration, an interactive zsh takes # for an argument, as it does on a new Mac. */
const SHELLS = { bash: ['--norc', '-s'], zsh: ['-f', '-i', '-s'], fish: ['--no-config'] };

/** The text that each terminal block copies, including those in folds. @param {Page} page */
function copyBlocks(page) {
  const buttons = page.locator('pre:has(> .language-console) button', { hasText: /^Copy$/ });
  return buttons.evaluateAll((/** @type {HTMLElement[]} */ all) => {
    const texts = /** @type {string[]} */ ([]);
    navigator.clipboard.writeText = async text => void texts.push(text);
    for (const button of all) button.click();
    return texts;
  });
}

/** @type {Map<string, string> | undefined} */
let pageByLine;

/** Every line that the book's terminal blocks copy, with a page that has it. @param {Page} page */
async function copiedLines(page) {
  if (pageByLine) return pageByLine;
  /** @type {Map<string, string>} */
  const lines = new Map();
  for (const name of PAGES) {
    await page.goto(name);
    const blocks = await copyBlocks(page);
    expect(blocks, name).not.toHaveLength(0);
    for (const line of blocks.join('').trim().split('\n')) lines.set(line, name);
  }
  return (pageByLine = lines);
}

/**
 * Pastes lines into a shell in which each command is a stub that prints its arguments, and returns what they print.
 * @param {string} shell @param {string[]} options @param {string[]} lines @param {string} folder
 */
function argumentsReceived(shell, options, lines, folder) {
  for (const command of new Set(lines.map(line => line.split(' ')[0]))) {
    const stub = join(folder, command.includes('/') ? command : `bin/${command}`);
    mkdirSync(dirname(stub), { recursive: true });
    writeFileSync(stub, '#!/bin/sh\nprintf "%s\\n" "ran:$*"\n', { mode: 0o755 });
  }
  writeFileSync(join(folder, 'pasted'), `${lines.join('\n')}\n`);
  const pasted = openSync(join(folder, 'pasted'), 'r');
  const { stdout } = spawnSync(shell, options, {
    cwd: folder,
    stdio: [pasted, 'pipe', 'ignore'],
    encoding: 'utf8',
    env: { PATH: join(folder, 'bin'), HOME: folder, TERM: 'dumb' },
    // The test's own timeout cannot interrupt a synchronous call.
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  closeSync(pasted);
  return [...stdout.matchAll(/ran:(.*)/g)].map(([, words]) => words);
}

// One worker runs the whole file, so that the pages are opened once.
test.describe.configure({ mode: 'default' });

test('Copy drops prompts, output and comments, but keeps a # in a word or in quotes', async ({ page }) => {
  await page.goto(PAGES[0]);
  const block = page.locator('.language-console').first();
  const session = `$ say "a # b" '#c' d#e   # a comment\nsome output\n$ # only a comment\n`;
  await block.evaluate((code, text) => code.replaceChildren(text), session);
  expect((await copyBlocks(page))[0]).toBe(`say "a # b" '#c' d#e\n`);
});

test('no copied command has a character that PowerShell treats specially', async ({ page }) => {
  expect([...(await copiedLines(page))].filter(([line]) => !/^[\w./ :=%-]+$/.test(line))).toEqual([]);
});

for (const [name, options] of Object.entries(SHELLS)) {
  test(`${name} passes each copied command its arguments as written`, async ({ page }, testInfo) => {
    const shell = findProgram(name) ?? '';
    test.skip(!shell, `${name} is not installed.`);
    // A stub cannot replace the built-in `cd`.
    const lines = [...(await copiedLines(page)).keys()].filter(line => !line.startsWith('cd '));
    const written = lines.map(line => line.split(' ').slice(1).join(' '));
    expect(argumentsReceived(shell, options, lines, testInfo.outputPath())).toEqual(written);
  });
}
