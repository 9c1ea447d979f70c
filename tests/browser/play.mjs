// @ts-check
// node play.mjs BASE [PAGE…]: every lab can be watched: by keyboard, by a screen reader, in both themes, on a phone and on the wall; with
// reduced motion it steps; what is seen and what is plotted is one moment.
import { violations } from './axe.mjs';
import { comes, open, pagesOf, verdict, withBook, withBrowser } from './browser.mjs';
import { anyway, state } from './widgets.mjs';

const { check, done } = verdict('play');
const [given, ...only] = process.argv.slice(2);

/** @param {import('puppeteer-core').BrowserContext} context @param {string} base @param {string} path */
async function look(context, base, path) {
  const page = /** @type {import('puppeteer-core').Page & {complaints: string[]}} */ (await open(context, base));
  await page.goto(base + path, { waitUntil: 'networkidle0' });
  const number = await page.$eval('design-lab', el => el.getAttribute('name'));
  check(!(await page.$('[data-play]')), `${path}: a locked lab can be watched`);
  await anyway(page);
  await state(page, 'complete');
  check((await page.$$(`[data-play="${number}"]`)).length === 1, `${path}: nothing to watch`);
  await page.focus('.lab-watch > summary');
  await page.keyboard.press('Enter');
  await page.waitForSelector('.player');

  const press = (/** @type {string} */ word) =>
    page.evaluate(
      word =>
        /** @type {HTMLElement | undefined} */ (
          [...document.querySelectorAll('.player button')].find(b => b.textContent === word)
        )?.click(),
      word,
    );
  const now = () => page.$eval('.player input', el => Number(/** @type {any} */ (el).value));
  const begun = await now();
  // From here on a run goes on, and is not begun anew for each stretch.
  await page.evaluate(number => {
    const engine = /** @type {any} */ (window).dsr.getEngine(number, ' watched');
    const ask = engine.ask.bind(engine);
    engine.begun = 0;
    engine.ask = (/** @type {any} */ request) => {
      engine.begun += request.op === 'start' ? 1 : 0;
      return ask(request);
    };
  }, number);
  await press('Play');
  await page.evaluate(async () => {
    for (let frame = 0; frame < 90; frame += 1) await new Promise(requestAnimationFrame);
  });
  check((await now()) > begun, `${path}: it does not play`);
  for (let step = 0; step < 12; step += 1) {
    await press('Step');
    await new Promise(later => setTimeout(later, 40));
  }
  const anew = await page.evaluate(
    number => /** @type {any} */ (window).dsr.getEngine(number, ' watched').begun,
    number,
  );
  check(anew === 0, `${path}: as it goes on the run is begun anew ${anew} times`);
  await press('Pause');
  const said = await page.$eval('.player [role=status]', el => el.textContent ?? '');
  check(/^At .+\. .+: .+\. .+: .+\.$/.test(said), `${path}: a screen reader hears “${said}”`);
  const images = await page.$$eval('.player canvas', all => all.map(el => el.getAttribute('aria-label') ?? ''));
  check(
    images.length === 2 && images.every(label => label.includes(': ')),
    `${path}: its pictures are called ${images}`,
  );

  // A design's own diagram has a place for every machine, and explains both policies.
  const onDiagram = Boolean(await page.$('.lab[data-animation]'));
  if (onDiagram) {
    const sides = await page.$$eval('.stage', all =>
      all.map(el => ({
        drawn: Boolean(el.querySelector('.stage-view svg')),
        unplaced: el.getAttribute('data-unplaced'),
        policy: el.querySelector('.stage-policy')?.textContent,
      })),
    );
    check(
      sides.every(side => side.drawn && side.unplaced === '' && side.policy),
      `${path}: the animation is incomplete: ${JSON.stringify(sides)}`,
    );
  }

  // The plotted figure marks the moment, and gives it.
  const marks = () => page.$$eval('.f-moments', all => all.map(g => g.childElementCount));
  if ((await marks()).length) {
    check((await marks()).some(Boolean), `${path}: no figure marks the moment`);
    const before = await now();
    await page.evaluate(() => {
      const g = /** @type {any} */ (document.querySelector('.f-moments'));
      const svg = g.ownerSVGElement;
      const [left, right, top] = g.dataset.pixels.split(' ').map(Number);
      const box = svg.getBoundingClientRect();
      const scale = box.width / svg.viewBox.baseVal.width;
      svg.dispatchEvent(
        new MouseEvent('click', {
          bubbles: true,
          clientX: box.left + scale * (left + 0.9 * (right - left)),
          clientY: box.top + scale * top,
        }),
      );
    });
    check(
      await comes(
        page,
        (/** @type {number} */ before) =>
          Number(/** @type {HTMLInputElement} */ (document.querySelector('.player input')).value) !== before,
        before,
      ),
      `${path}: a click into a figure does not go to its moment`,
    );
  }

  await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
  await press('Play');
  check(
    await page.evaluate(() => [...document.querySelectorAll('.player button')].some(b => b.textContent === 'Play')),
    `${path}: with reduced motion it plays`,
  );
  await page.emulateMediaFeatures([]);

  for (const theme of ['light', 'navy']) {
    await page.evaluate(t => document.documentElement.classList.replace(t === 'light' ? 'navy' : 'light', t), theme);
    const wrong = await violations(page, '.lab-watch');
    check(wrong.length === 0, `${path}, ${theme}: ${wrong.join('; ')}`);
  }

  // On the wall a clicker asks for the outcome, and then for the next situation.
  const scene = () => page.$eval('.lab-scenes [aria-pressed=true]', el => el.textContent);
  const first = await scene();
  await page.focus('.player-large');
  await page.keyboard.press('Enter');
  await page.waitForSelector('dialog[open] .player');
  const outcome = () => page.$eval('.wall-how', el => el.textContent);
  const asked = await outcome();
  await page.keyboard.press('PageDown');
  check((await outcome()) !== asked && (await scene()) === first, `${path}: the wall does not tell the outcome`);
  if (onDiagram) {
    const fits = () =>
      [...document.querySelectorAll('dialog[open] .stage')].every(stage => {
        const outer = stage.getBoundingClientRect();
        return ['canvas', '.stage-policy'].every(part => {
          const inner = stage.querySelector(part)?.getBoundingClientRect();
          return inner && inner.height > 0 && inner.bottom <= outer.bottom + 1 && inner.right <= outer.right + 1;
        });
      });
    check(await comes(page, fits), `${path}: a diagram or a policy's explanation doesn't fit the projector view`);
  }
  const wrong = await violations(page, 'dialog[open]');
  check(wrong.length === 0, `${path}, wall: ${wrong.join('; ')}`);
  const old = await page.$('.player');
  await page.keyboard.press('PageDown');
  check(
    (await scene()) !== first && (await outcome()) === asked,
    `${path}: the wall does not go on to the next situation`,
  );
  await page.keyboard.press('Escape');
  // The next situation's player takes the place of this one, and the focus has to outlast that.
  await page.waitForFunction(player => !player?.isConnected, {}, old);
  check(
    await comes(
      page,
      () => !document.querySelector('dialog[open]') && document.activeElement?.matches('.lab-watch .player-large'),
    ),
    `${path}: the focus does not come back from the wall`,
  );

  await page.setViewport({ width: 320, height: 800 });
  check(await comes(page, () => document.documentElement.scrollWidth <= innerWidth), `${path}: wider than a phone`);
  await page.emulateMediaType('print');
  check(!(await page.$eval('.lab-watch', el => el.checkVisibility())), `${path}: on paper there is something to play`);
  check(page.complaints.length === 0, `${path}: ${page.complaints.join('; ')}`);
  await page.close();
}

await withBook(given, (/** @type {string} */ base) =>
  withBrowser(async (/** @type {any} */ browser) => {
    let labs = 0;
    for (const path of only.length ? only : await pagesOf(browser, base)) {
      if (path === 'print.html' || !(await (await fetch(base + path)).text()).includes('<design-lab')) continue;
      labs += 1;
      const context = await browser.createBrowserContext();
      await look(context, base, path);
      await context.close();
    }
    check(labs > 0, 'no page holds a lab');
  }),
);
done();
