// @ts-check
// node check.mjs BOOK OUTPUT [PAGES]: checks OUTPUT.pdf and OUTPUT.epub against the built book that they came from.
// PAGES is the value of --only, if there was one. Needs epubcheck and pdftotext.
import { strFromU8, unzipSync } from 'fflate';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PDFDict, PDFDocument, PDFName } from 'pdf-lib';
import { exitSoon, openTab, withBrowser } from '../../crates/site/book/export/browser.mjs';
import { selects } from '../../crates/site/book/export/contents.mjs';
import { anchor } from '../../crates/site/book/export/page/links.js';
import { linksIn, pageNumbers } from '../../crates/site/book/export/pdf-objects.mjs';
import { step } from '../../crates/site/book/export/step.mjs';

/** A small e-reader's text width, in CSS pixels. */
const READER_WIDTH = 420;
/** The PDF's side margins in points, less a little for overhanging letters. */
const MARGIN = (22 / 25.4) * 72 - 4;
/** `{{ledger NN}}` and `{{ledger SLUG}}` are quoted in the text that explains them. */
const LEFTOVER =
  /\{\{(?!ledger\s(NN|SLUG)\})[a-z#]|\[@[a-z]|<!--(figure|formula)|\bundefined\b(?! behaviour)|\[object |needs? JavaScript|Show (the lab )?anyway/;

const [book, output, only] = process.argv.slice(2);
if (!output) throw new Error('usage: node check.mjs BOOK OUTPUT [PAGES]');
const count = (/** @type {string} */ text, /** @type {string} */ part) => text.split(part).length - 1;

const tally = { checks: 0, failed: 0 };
/** Prints a fault and carries on, so that one export shows them all. @param {unknown} ok @param {string} fault */
function check(ok, fault) {
  tally.checks += 1;
  if (ok) return;
  tally.failed += 1;
  console.log(`✗ ${fault}`);
}

/** The reader's pages according to SUMMARY.md, which the exporter does not read. */
function expectedPages() {
  const summary = readFileSync(new URL('../../src/SUMMARY.md', import.meta.url), 'utf8');
  const parts = summary.split(/^(?=# |---)/m).filter(part => !part.startsWith('# Teach\n'));
  const paths = [...parts.join('').matchAll(/\]\((.+)\.md\)/g)].map(
    ([, name]) => `${name.replace(/README$/, 'index')}.html`,
  );
  return paths
    .filter(path => path !== 'essays.html')
    .filter(path => !only || only.split(',').some(selector => selects(selector, path)))
    .map(path => {
      const html = readFileSync(join(book, path), 'utf8');
      return { path, id: anchor(path), html: html.slice(html.indexOf('<main'), html.indexOf('</main>')) };
    });
}
/** @typedef {ReturnType<typeof expectedPages>} Pages */

/** @param {string} program @param {string} debianPackage */
function find(program, debianPackage) {
  const path = spawnSync('which', [program], { encoding: 'utf8' }).stdout.trim();
  if (!path) throw new Error(`${program} was not found; install the package ${debianPackage}`);
  return path;
}

function runEpubcheck() {
  const program = find('epubcheck', 'epubcheck');
  // Debian installs a bare JAR, which a container cannot execute.
  const isJar = readFileSync(program, 'latin1').startsWith('PK');
  const [command, ...args] = [
    ...(isJar ? ['java', '-Xss4m', '-jar'] : []),
    program,
    '--failonwarnings',
    `${output}.epub`,
  ];
  const { status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8', maxBuffer: Infinity });
  check(status === 0, `epubcheck failed:\n${stderr}${stdout}`);
}

/** @param {Pages[number]} page @param {string[]} sections */
function checkChapter({ path, html }, sections) {
  const xhtml = sections.join('');
  for (const [what, online, exported] of [
    ['labs', '<design-lab', 'class="lab-still"'],
    ['calculators', '<block-calculator', 'class="calculator-still"'],
    ['worksheet questions', '<fieldset class="question"', 'class="question"'],
    ['formulas', '<math', ' alttext='],
  ])
    check(count(html, online) === count(xhtml, exported), `${path}: the number of ${what} differs from the website's`);
  check(!/class="cite"[^>]*>(?!\[\d)/.test(xhtml), `${path}: a citation has no number`);
  // A race that can't be won has no moves to draw.
  const soundRaces = (html.match(/"race-answer">.*?<\/details>/gs) ?? []).filter(answer => !answer.includes('<ol'));
  // A live chart is a <figure> with no picture of its own, around one for each position.
  const pictures = count(html, '<figure') - count(html, 'data-drawing="chart"') + count(html, '<design-lab');
  check(count(xhtml, '<img') >= pictures - soundRaces.length, `${path}: a figure is missing`);
  check(count(xhtml, '<h2') >= count(html, '<h2'), `${path}: a heading is missing`);
  check(
    count(xhtml, 'class="starter"') === (html.match(/"step-facts"[^>]*data-step="(?!predict)/g) ?? []).length,
    `${path}: starter code is missing`,
  );
  check(
    !/<(button|input|select|textarea|form|script|details|\w+-\w+)[ >]/.test(xhtml),
    `${path}: an interactive element is left`,
  );
  check(
    html.includes(' data-essay') === xhtml.includes('This essay gives away the exercise.'),
    `${path}: an essay lacks its warning, or another page has it`,
  );
  check(!/essay-ending|Next essay/.test(xhtml), `${path}: the next essay is offered, which would give it away`);
  check(!/Answer \d+\. \d+ · /.test(xhtml), `${path}: an answer's number runs into its step's`);
  check(!LEFTOVER.test(xhtml), `${path}: “${LEFTOVER.exec(xhtml)?.[0]}” is left in the text`);
  check(
    !sections.some(section => section.includes('class="worksheet"') && section.includes('class="lab-still"')),
    `${path}: the lab is in the same file as its worksheet`,
  );
}

/** Runs in a page of the EPUB. */
const findLayoutProblems = () => [
  ...[...document.images]
    .filter(image => !image.naturalWidth || !image.alt)
    .map(image => `${image.getAttribute('src')} is broken or has no description`),
  ...[...document.querySelectorAll('table, pre, p, li, math, math > mrow, img')]
    .filter(
      part =>
        part.getBoundingClientRect().left + Math.max(part.scrollWidth, part.getBoundingClientRect().width) >
        innerWidth + 1,
    )
    .map(part => `<${part.localName}> “${part.textContent.trim().slice(0, 40)}” is clipped`),
];

/** @param {Record<string, Uint8Array>} files @param {string[]} names */
async function checkEpubLayout(files, names) {
  const folder = mkdtempSync(join(tmpdir(), 'book-epub-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  await withBrowser(async browser => {
    const tab = await step('open a tab', () => openTab(browser, { viewport: { width: READER_WIDTH, height: 700 } }));
    for (const name of names) {
      const problems = await step(`check ${name}`, async () => {
        await tab.goto(pathToFileURL(join(folder, 'book', name)).href);
        return tab.evaluate(findLayoutProblems);
      });
      check(!problems.length, `${name}: ${problems.join('; ')}`);
    }
  });
}

/** epubcheck covers the links and the navigation document. @param {Pages} pages */
async function checkEpub(pages) {
  const files = unzipSync(readFileSync(`${output}.epub`));
  const read = (/** @type {string} */ name) => strFromU8(files[`book/${name}`]);
  const opf = read('package.opf');
  const spine = [...opf.matchAll(/idref="([^"]+)"/g)].map(
    ([, id]) => new RegExp(`id="${id}" href="([^"]+)"`).exec(opf)?.[1] ?? '',
  );
  const chapterOf = (/** @type {string} */ name) => name.split('.')[0];
  const [found, expected] = [
    [...new Set(spine.map(chapterOf))],
    ['cover', 'about', 'contents', ...pages.map(page => page.id)],
  ];
  check(
    found.join() === expected.join(),
    `the EPUB has the chapters ${found.join(' ')}; expected ${expected.join(' ')}`,
  );
  for (const page of pages) checkChapter(page, spine.filter(name => chapterOf(name) === page.id).map(read));
  await checkEpubLayout(files, spine);
  runEpubcheck();
}

/** @param {Pages} pages */
async function checkPdf(pages) {
  const pdf = await PDFDocument.load(readFileSync(`${output}.pdf`), { parseSpeed: Infinity });
  const extract = (/** @type {string} */ mode) =>
    execFileSync(find('pdftotext', 'poppler-utils'), [mode, `${output}.pdf`, '-'], {
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
  const texts = extract('-raw').split('\f');
  const numbers = pageNumbers(pdf);
  const starts = pages.map(page => numbers[page.id]);
  pages.forEach(({ path }, index) =>
    check(
      starts[index] > (starts[index - 1] ?? numbers.contents),
      `${path} is missing from the PDF, out of order or not on a new page`,
    ),
  );
  const listed = texts.slice(numbers.contents - 1, starts[0] - 1).flatMap(text => text.match(/(?<=\S )\d+$/gm) ?? []);
  check(
    listed.join() === starts.join(),
    `the PDF's contents list the pages ${listed.join(' ')}, but the chapters start on ${starts.join(' ')}`,
  );
  check(pdf.catalog.lookupMaybe(PDFName.of('Outlines'), PDFDict)?.has(PDFName.of('First')), 'the PDF has no bookmarks');

  const broken = linksIn(pdf).filter(({ id, url = '' }) =>
    id ? !numbers[id] : /^file:|\.invalid\/|127\.0\.0\.1:\d+\/book\//.test(url),
  );
  check(!broken.length, `the PDF has broken links: ${broken.map(({ id, url }) => id ?? url).join(' ')}`);
  const controls = pages.reduce(
    (sum, { html }) =>
      sum + (html.match(/ name="(answers|verdict)\.| name="evidence"|class="(own-verdict|blank)"/g) ?? []).length,
    0,
  );
  const fields = pdf.getForm().getFields().length;
  check(fields === controls, `the PDF has ${fields} form fields; expected ${controls}`);

  texts.forEach((text, index) => {
    check(!LEFTOVER.test(text), `page ${index + 1}: “${LEFTOVER.exec(text)?.[0]}” is left in the text`);
    // In a bound copy, an even page faces the next one.
    if (/Stop here\.[^.]*before you turn the page/.test(text) && index % 2)
      check(/Your\s*notes/.test(texts[index + 1]), `page ${index + 1} faces its answers`);
  });
  extract('-bbox')
    .split('<page ')
    .slice(1)
    .forEach((words, index) => {
      const right = pdf.getPage(index).getWidth() - MARGIN;
      const outside = [...words.matchAll(/xMin="([^"]+)" \S+ xMax="([^"]+)"[^>]*>([^<]*)/g)].filter(
        ([, from, to]) => Number(from) < MARGIN || Number(to) > right,
      );
      check(!outside.length, `page ${index + 1}: “${outside.map(word => word[3]).join(' ')}” is in the margin`);
    });
  console.log(`The PDF has ${pdf.getPageCount()} pages and ${fields} form fields.`);
}

const pages = expectedPages();
await checkPdf(pages);
await checkEpub(pages);
const { checks, failed } = tally;
console.log(failed ? `export: ${failed} of ${checks} checks failed` : `export: ${checks} checks passed`);
if (failed) process.exitCode = 1;
exitSoon();
