// Where the labs, worksheets and calculators of a book are, and what a reader does with them.
import { pagesOf } from './browser.mjs';

/** The pages that hold each kind of widget, chosen designs only. */
export async function widgetsOf(check, browser, base) {
  const found = { lab: [], sheet: [], calculator: [], gate: [] };
  for (const path of await pagesOf(browser, base)) {
    if (/^(print|404|toc)\.html$/.test(path)) continue;
    const html = await (await fetch(base + path)).text();
    if (html.includes('<design-lab')) found.lab.push(path);
    if (html.includes('<design-worksheet')) found.sheet.push(path);
    if (html.includes('<block-calculator')) found.calculator.push(path);
    if (html.includes('<details class="gate"')) found.gate.push(path);
  }
  // Checks use the first page, and a calculator in a debrief's fold doesn't start.
  found.calculator.sort((a, b) => found.gate.includes(a) - found.gate.includes(b));
  for (const [what, where] of Object.entries(found)) check(where.length > 0, `no page holds a ${what}`);
  return found;
}

/** What a check calls a page: its design, or its folder. */
export const name = path => path.split('/').at(-2) ?? path;

/** Waits until the lab is in a state. */
export const state = (page, name) => page.waitForFunction(s => document.querySelector('design-lab').dataset.state === s, {}, name);

/** Leaves an unlocked lab's goal, if it opened on one, and waits until the full lab is in a state. */
export const fullLab = async (page, name = 'complete') => {
  await page.waitForSelector('design-lab.is-open');
  await page.evaluate(() => document.querySelector('.goal-skip')?.click());
  await state(page, name);
};

/** Opens the full lab without a commit. */
export const anyway = async page => {
  await page.waitForSelector('.lab-locked button');
  await page.click('.lab-locked button');
  await fullLab(page);
};

/** Answers every question of a worksheet, in the class view; `over` names other intervals for some. */
export const fill = (page, over = {}) => page.evaluate(entries => {
  document.querySelector('.is-guided .view-toggle')?.click();
  for (const el of document.querySelectorAll('design-worksheet .question')) {
    const id = el.dataset.question;
    const [low, high] = entries[id] ?? (el.dataset.scale === 'share' ? ['20', '45'] : ['1 200', '4800']);
    for (const [field, value] of [['low', low], ['high', high], ['reason', `Because of “${id}” \\ and\nso "on"`]]) {
      const input = el.querySelector(`[name="answers.${id}.${field}"]`);
      input.value = value;
      input.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }
  // The capstone's results wait for a verdict.
  for (const field of document.querySelector('design-worksheet').data.assessed ? ['decision', 'reverses_when'] : []) {
    const input = document.querySelector(`[name="verdict.${field}"]`);
    input.value = 'A';
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }
}, over);

/** Commits a worksheet: the button, and the last look at what will be frozen. */
export const commit = page => page.evaluate(() => {
  document.querySelector('.sheet-actions button').click();
  document.querySelector('.sheet-sure[open] .btn')?.click();
});

/** Goes through a committed worksheet's results, trying the mechanisms of each miss in turn. */
export const explainMisses = page => page.evaluate(() => {
  const body = document.querySelector('.guide-body');
  for (let clicks = 0; !body.textContent.includes('You have solved step 1'); clicks++) {
    if (clicks > 50) throw new Error(`step 1 cannot be solved: ${body.textContent}`);
    const options = [...body.querySelectorAll('[type=radio]')];
    options[options.findIndex(option => option.checked) + 1]?.click();
    body.querySelector('.btn').click();
  }
});

/** The words for which the menus of a map have no room. */
export const cramped = page => page.$$eval('.map-choose select', all => all.flatMap(select => {
  const pen = document.createElement('canvas').getContext('2d');
  const style = getComputedStyle(select);
  pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  // The arrow of a menu takes some 20 px.
  const room = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - 20;
  return [...select.options].map(o => o.text).filter(words => pen.measureText(words).width > room);
}));
