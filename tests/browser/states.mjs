// node states.mjs BASE: each calculator (on the pages of `sampleOf`) answers what is typed, and every state of labs, worksheets and calculators
// passes axe-core in both themes and at two widths, which the labs take by turns; EACH=all gives each lab all four.
// PART="axe light 360" does only what has that name.
import { violations } from './axe.mjs';
import { comes, sampleOf, verdict, withBook, withBrowser } from './browser.mjs';
import { profile } from './profile.mjs';
import { commit, fill, fullLab, name, widgetsOf } from './widgets.mjs';

const { check, done } = verdict('states');

await withBook(process.argv[2], base => withBrowser(async browser => {
  const found = await widgetsOf(check, browser, base);

  for (const path of sampleOf(found.calculator)) {
    await profile(check, browser, base, path, async visit => {
      const page = await visit(path);
      // Some are in a fold or behind a gate: each computes when it comes into view.
      await page.evaluate(() => document.querySelectorAll('details').forEach(fold => { fold.open = true; }));
      const count = await page.$$eval('block-calculator', list => list.length);
      for (let i = 0; i < count; i += 1) {
        const one = (await page.$$('block-calculator'))[i];
        await one.evaluate(el => el.scrollIntoView());
        const results = () => one.evaluate(el => [...el.querySelectorAll('output')].map(o => o.textContent).join(' | '));
        await page.waitForFunction(el => [...el.querySelectorAll('output')].every(o => o.textContent !== ''), { timeout: 10000 }, one);
        const id = await one.evaluate(el => el.getAttribute('name'));
        const before = await results();
        const input = await one.$('input');
        const value = await input.evaluate(el => el.value);
        const retype = v => input.evaluate((el, x) => { el.value = x; el.dispatchEvent(new Event('input', { bubbles: true })); }, v);
        const wrong = (el, yes) => el.querySelector('.calc-wrong').checkVisibility() === yes && (el.querySelector('input').getAttribute('aria-invalid') === 'true') === yes;
        await retype('minus one');
        check(await comes(page, wrong, one, true), `${id}: nonsense is not answered`);
        check((await results()).replaceAll(/[– |]/g, '') === '', `${id}: a result stands beside nonsense`);
        await retype(value);
        check(await comes(page, wrong, one, false), `${id}: a complaint about its defaults`);
        check(/\d/.test(before) && await comes(page, (el, want) => [...el.querySelectorAll('output')].map(o => o.textContent).join(' | ') === want, one, before), `${id}: ${before} became ${await results()}`);
      }
    });
  }

  // Every state of the widgets, in both themes and at two widths, against axe-core; nothing is wider than the screen.
  for (const [i, theme] of ['light', 'navy'].entries()) {
    for (const [j, width] of [1400, 360].entries()) {
      await profile(check, browser, base, `axe ${theme} ${width}`, async visit => {
        const judge = async (page, what) => {
          for (const rule of await violations(page, 'main')) check(false, `axe, ${what}, ${theme}, ${width} px: ${rule}`);
          check(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${what}, ${theme}, ${width} px: wider than the screen`);
        };
        for (const lab of found.lab.filter((_, n) => process.env.EACH === 'all' || (i + j + n) % 2 === 0)) {
          const page = await visit(lab, { width, store: { 'dsr.theme': theme } });
          await page.waitForSelector('.lab-locked');
          await judge(page, `${name(lab)}, locked`);
          if (found.sheet.includes(lab)) {
            await commit(page);
            await judge(page, `${name(lab)}, refused`);
            await fill(page);
            await commit(page);
          } else await page.click('.lab-locked button');
          if (await page.$('.goal-data')) {
            await page.$eval('design-lab', el => el.scrollIntoView()); // it runs once it is seen
            await page.waitForSelector('.goal[data-state=complete]');
            await judge(page, `${name(lab)}, goal`);
          }
          await fullLab(page);
          await page.evaluate(() => document.querySelectorAll('.lab-board details').forEach(d => { d.open = true; }));
          await page.evaluate(() => {
            const typed = document.querySelector('.knob .field input');
            typed.value = 'nonsense';
            typed.dispatchEvent(new Event('change'));
          });
          await judge(page, `${name(lab)}, open`);
        }
        const calculators = await visit(found.calculator[0], { width, store: { 'dsr.theme': theme } });
        await calculators.evaluate(() => {
          const input = document.querySelector('block-calculator input');
          input.value = 'x';
          input.dispatchEvent(new Event('input', { bubbles: true }));
        });
        await judge(calculators, 'calculator');
      });
    }
  }
}));
done();
