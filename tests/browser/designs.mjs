// @ts-check
// node designs.mjs BASE: what one design alone can break, tried on every design, on the way that a reader takes: the locked lab, the
// commit and what it opens, the lab's first screen, wide and on a phone, its scenes, the run that an address names, a map over two
// knobs, and the drawings on a phone. How the pages' scripts behave is tried by the other checks, on few designs.
import { violations } from './axe.mjs';
import { comes, verdict, withBook, withBrowser } from './browser.mjs';
import { figures } from './figures.mjs';
import { profile, seen, text } from './profile.mjs';
import { commit, cramped, fill, fullLab, name, state, widgetsOf } from './widgets.mjs';

/** @typedef {import('puppeteer-core').Page} Page */

const { check, done } = verdict('designs');

/** The first screen of a lab: how it went, in words and in the picture, and beside every knob in front. @param {Page} page @param {string} what */
async function firstScreen(page, what) {
  const at = await page.evaluate(() => {
    const lab = /** @type {HTMLElement} */ (document.querySelector('design-lab'));
    lab.scrollIntoView({ block: 'start', behavior: 'instant' });
    const bottom = (/** @type {string} */ of) =>
      /** @type {Element} */ (lab.querySelector(of)).getBoundingClientRect().bottom;
    return {
      how: bottom('.lab-how'),
      picture: bottom('.lab-view svg'),
      height: innerHeight,
      wide: document.documentElement.scrollWidth > innerWidth,
    };
  });
  check(at.how <= at.height, `${what}: how it went is not on the first screen`);
  check(
    at.picture <= at.height + 8,
    `${what}: the picture is not on the first screen: it ends ${Math.round(at.picture - at.height)} px below`,
  );
  check(!at.wide, `${what}: wider than the screen`);
  const values = await page.$$eval('.side-value', all => all.map(el => el.textContent ?? ''));
  check(values.length === 2 && values.every(v => /\d/.test(v)), `${what}: two results in large print: ${values}`);
  const hidden = await page.$$eval('.lab-form .knob', knobs =>
    knobs
      .filter(knob => {
        if (!knob.checkVisibility()) return false;
        knob.scrollIntoView({ block: 'nearest', behavior: 'instant' });
        const result = /** @type {Element} */ (document.querySelector('.lab-result')).getBoundingClientRect();
        const own = knob.getBoundingClientRect();
        const isCovered = result.bottom > own.top + 1 && result.right > own.left;
        return result.top < 0 || isCovered || own.bottom > innerHeight + 1;
      })
      .map(knob => /** @type {HTMLElement} */ (knob).dataset.knob),
  );
  check(hidden.length === 0, `${what}: not in view together with the result: ${hidden}`);
}

/** Each scene says what changed and how it went. Gives back the address of the last one. @param {Page} page @param {string} design */
async function scenes(page, design) {
  const all = await page.$$eval('[data-scene]', found =>
    found.map(el => /** @type {HTMLElement} */ (el).dataset.scene ?? ''),
  );
  check(all.length >= 3 && all.length <= 5, `${design}: ${all.length} scenes`);
  let answered = 0;
  for (const scene of all) {
    await page.click(`[data-scene="${scene}"]`);
    await state(page, 'complete');
    const pressed = await page.$$eval('[data-scene][aria-pressed=true]', found =>
      found.map(el => /** @type {HTMLElement} */ (el).dataset.scene),
    );
    check(pressed.join() === scene, `${design}: ${scene} is chosen, and pressed are ${pressed}`);
    check((await text(page, '.lab-changed')).length > 5, `${design}: ${scene} does not say what changed`);
    check((await text(page, '.lab-how')).endsWith('.'), `${design}: ${scene} does not say how it went`);
    answered += (await page.$$('.lab-own:not([hidden]) dd')).length;
    // The address follows when the hand rests; that of the scene before may come only now.
    if (scene === all.at(-1))
      check(
        await comes(page, () => /** @type {any} */ (document.querySelector('design-lab')).address() === location.href),
        `${design}: the address does not name ${scene}`,
      );
  }
  check(answered > 0 || design.startsWith('01'), `${design}: no scene shows the reader's own interval`);
  return new URL(page.url()).hash;
}

