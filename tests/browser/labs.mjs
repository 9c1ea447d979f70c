// node labs.mjs BASE: labs in a real browser. BASE is the folder of a built book (then it is also opened from disk and below a sub-path)
// or the address of a served one. PART="stop" does only what has that name.
// Bad addresses, which only the page's own scripts can get wrong, are tried on the first lab.
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onDisk, open, verdict, withBook, withBrowser } from './browser.mjs';
import { profile, seen, text, wait } from './profile.mjs';
import { serve } from './serve.mjs';
import { anyway, fullLab, name, state, widgetsOf } from './widgets.mjs';
import { lines, moduleOf } from '../../.ci/labs-node.mjs';

const [given] = process.argv.slice(2);
const isFolder = given && !/^(https?|file):/.test(given) && statSync(given).isDirectory();
const { check, done } = verdict('labs');
const folder = mkdtempSync(join(tmpdir(), 'labs-'));

const knobs = page => page.$$eval('design-lab .knob', list => list.map(el => [el.dataset.knob, el.dataset.value]).sort());

await withBook(given, base => withBrowser(async browser => {
  const found = await widgetsOf(check, browser, base);
  // The lab that shows faults of the scripts: its page, number, and a knob.
  const [page0] = found.lab;
  const first = await open(browser, base);
  await first.goto(base + page0);
  const number = await first.$eval('design-lab', el => el.getAttribute('name'));
  const knob = await first.$eval('design-lab .knob', el => el.dataset.knob);
  await first.close();

  for (const lab of found.lab) await profile(check, browser, base, `${name(lab)}, lock`, async visit => {
    const page = await visit(lab);
    await page.waitForSelector('.lab-locked');
    check(await seen(page, '.lab-setup'), 'locked: the set-up is not shown');
    check(!(await page.$('.lab-board')) && !(await page.$('design-lab svg')), 'locked: something of a result is in the page');
    check(!(await page.evaluate(() => 'dsrLabs' in window)), 'locked: the lab’s script was loaded already');
    await anyway(page);
    check(await seen(page, 'design-lab svg'), '“show anyway” shows no figure');
    check((await text(page, '.lab-summary')).length > 20, 'no summary in words');
    await wait(900);
    check((await text(page, '.lab-board > .sr')) === (await text(page, '.lab-summary')), 'the summary is not said to a screen reader');
    check((await page.$$('.lab-scroll tbody tr')).length > 2, 'no data table');
    const loaded = await page.evaluate(() => [Object.entries(window.dsrLabs).map(([module, { sources }]) => [module, sources]), document.querySelector('design-lab').getAttribute('name'), [...document.querySelectorAll('script[src*="assets/labs/"]')].map(s => s.src)]);
    check(loaded[0].length === 1 && loaded[0][0][0] === loaded[1] && loaded[2].length === 1, `another module than the lab’s was loaded: ${loaded[2]}`);
    check(loaded[0][0][1] === new URL(loaded[2][0]).search.slice(1), 'the address of the lab’s script names another version');
    await page.reload();
    await state(page, 'complete');
    check(!(await page.$('.lab-locked')), '“show anyway” is not remembered');
  });

  // The page's own scripts, driven directly: each module as the worker runs it in this browser.
  const modules = new Map(found.lab.map(path => [path, '.lab-locked button']));
  modules.set(found.calculator[0], null);
  for (const [path, unlock] of modules) await profile(check, browser, base, `${name(path)}, results`, async visit => {
    const page = await visit(path);
    if (unlock) await anyway(page);
    else await page.$eval('block-calculator', el => el.scrollIntoView());
    await page.waitForFunction(() => window.dsrLabs);
    const module = await page.evaluate(async () => {
      const [[module, { worker: source, wasmGz }]] = Object.entries(window.dsrLabs);
      const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })));
      const packed = Uint8Array.from(atob(wasmGz), c => c.charCodeAt(0));
      const bytes = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
      const waiting = new Map();
      worker.onmessage = ({ data }) => waiting.get(data.id ?? 0)?.(data.text);
      await new Promise(yes => { waiting.set(0, yes); worker.postMessage({ kind: 'module', bytes }); });
      let last = 0;
      window.askModule = request => new Promise(yes => { last += 1; waiting.set(last, yes); worker.postMessage({ kind: 'ask', id: last, request }); });
      return module;
    });
    const script = join(folder, `${module}.js`);
    writeFileSync(script, await (await fetch(`${base}assets/labs/${module}.js`)).text());
    // Whole runs are compared between Node and native code: what a browser could do otherwise shows in first pictures.
    const seeds = unlock ? 20 : 0;
    const here = await lines(request => page.evaluate(r => window.askModule(r), request), seeds);
    const node = await lines(moduleOf(script), seeds);
    check(here.length > 10 && here.join() === node.join(), `${module}: Chromium and Node differ: ${here.find((line, i) => line !== node[i])}`);
  });

  for (const lab of found.lab) await profile(check, browser, base, `${name(lab)}, stop`, async visit => {
    const page = await visit(lab);
    await anyway(page);
    const early = await page.evaluate(() => new Promise(yes => {
      const lab = document.querySelector('design-lab');
      lab.addEventListener('dsr:picture', e => {
        [...lab.querySelectorAll('.lab-run button')][0].click();
        yes(e.detail.done < 1);
      }, { once: true });
      const range = [...lab.querySelectorAll('.knob input[type=range]')].find(r => r.value !== r.max);
      range.value = range.max;
      range.dispatchEvent(new Event('input'));
    }));
    // A run that is whole with its first picture leaves nothing to stop.
    if (!early) return console.log(`${name(lab)}: its run is whole with the first picture`);
    await page.waitForFunction(() => ['stopped', 'complete'].includes(document.querySelector('design-lab').dataset.state));
    // A short run can end on its own before the button is heard.
    if (await page.$eval('design-lab', el => el.dataset.state) === 'complete') return console.log(`${name(lab)}: its run ended before it could be stopped`);
    const at = await page.$eval('.lab-run progress', p => p.value);
    check(at < 1, 'Stop: the run went on to its end');
    await wait(400);
    check(await page.$eval('.lab-run progress', (p, v) => p.value === v, at), 'Stop: the run went on');
    await page.click('.lab-run button');
    await state(page, 'complete');
  });

  for (const lab of found.lab) await profile(check, browser, base, `${name(lab)}, reduced motion`, async visit => {
    const page = await visit(lab);
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    await anyway(page);
    const pictures = await page.evaluate(() => new Promise(yes => {
      const lab = document.querySelector('design-lab');
      let count = 0;
      lab.addEventListener('dsr:picture', e => {
        count += 1;
        if (e.detail.done === 1) yes(count);
      });
      const range = [...lab.querySelectorAll('.knob input[type=range]')].find(r => r.value !== r.max);
      range.value = range.max;
      range.dispatchEvent(new Event('input'));
    }));
    check(pictures <= 2, `reduced motion: ${pictures} pictures of one run, at most the first and the last`);
  });

  for (const [what, script] of [['no worker', "window.Worker = class { constructor() { throw new Error('workers are off'); } };"], ['no WebAssembly', 'delete window.WebAssembly;']]) {
    await profile(check, browser, base, what, async visit => {
      const page = await visit(page0, { script });
      await page.click('.lab-locked button');
      await fullLab(page, 'error');
      check((await text(page, '.lab-note')).includes('cargo learn lab'), `${what}: no way on`);
      check((await text(page, '.lab-run button')) === 'Try again', `${what}: no second attempt`);
      await page.click('.lab-run button');
      await wait(200);
      check(await seen(page, '.lab-note'), `${what}: the second attempt says nothing`);
    });
  }

  for (const lab of found.lab) await profile(check, browser, base, `${name(lab)}, keyboard`, async visit => {
    const page = await visit(lab);
    const tabTo = async selector => {
      for (let i = 0; i < 200; i += 1) {
        if (await page.evaluate(s => document.activeElement.matches(s), selector)) return true;
        await page.keyboard.press('Tab');
      }
      check(false, `keyboard: ${selector} is never reached`);
      return false;
    };
    await page.waitForSelector('.lab-locked');
    await tabTo('.lab-locked button');
    await page.keyboard.press('Enter');
    await fullLab(page);
    check(await page.evaluate(() => document.activeElement.closest('design-lab') !== null), 'keyboard: after unlocking the focus is lost');
    const opens = await page.$eval('.scene[aria-pressed=true]', el => el.dataset.scene);
    await tabTo('.scene:not([aria-pressed=true])');
    const scene = await page.evaluate(() => document.activeElement.dataset.scene);
    await page.keyboard.press('Enter');
    check(await page.$eval(`[data-scene="${scene}"]`, el => el.getAttribute('aria-pressed') === 'true'), 'keyboard: a scene is not chosen');
    // Back to how the lab opens: in another scene a knob in front may have nothing to do.
    await page.click(`[data-scene="${opens}"]`);
    await state(page, 'complete');
    const where = page.url().split('#')[0];
    const before = await knobs(page);
    // Where the knobs in front have no such control, it is among those that are folded away.
    const unfold = async control => {
      if (await page.$$eval(control, all => all.some(one => one.checkVisibility()))) return;
      await tabTo(`design-lab details:has(${control}) > summary`);
      await page.keyboard.press('Enter');
    };
    await unfold('.knob input[type=range]');
    await tabTo('.knob input[type=range]');
    const start = Number(await page.evaluate(() => document.activeElement.value));
    const [turned, step, least, most] = await page.evaluate(() => [document.activeElement.closest('.knob').dataset.knob, ...['step', 'min', 'max'].map(name => Number(document.activeElement[name]))]);
    // A knob that begins at its least value is turned the other way.
    const [key, way] = start > least ? ['ArrowLeft', -1] : ['ArrowRight', 1];
    await page.keyboard.press(key);
    await page.keyboard.press(key);
    await wait(500);
    check(page.url().split('#')[0] === where, 'keyboard: an arrow key left the chapter');
    check(Object.fromEntries(await knobs(page))[turned] === String(Math.min(most, Math.max(least, start + 2 * way * step))), 'keyboard: the range did not follow the arrow keys');
    const field = `.knob:not([hidden], [data-knob="${turned}"]) .field input`;
    await unfold(field);
    await tabTo(field);
    await page.keyboard.down('Control');
    await page.keyboard.press('a');
    await page.keyboard.up('Control');
    await page.keyboard.type('no number');
    await page.keyboard.press('Enter');
    check(await page.evaluate(() => document.activeElement.getAttribute('aria-invalid') === 'true' && document.activeElement.closest('.knob').querySelector('.knob-wrong').checkVisibility()), 'keyboard: nonsense is not answered');
    await page.keyboard.press('ArrowUp');
    check(await page.evaluate(() => !document.activeElement.hasAttribute('aria-invalid')), 'keyboard: a good value leaves the complaint standing');
    const switches = await page.evaluate(() => [...document.querySelectorAll('.knob.switch input')].some(box => box.checkVisibility()));
    if (switches) {
      await tabTo('.knob.switch input');
      await page.keyboard.press('Space');
    }
    await tabTo('.lab-board summary');
    await page.keyboard.press('Enter');
    await state(page, 'complete');
    check(await page.evaluate(() => document.activeElement.parentElement.open), 'keyboard: what is folded does not open');
    const after = await knobs(page);
    const [turns, want] = [after.filter(([, v], i) => v !== before[i][1]).length, switches ? 3 : 2];
    check(turns >= want, `keyboard: ${want} knobs were turned, ${turns} changed`);
  });

  for (const lab of found.lab) await profile(check, browser, base, `${name(lab)}, address`, async visit => {
    const page = await visit(lab);
    await anyway(page);
    await page.evaluate(() => {
      document.querySelector('design-lab').knobs.forEach((knob, i) => {
        if (knob.min === 0 && knob.max === 1) knob.turn(1 - knob.value);
        else if (i % 2) knob.turn((knob.min + knob.max) / 3);
      });
      const seed = document.querySelector('.lab-seed input');
      seed.value = '12345';
      seed.dispatchEvent(new Event('change'));
    });
    await wait(500);
    await state(page, 'complete');
    const [values, command, facts] = [await knobs(page), await text(page, '.lab-command code'), await text(page, '.lab-facts')];
    const hash = new URL(page.url()).hash;
    check(/^#lab=\d\d&seed=12345&/.test(hash), `the address does not hold the run: ${hash}`);
    const again = await visit(lab + hash);
    await state(again, 'complete');
    check(JSON.stringify(await knobs(again)) === JSON.stringify(values), 'address: other knobs after the round trip');
    check((await text(again, '.lab-facts')) === facts, 'address: other numbers after the round trip');
    check((await text(again, '.lab-command code')) === command && /^cargo learn lab \d\d \S+=\S+ .*--seed 12345$/.test(command), `the terminal command: ${command}`);
    check(!(await seen(again, '.lab-note')), 'address: a good one is complained about');
    // The lab was shown to this profile before, so that the address is read at once; a fresh one commits first.
  });

  const own = `lab=${number}`;
  for (const bad of [`${own}&seed=abc`, `${own}&seed=-1`, `${own}&seed=99999999999999999999`, 'lab=zz&seed=1', `${own}&seed=1&colour=red`, `seed=1&${knob}=1e999`, `${own}&${knob}=&seed=1`, `${own}&seed=1&${knob}=<b>7</b>`, `${own}&seed=1&%E0%A4%A=1`, `${own}&seed=1&${knob}=NaN&${knob}=0x10`]) {
    await profile(check, browser, base, `#${bad}`, async visit => {
      const page = await visit(`${page0}#${bad}`);
      await anyway(page);
      check(await seen(page, '.lab-note'), `#${bad}: no message`);
      check(await seen(page, 'design-lab svg'), `#${bad}: no working lab`);
      check((await knobs(page)).every(([, v]) => v !== undefined && v !== ''), `#${bad}: a knob without a value`);
      check(!(await page.$('.lab-note b')), `#${bad}: markup of the address came into the page`);
    });
  }

  // Without JavaScript: set-up, form and questions read; nothing of a result.
  {
    const page = await open(browser, base);
    await page.setJavaScriptEnabled(false);
    for (const lab of found.lab) {
      await page.goto(base + lab);
      check(await seen(page, '.lab-setup'), `${name(lab)}, without JavaScript: no set-up`);
      check(!(await page.$('design-lab svg')), `${name(lab)}, without JavaScript: a result`);
    }
    await page.close();
  }

  if (isFolder) {
    const places = [['from disk', onDisk(given), null]];
    const sub = await serve(given, { prefix: '/deep/er' });
    places.push(['below a sub-path', sub.base, sub]);
    for (const [place, where, server] of places) {
      await profile(check, browser, where, place, async visit => {
        for (const lab of found.lab) {
          const page = await visit(lab);
          await anyway(page);
          check(await seen(page, 'design-lab svg'), `${place}, ${name(lab)}: no figure`);
        }
        const [path] = found.calculator;
        const calculators = await visit(path);
        await (await calculators.$('block-calculator')).evaluate(el => el.scrollIntoView());
        await calculators.waitForFunction(() => document.querySelector('block-calculator output').textContent !== '', { timeout: 10000 });
      });
      server?.close();
    }
  }
})).finally(() => rmSync(folder, { recursive: true, force: true }));
done();
