// node system.mjs BASE: "Your own system" as a reader uses it. Form, text and file are one description, nothing written is lost, names stay
// text, a mistake leads to its field, the answer comes and can be watched, and it prints on two sides.
// TIMES=1 also prints how long a system of twenty parts takes.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateSync } from 'node:zlib';
import { violations } from './axe.mjs';
import { open, verdict, withBook, withBrowser } from './browser.mjs';

const { check, eventually, done } = verdict('system');
const folder = mkdtempSync(join(tmpdir(), 'own-system-'));
const source = path => readFileSync(new URL(`../../crates/analyser/system-analyser/${path}`, import.meta.url), 'utf8');
const CHECKOUT = source('src/examples/checkout.toml');
const ODD = '<img src=x onerror=alert(1)> "倉庫" & \'x\'';

/** Runs in the page, and puts the text of each download in `window.saved` instead of a file. */
function captureDownloads() {
  const { createObjectURL } = URL;
  const blobs = new Map();
  URL.createObjectURL = blob => {
    const url = createObjectURL(blob);
    blobs.set(url, blob);
    return url;
  };
  addEventListener('click', event => {
    if (!event.target.download) return;
    event.preventDefault();
    window.saved = blobs.get(event.target.href).text();
  });
}

async function visit(browser, base, options) {
  const context = await browser.createBrowserContext();
  const page = await open({ newPage: () => context.newPage() }, base, options);
  await page.goto(`${base}own-system.html`);
  await page.waitForSelector('.own-picture svg');
  const settled = () => page.$eval('own-system', el => el.queue.then(() => el.queue));
  const press = async words => {
    await page.$$eval(
      'own-system :is(button, summary)',
      (all, words) => all.find(el => el.checkVisibility() && el.textContent.startsWith(words)).click(),
      words,
    );
    await settled();
  };
  return Object.assign(page, {
    press,
    settled,
    text: selector => page.$eval(selector, el => el.value ?? el.textContent),
    written: () => page.$eval('own-system textarea', el => el.value),
    async fill(selector, words) {
      await page.waitForSelector(selector);
      await page.$eval(selector, el => {
        el.focus();
        el.select();
      });
      await page.keyboard.press('Backspace');
      await page.keyboard.type(words);
      await settled();
    },
    async bring(name, bytes) {
      writeFileSync(join(folder, name), bytes);
      const [key, status] = [await page.text('.own-top select'), await page.text('.own-said')];
      await (await page.$('own-system input[type=file]')).uploadFile(join(folder, name));
      await page.waitForFunction(
        (key, status) =>
          document.querySelector('.own-top select').value !== key ||
          document.querySelector('.own-said').textContent !== status,
        {},
        key,
        status,
      );
      await settled();
    },
    async sound(state) {
      const wrong = [...(await violations(page, 'own-system')), ...page.complaints.splice(0)];
      check(wrong.length === 0, `${state}: ${wrong.join('; ')}`);
      check(
        await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
        `${state}: wider than the screen`,
      );
    },
    async sides() {
      await page.evaluate(() => {
        window.print = () => {};
      });
      await press('Print for review');
      await page.waitForSelector('.own-printing');
      return Buffer.from(await page.pdf({ preferCSSPageSize: true, path: process.env.PDF }))
        .toString('latin1')
        .match(/\/Type\s*\/Page\b/g).length;
    },
  });
}

const field = key => `.own-field[data-key="${key}"] :is(input, select)`;

