// node paper.mjs DIR: prints the worksheets, briefs, cards and forms, and counts their pages.
import { comes, open, pagesOf, verdict, withBook, withBrowser } from './browser.mjs';
import { commit } from './widgets.mjs';

const { check, done } = verdict('paper');
const dir = process.argv[2];
if (!dir) throw new Error('usage: node paper.mjs DIR');

async function start(browser, base, name) {
  const page = await open(browser, base);
  await page.goto(base + name, { waitUntil: 'load' });
  await page.evaluate(() => document.fonts.ready);
  await page.evaluate(() => document.querySelector('.reveals button')?.click());
  return page;
}

const sheets = pdf => Buffer.from(pdf).toString('latin1').match(/\/Type\s*\/Page\b/g)?.length;

async function paper(browser, base, name) {
  const page = await start(browser, base, name);
  const print = () => page.pdf({ preferCSSPageSize: true, printBackground: false });
  await page.evaluate(() => {
    window.print = () => { window.printed = document.documentElement.className; };
    [...document.querySelectorAll('.sheet-actions button')].find(b => b.textContent === 'Print this form').click();
  });
  check(/print-sheet/.test(await page.evaluate(() => window.printed)), `${name}: “Print this form” does not single the form out`);
  check(sheets(await print()) === 2, `${name}: the empty form is not two pages, but ${sheets(await print())}`);
  check(await page.evaluate(() => !document.documentElement.classList.contains('print-sheet')), `${name}: once printed, the page is not whole again`);
  check(sheets(await print()) <= 4, `${name}: the whole page, with an empty form, takes ${sheets(await print())} sheets: something stands alone on the last`);
  await page.emulateMediaType('print');
  const seen = await page.evaluate(() => {
    const shown = selector => [...document.querySelectorAll(selector)].filter(el => el.checkVisibility({ visibilityProperty: true }));
    return {
      title: shown('.worksheet-title').length, fresh: getComputedStyle(document.querySelector('.worksheet-frame')).breakBefore,
      controls: shown('main button, main [type=range], main [type=checkbox], main summary').length,
      questions: shown('.worksheet .question').length, lines: shown('.worksheet .question .lines i').length, verdict: shown('.verdict .lines i').length,
    };
  });
  check(seen.title === 1 && seen.fresh === 'page' && seen.controls === 0 && seen.questions > 0 && [2, 4].includes(seen.lines / seen.questions) && seen.verdict === 25, `${name} on paper: ${JSON.stringify(seen)}`);
  // Filled in as people do, and committed: two pages at most.
  await page.emulateMediaType('screen');
  await page.evaluate(() => {
    for (const field of document.querySelectorAll('.worksheet :is(input, textarea)')) {
      const share = field.closest('.question')?.dataset.scale === 'share';
      field.value = field.matches('textarea') ? 'Each of them waits for the one before, and what is late once is late for all of those that come after it.' : field.name.endsWith('low') ? '20' : share ? '50' : '120';
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  });
  await commit(page);
  await page.evaluate(() => document.documentElement.classList.add('print-sheet'));
  check(await comes(page, () => document.querySelector('design-worksheet').classList.contains('is-committed')), `${name}: the sheet is not committed`);
  await page.emulateMediaType('print');
  check(sheets(await print()) <= 2, `${name}: the filled form takes ${sheets(await print())} pages`);
  await page.evaluate(() => document.documentElement.classList.remove('print-sheet'));
  // Filled in, however long, every word is there.
  const long = `begin ${'why and how '.repeat(700)}end`;
  await page.evaluate(long => {
    for (const field of document.querySelectorAll('.worksheet :is(input, textarea)')) {
      field.value = field.matches('textarea') ? long : '123,456,789';
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }, long);
  const kept = await page.evaluate(long => [...document.querySelectorAll('.worksheet :is(input, textarea)')].filter(field => {
    const label = field.closest('label');
    const text = getComputedStyle(label, '::after').content.slice(1, -1);
    return field.checkVisibility() || label.querySelector('.lines')?.checkVisibility() || text !== field.value || (field.value === long && label.scrollHeight > label.clientHeight + 2) || label.getBoundingClientRect().height < 5;
  }).length, long);
  check(kept === 0, `${name}: ${kept} fields are cut on paper`);
  await page.evaluate(() => document.documentElement.classList.add('print-sheet'));
  check(sheets(await print()) > 8, `${name}: long answers take only ${sheets(await print())} pages`);
  check(page.complaints.length === 0, `${name}: ${page.complaints.join('; ')}`);
  await page.close();
}

// Pages of their own kind: one sheet each, of the size that they say.
async function ofOneSheet(browser, base, name) {
  const kind = (await (await fetch(base + name)).text()).match(/<div class="(a3|cards|form-page)">/)?.[1];
  if (!kind || name === 'print.html') return undefined;
  const page = await open(browser, base);
  await page.goto(base + name, { waitUntil: 'networkidle0' });
  const pdf = Buffer.from(await page.pdf({ preferCSSPageSize: true, printBackground: false }));
  const [right, top] = pdf.toString('latin1').match(/\/MediaBox\s*\[\s*0\s+0\s+([\d.]+)\s+([\d.]+)/).slice(1).map(Math.round);
  const size = kind === 'a3' ? [1191, 842] : [595, 842];
  check(sheets(pdf) === 1, `${name}: it takes ${sheets(pdf)} sheets instead of one`);
  check(Math.abs(right - size[0]) <= 2 && Math.abs(top - size[1]) <= 2, `${name}: a sheet has ${right} by ${top} points instead of ${size.join(' by ')}`);
  await page.close();
  return kind;
}

// A brief is read in a room from one sheet, with an incident on its other side; at its own address it prints without the dossier.
async function brief(browser, base, name) {
  const page = await open(browser, base);
  await page.goto(`${base}${name}#the-brief`, { waitUntil: 'networkidle0' });
  const printed = sheets(await page.pdf({ preferCSSPageSize: true, printBackground: false }));
  const sides = await page.$$eval('h2', all => all.findIndex(h => h.id === 'the-dossier'));
  check(printed === sides && sides <= 2, `${name}#the-brief: the brief takes ${printed} sides instead of ${Math.min(sides, 2)}`);
  await page.close();
}

// A worksheet is handed out as one sheet, printed on both sides.
async function worksheet(browser, base, name) {
  const page = await open(browser, base);
  await page.goto(`${base}${name}#the-worksheet`, { waitUntil: 'networkidle0' });
  const printed = sheets(await page.pdf({ preferCSSPageSize: true, printBackground: false }));
  check(printed === 2, `${name}#the-worksheet: the worksheet takes ${printed} sides instead of two`);
  await page.close();
}

await withBook(dir, base => withBrowser(async browser => {
  const names = await pagesOf(browser, base);
  for (const name of names.filter(name => name.endsWith('/evaluate.html'))) {
    await worksheet(browser, base, name);       // before anything is written into it
    await paper(browser, base, name);
  }
  for (const name of names.filter(name => /^designs\/[^/]+\/index\.html$/.test(name))) await brief(browser, base, name);
  const kinds = [];
  for (const name of names) kinds.push(await ofOneSheet(browser, base, name));
  // Some designs alone may lack one.
  for (const kind of ['a3', 'cards', 'form-page']) check(process.env.DESIGNS || kinds.includes(kind), `no page of the book is of the kind “${kind}”`);
}));
done();