/** The menus of a map have room for their words, and it begins to draw. @param {Page} page @param {string} design */
async function map(page, design) {
  await page.$eval('.lab-map', fold => {
    /** @type {HTMLDetailsElement} */ (fold).open = true;
  });
  await page.waitForFunction(() => document.querySelectorAll('.map-choose select[id$=shown] option').length > 3);
  const cut = await cramped(page);
  check(cut.length === 0, `${design}, 360 px: a menu has no room for “${cut.join('”, “')}”`);
  await page.click('.map-run button');
  await page.waitForSelector('.map-view svg', { timeout: 120_000 });
}

await withBook(process.argv[2], (/** @type {string} */ base) =>
  withBrowser(async (/** @type {any} */ browser) => {
    const found = await widgetsOf(check, browser, base);
    for (const [i, sheet] of found.sheet.entries())
      await profile(check, browser, base, name(sheet), async (/** @type {any} */ visit) => {
        const design = name(sheet);
        const hasLab = found.lab.includes(sheet);
        /** @type {Page} */
        const page = await visit(sheet, { store: { 'dsr.theme': i % 2 ? 'navy' : 'light' } });
        await page.waitForSelector('.sheet-actions');
        check(!(await seen(page, '.show-results')), `${design}: results are offered before the commit`);
        if (hasLab) {
          await page.waitForSelector('.lab-locked');
          check(await seen(page, '.lab-setup'), `${design}, locked: the set-up is not shown`);
          check(
            await page.evaluate(() => !document.querySelector('.lab-board, design-lab svg') && !('dsrLabs' in window)),
            `${design}, locked: something of a result is in the page`,
          );
        }
        await commit(page);
        check(
          (await text(page, '.sheet-message')).includes('Nothing was committed'),
          `${design}: an empty sheet was not refused`,
        );
        await fill(page);
        await commit(page);
        check(await seen(page, '.show-results'), `${design}: no results are offered after the commit`);

        if (hasLab) {
          await fullLab(page);
          check(!(await page.$('.lab-locked')), `${design}: the commit did not open the lab`);
          const modules = await page.evaluate(() => Object.keys(/** @type {any} */ (window).dsrLabs).join());
          check(
            modules === (await page.$eval('design-lab', lab => lab.getAttribute('name'))),
            `${design}: another module than the lab’s was loaded: ${modules}`,
          );
          check(
            (await text(page, '.lab-summary')).length > 20 && (await page.$$('.lab-scroll tbody tr')).length > 2,
            `${design}: no summary in words, or no data table`,
          );
          await firstScreen(page, `${design}, 1400 px`);
          for (const rule of await violations(page, 'main')) check(false, `${design}, its lab: ${rule}`);

          const phone = await visit(sheet, { width: 390, height: 844 });
          await phone.$eval('design-lab', (/** @type {Element} */ lab) => lab.scrollIntoView()); // it runs once it is seen
          await fullLab(phone);
          await firstScreen(phone, `${design}, 390 px`);

          await page.bringToFront();
          const run = await scenes(page, design);
          const said = async (/** @type {Page} */ of) =>
            `${await text(of, '.lab-sides')} ${await text(of, '.lab-how')}`;
          const here = await said(page);
          const again = await visit(sheet + run, { width: 360 });
          await state(again, 'complete');
          check((await said(again)) === here, `${design}: ${run} opens another run: ${await said(again)}, not ${here}`);
          await map(again, design);
          await again.$$eval('details', (/** @type {HTMLDetailsElement[]} */ all) =>
            all.forEach(fold => {
              fold.open = true;
            }),
          );
          const drawn = await again.evaluate(figures);
          check(drawn.said === '' && drawn.count > 1, `${design}, its lab: ${drawn.count} figures; ${drawn.said}`);
        }
        for (const gate of found.gate.filter((/** @type {string} */ path) => name(path) === design)) {
          const debrief = await visit(`${gate}?gate`);
          check(
            await debrief.$eval('details.gate', (/** @type {HTMLDetailsElement} */ fold) => fold.open),
            `${gate}: the gate stays shut after the commit`,
          );
        }
      });
  }),
);
done();
