// node pages.mjs BASE [PAGE…]: every page of the book, looked at once. No axe-core violation with all <details> open, nothing asked of
// another origin, no complaint on the console, one h1, no sideways scrolling at 320 pixels, figures that a phone can show, and at most
// 250 KB on the wire the first time (300 KB for a lab, 320 KB for an exercise), without the labs' scripts.
// Each page is seen in both themes, one at 1400 and one at 360 pixels, and the pages take turns at which. EACH=all looks at each page
// in all four combinations. With DESIGNS, only one page of each kind is looked at.
import { gzipSync } from 'node:zlib';
import { violations } from './axe.mjs';
import { figures } from './figures.mjs';
import { comes, open, pagesOf, sampleOf, verdict, withBook, withBrowser } from './browser.mjs';

const LIMIT = 256 * 1024;
// An exercise page also loads the scripts for its workspaces, saved answers and replays, and the data for each step's status.
const EXERCISE_LIMIT = 320 * 1024;
// A lab's page carries the architecture diagram that its animation runs on, and the worksheet's guide, results and charts.
const LAB_LIMIT = 300 * 1024;
// The Slides page holds every deck, so that a day of teaching needs no further page load. The Booklets page does likewise.
const SLIDES_LIMIT = 600 * 1024;
const PACKED = /\.(woff2|png|gz)$/;
const LOOKS = [['light', 1400], ['navy', 360], ['navy', 1400], ['light', 360]];
const { check, done } = verdict('pages');
const [base, ...only] = process.argv.slice(2);

const settle = page => page.evaluate(async () => {
  await document.fonts.ready;
  await new Promise(yes => requestAnimationFrame(() => requestAnimationFrame(yes)));
});

/** What a page asks for, by address, and what each of it weighs; most is the same for all pages. */
const weights = new Map();
function weigh(page, base) {
  const asked = new Set();
  page.on('response', response => {
    const url = response.url();
    const { pathname } = new URL(url);
    if (!response.ok() || !url.startsWith(base) || pathname.includes('/assets/labs/')) return;
    asked.add(url);
    if (weights.has(url)) return;
    const weight = response.buffer().then(body => (PACKED.test(pathname) ? body.length : gzipSync(body, { level: 6 }).length));
    // What still arrives when its page is closed has no body; the next page that asks for it weighs it.
    weight.catch(() => weights.delete(url));
    weights.set(url, weight);
  });
  return async () => (await Promise.all([...asked].map(url => weights.get(url) ?? NaN))).reduce((a, b) => a + b, 0);
}

async function look(browser, base, name, looks) {
  const page = await open(browser, base, { store: { 'dsr.theme': 'light' } });
  const weight = weigh(page, base);
  // The 404 page names the site's root as its base, which is not where a test or a sub-path serves it.
  const astray = name === '404.html' && new URL(base).pathname !== '/';
  await page.goto(base + name, { waitUntil: 'load' });
  if (name === 'own-system.html') await page.waitForSelector('.own-picture svg');
  await page.evaluate(() => document.querySelector('.reveals button')?.click());
  await page.evaluate(() => document.querySelectorAll('details').forEach(details => { details.open = true; }));
  for (const [theme, width] of looks) {
    await page.setViewport({ width, height: 900 });
    const dark = () => page.evaluate(() => document.documentElement.classList.contains('navy'));
    if (await page.$('#theme-toggle') && (theme === 'navy') !== await dark()) {
      await page.$eval('#theme-toggle', button => button.click());
      check((theme === 'navy') === await dark(), `${name}: the button does not change the theme`);
    }
    await settle(page);
    const wrong = await violations(page);
    check(wrong.length === 0, `${name} ${theme} ${width} px: ${wrong.join('; ')}`);
  }
  if (name !== 'print.html') {
    await page.setViewport({ width: 360, height: 900 });
    await settle(page);
    // A worker redraws some figures after a resize.
    const said = await comes(page, `(${figures})().said === ''`) ? '' : (await page.evaluate(figures)).said;
    check(said === '', `${name}: ${said}`);
    const headings = await page.$$eval('h1', all => all.length);
    check(headings === 1, `${name}: ${headings} h1, there must be one`);
    const bytes = await weight();
    const limit = /^instructor\/(slides|booklet)\.html$/.test(name) ? SLIDES_LIMIT : name.endsWith('/exercise.html') ? EXERCISE_LIMIT : name.endsWith('/evaluate.html') ? LAB_LIMIT : LIMIT;
    check(bytes > 1000 && bytes <= limit, `${name} weighs ${bytes} bytes compressed; at most ${limit} are allowed`);
  }
  await page.setViewport({ width: 320, height: 700 });
  await settle(page);
  const wide = await page.evaluate(() => {
    const over = document.documentElement.scrollWidth - innerWidth;
    if (over <= 0) return '';
    const culprits = [...document.querySelectorAll('body *')].filter(el => el.getBoundingClientRect().right > innerWidth + 1 && !el.closest('.table-wrapper, pre, .katex-display, .scroll'));
    return `${over} px too wide, ${culprits.slice(0, 3).map(el => `<${el.localName} class="${el.getAttribute('class') ?? ''}">`).join(' ')}`;
  });
  check(!wide, `${name} 320 px: ${wide}`);
  if (!astray) check(page.complaints.length === 0, `${name}: ${page.complaints.join('; ')}`);
  await page.close();
}

await withBook(base, base => withBrowser(async browser => {
  const names = only.length ? only : sampleOf(await pagesOf(browser, base));
  const all = only.length || process.env.EACH === 'all';
  for (const [i, name] of names.entries()) {
    // The printed book is all other pages once more, and takes axe-core a minute.
    await look(browser, base, name, all ? LOOKS : name === 'print.html' ? [] : i % 2 ? LOOKS.slice(2) : LOOKS.slice(0, 2));
  }
  console.log(`${names.length} pages looked at`);
}));
done();