async function writing(browser, base) {
  const page = await visit(browser, base, { width: 320, store: { 'dsr.theme': 'navy' } });
  check(
    (await page.written()) === CHECKOUT && !(await page.$('.own-mark')),
    'it does not begin with the checkout, unjudged',
  );
  await page.press('component web');
  await page.fill(field('component.web.concurrency'), '24');
  const changed = CHECKOUT.replace('concurrency = 16', 'concurrency = 24');
  check(
    (await page.written()) === changed,
    `a field that is emptied and filled changes more than its value:\n${await page.written()}`,
  );
  await page.reload();
  await page.waitForSelector('.own-picture svg');
  check((await page.written()) === changed, 'what was typed is gone after a reload');

  await page.press('component stock');
  await page.fill(field('component.stock.latency.p50'), '5');
  check(
    /unit/.test(await page.text('.own-field[data-key="component.stock.latency.p50"] .knob-wrong')),
    'a missing unit is not told at its field',
  );
  check(
    (await page.$$('.own-form .knob-wrong:not([hidden])')).length === 1,
    'a mistake is told at more than its field',
  );
  await page.sound('a mistake in the form');
  await page.press('component stock');
  await page.press('Evaluate');
  check(
    await page.$eval(field('component.stock.latency.p50'), el => el === document.activeElement),
    'judging with a mistake does not lead to its field',
  );
  await page.press('Undo');
  check((await page.written()) === changed, 'Undo does not bring back the text');

  await page.fill(field('component.stock.calls'), 'ledger');
  await page.press('Describe “ledger”');
  await eventually(
    page,
    () => /How many replicas/.test(document.querySelector('.own-wrong').textContent),
    'a new part is not asked for its first number',
  );
  await page.press('Remove “ledger”');
  check((await page.written()) === changed, 'a part that is removed is still named');

  await page.press('Text');
  await page.$eval('own-system textarea', el => {
    el.focus();
    el.setSelectionRange(0, 0);
  });
  await page.keyboard.type('oops\n');
  await eventually(
    page,
    () => document.querySelector('.own-side .own-wrong').textContent.startsWith('Line 1:'),
    'a mistake in the text has no line',
  );
  await page.sound('a mistake in the text');
  await page.press('Undo');
  await page.press('Redo');

  await page.bring(
    'windows.toml',
    Buffer.from(`\ufeff${source('src/examples/login.toml').replaceAll('\n', '\r\n')}`, 'utf16le'),
  );
  check(
    (await page.written()) === source('src/examples/login.toml'),
    'a file from Windows is not opened as it was written',
  );
  await page.bring('large.toml', '#'.repeat(1_100_000));
  check(
    /limit for a description is 1 MB/.test(await page.text('.own-said')),
    'a file above the limit is not refused in words',
  );
  const kept = () =>
    page.evaluate(() =>
      Object.entries(localStorage)
        .filter(([key]) => key.startsWith('dsr.system.'))
        .sort()
        .map(([, text]) => text),
    );
  check(
    (await kept()).join() === [`oops\n${changed}`, source('src/examples/login.toml')].join(),
    'opening a file has replaced a description',
  );
  await page.locator('own-system button::-p-text(Delete)').click({ count: 2, delay: 100 });
  await page.waitForSelector('.own-said button');
  check((await kept()).length === 1, 'a double click on Delete does not delete just one');
  await page.press('Restore');
  await page.evaluate(captureDownloads);
  await page.press('Save as a file');
  check(
    (await page.evaluate(() => window.saved)) === source('src/examples/login.toml'),
    'the saved file is not the description that was brought back',
  );
  await page.browserContext().close();
}

async function routes(browser, base) {
  const page = await visit(browser, base, { width: 320 });
  await page.press('Add a route');
  await page.select('.own-overrides select', JSON.stringify(['route', 'route-1', 'call', 'web', 'stock']));
  await page.press('Add override');
  await page.fill(field('route.route-1.call.web.stock.count'), '3');
  check(
    (await page.written()).includes('[route.route-1.call.web.stock]\ncount = 3'),
    `the override is missing:\n${await page.written()}`,
  );
  await page.press('Calls from web to payment');
  await page.select(field('call.web.payment.circuit_breaker'), 'true');
  await page.waitForSelector(field('call.web.payment.circuit_breaker.open_for'));
  await page.sound('a route and a circuit breaker');
  await page.press('Remove “route-1”');
  check(!(await page.written()).includes('route'), 'removing a route leaves its overrides behind');
  await page.browserContext().close();
}

async function judging(browser, base) {
  const page = await visit(browser, base);
  await page.bring(
    'small.toml',
    'name = "Small"\npromise = "99 % within 1 s"\n[load]\nrequests = "20 a second"\n[part.web]\nmachines = 2\nprice = "9 $ a month"\ntakes = { mean = "20 ms" }\n',
  );
  await page.press('component web');
  await page.fill('.own-component[open] .own-field input', ODD);
  await page.keyboard.press('Tab');
  await eventually(
    page,
    () => document.activeElement.closest('[data-key$=".kind"]')?.dataset.key.includes('倉庫'),
    'after a new name the hand is not in the next field',
  );
  await page.press('Evaluate');
  const ended = () =>
    page.waitForFunction(() => document.querySelector('.own-side [role=status]').textContent.startsWith('Done'));
  await ended();
  check(
    (await page.$$('.own-question .own-finding:first-of-type')).length === 7,
    'not all seven questions are answered',
  );
  check(
    /^Latency,.*Cost,Headroom,.*Worst risk,Best change$/.test(
      await page.$$eval('.own-answer > .own-summary:first-child dt', all => all.map(el => el.textContent).join()),
    ),
    'the results do not open with a complete summary',
  );
  for (const place of ['.own-path', '.own-picture desc', '.own-component > summary', '.own-course title'])
    check((await page.text(place)).includes(ODD), `${place} does not have the name as it was typed`);
  await page.$eval('.own-finding:last-child .own-course + button', el => el.click());
  await eventually(
    page,
    () => / wait/.test(document.querySelector('.own-picture').textContent) && document.querySelector('.f-moments line'),
    'nothing waits in the picture of a frozen part',
  );
  await page.press('Pause');
  check(
    (await page.$$('.own-course')).length * 3 === (await page.$$('.own-course svg')).length,
    'a fault does not have three charts',
  );
  await page.$eval('.own-dashboard > summary', el => el.click());
  await page.waitForSelector('.own-dashboard .panel-line');
  check((await page.text('.dashboard-name')) === ODD, 'the dashboard does not have the name as it was typed');
  const cells = await page.$$eval('.own-components tbody :is(th, td)', all => all.map(el => el.textContent));
  check(
    cells[0] === ODD && cells[1] === '20/s' && cells[3] === '$18' && cells[6] === 'all requests fail',
    `the table of components has ${cells.join(' | ')}`,
  );
  await page.evaluate(captureDownloads);
  await page.press('Save as Markdown');
  check(
    /^# Small\n\n- \*\*Latency:[^]*## 7\. Crossover[^]*```mermaid\n/.test(await page.evaluate(() => window.saved)),
    'the saved Markdown is incomplete',
  );
  await page.sound('an answer that is watched');
  check((await page.sides()) === 2, 'a review is not two sides');
  check(!(await page.$('own-system img')), 'a name has become markup');

  await page.press('Form');
  await page.fill(field('slo'), '99 % within 30 ms');
  await page.waitForFunction(
    () => document.querySelector('own-system:not(.is-stale) .own-verdicts .own-mark')?.textContent === 'missed',
  );
  await page.press('Undo');
  await page.press('Make a copy');
  await page.waitForFunction(() => document.querySelector('.own-said').textContent.includes('copy'));
  await page.fill('.own-field[data-key$=".replicas"] input', '3');
  await page.press('Evaluate');
  await ended();
  check(
    (await page.text('.own-ahead')).includes('Small (the first) is ahead: both meet the SLOs, and it costs less'),
    `the cheaper one is not ahead: ${await page.text('.own-answer')}`,
  );
  await page.sound('two proposals');
  await page.browserContext().close();
}

async function resizing(browser, base) {
  const context = await browser.createBrowserContext();
  const page = await open(context, base, { script: holdAnalyser });
  const diagramFits = () => {
    const svg = document.querySelector('.own-picture svg');
    return svg?.viewBox.baseVal.width === document.querySelector('.own-picture').clientWidth;
  };
  await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
  await page.goto(`${base}own-system.html`);
  await page.waitForFunction(() => window.releaseAnalyser);
  await page.setViewport({ width: 360, height: 900 });
  await page.evaluate(() => window.releaseAnalyser());
  await page.waitForSelector('.own-picture svg');
  await eventually(page, diagramFits, 'the diagram ignores a resize while the page loads');

  // With reduced motion, a replay opens paused.
  await page.locator('.own-side button::-p-text(Evaluate)').click();
  await page.waitForSelector('.own-reverses .own-finding');
  await page.$eval('.own-course + button', el => el.click());
  await page.setViewport({ width: 1400, height: 900 });
  await eventually(page, diagramFits, 'the diagram ignores a resize during a paused replay');
  check(await page.$eval('.own-player', el => !el.hidden), 'a resize closes the replay');
  await context.close();
}

/** Runs in the page. Delays the first request for a diagram until `releaseAnalyser()` is called. */
function holdAnalyser() {
  window.Worker = class extends Worker {
    postMessage(message, transfer) {
      const send = () => super.postMessage(message, transfer);
      if (message.request?.look && !window.releaseAnalyser) window.releaseAnalyser = send;
      else send();
    }
  };
}

async function warnings(browser, base) {
  const page = await visit(browser, base);
  for (const [name, verdicts, section, sentence] of [
    ['overload', ['Latencymissed', 'Capacityoverloaded'], '.own-promise', 'backlog grows by about 20 requests/s'],
    [
      'optional-redis',
      ['Hung dependencieshidden hard dependency', 'Availabilitymissed'],
      '.own-faults',
      'can succeed without redis',
    ],
  ]) {
    await page.bring(`${name}.toml`, source(`tests/systems/${name}.toml`));
    await page.press('Evaluate');
    await page.waitForFunction(
      (section, sentence) => document.querySelector(section)?.textContent.includes(sentence),
      {},
      section,
      sentence,
    );
    await page.waitForSelector('.own-reverses .own-finding');
    const shown = await page.$$eval('.own-verdicts li', all => all.map(el => el.textContent));
    check(
      verdicts.every(one => shown.includes(one)),
      `${name}: the verdicts are ${shown.join(', ')}`,
    );
    await page.sound(name);
  }
  check((await page.sides()) === 2, 'a review with warnings is not two pages');
  await page.browserContext().close();
}

async function customFaults(browser, base) {
  const page = await visit(browser, base, { width: 320 });
  await page.evaluate(() => {
    window.running = new Set();
    window.Worker = class extends Worker {
      constructor(url) {
        super(url);
        window.running.add(this);
      }
      terminate() {
        super.terminate();
        window.running.delete(this);
      }
    };
  });
  await page.bring('stuck-route.toml', source('tests/systems/stuck-route.toml'));
  await page.press('Evaluate');
  await page.waitForSelector('.own-summary + .own-custom .own-course');
  check(
    (await page.text('.own-summary')).includes('route checkout does not recover'),
    'the summary does not name the route that stays down',
  );
  check(await page.evaluate(() => window.running.size > 0), 'no worker is looking for crossovers');
  await page.press('Stop');
  await eventually(page, () => window.running.size === 0, 'Stop leaves workers running');
  await page.sound('a custom fault');

  await page.bring('overload.toml', source('tests/systems/overload.toml'));
  await page.press('Evaluate');
  await page.waitForSelector('.own-reverses .own-finding');
  await eventually(page, () => window.running.size === 0, 'a complete evaluation leaves workers running');
  await page.browserContext().close();
}

async function links(browser, base) {
  const mine = `${CHECKOUT}# mine\n`;
  const page = await visit(browser, base, { width: 320 });
  // Stored once: the `store` option would restore it on every load, and hide a link that overwrites it.
  await page.evaluate(text => localStorage.setItem('dsr.system.a', text), mine);
  const stored = () =>
    page.evaluate(() =>
      Object.entries(localStorage)
        .filter(([key]) => key.startsWith('dsr.system.'))
        .sort()
        .map(([, text]) => text),
    );
  const fragment = text => `#system=1.${deflateSync(text).toString('base64url')}`;
  const follow = async hash => {
    await page.goto('about:blank');
    await page.goto(`${base}own-system.html${hash}`);
    await page.waitForFunction(() => document.querySelector('.own-said')?.textContent.includes('link'));
    return page.text('.own-said');
  };
  const theirs = `# 倉庫\n${source('tests/systems/routes-diagram.toml')}`;
  await follow(fragment(theirs));
  check((await page.written()) === theirs && !page.url().includes('#'), 'a link does not open its description');

  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('blocked'));
  });
  await page.press('Copy a link');
  await page.sound('a link that could not be copied');
  await follow(new URL(await page.text('.own-said textarea')).hash);
  check((await page.written()) === theirs, 'a copied link does not carry the description');

  for (const [hash, reason] of [
    [fragment(theirs).slice(0, -2), 'incomplete'],
    [fragment(theirs).slice(0, 100), 'incomplete'],
    ['#system=', 'incomplete'],
    [fragment(theirs).replace('=1.', '=2.'), 'newer edition'],
    [fragment('#'.repeat(30_000_000)), 'limit of 1 MB'],
  ])
    check((await follow(hash)).includes(reason), `a bad link does not say “${reason}”`);
  check((await stored()).join() === [mine, theirs].join(), 'links have changed or duplicated the stored descriptions');
  await page.browserContext().close();
}

async function times(browser, base) {
  const page = await visit(browser, base);
  await page.bring('twenty.toml', source('tests/twenty.toml'));
  await page.press('component edge');
  const pictures = await page.$eval(field('component.edge.replicas'), async input => {
    const all = [];
    for (let i = 0; i < 20; i += 1) {
      const [before, drawn] = [
        performance.now(),
        new Promise(yes =>
          input.closest('own-system').addEventListener('dsr:picture', () => requestAnimationFrame(yes), { once: true }),
        ),
      ];
      Object.assign(input, { value: 31 - i }).dispatchEvent(new Event('input'));
      await drawn;
      all.push(performance.now() - before);
    }
    return all.sort((a, b) => a - b).map(Math.round);
  });
  const begun = performance.now();
  await page.press('Evaluate');
  await page.waitForSelector('.own-course');
  const six = performance.now() - begun;
  await page.waitForSelector('.own-reverses .own-finding');
  console.log(
    `twenty parts: a picture ${pictures[10]} ms (slowest ${pictures[19]} ms), six answers ${(six / 1000).toFixed(1)} s, all seven ${((performance.now() - begun) / 1000).toFixed(0)} s`,
  );
  check((await page.sides()) === 2, 'the review of twenty parts is not two sides');
}

try {
  await withBook(process.argv[2], base =>
    withBrowser(async browser => {
      for (const part of [
        writing,
        routes,
        judging,
        customFaults,
        links,
        // Each evaluates whole systems, so CI's sample leaves them out.
        ...(process.env.DESIGNS ? [] : [resizing, warnings]),
        ...(process.env.TIMES ? [times] : []),
      ])
        await part(browser, base);
    }),
  );
} finally {
  rmSync(folder, { recursive: true });
}
done();
