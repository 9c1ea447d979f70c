// node sheets.mjs BASE: worksheets in a real browser: what only the page's own scripts can get wrong (damaged files, two tabs, a full or
// blocked storage), tried on the first of them. PART="two tabs" does only what has that name.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { comes, open, verdict, withBook, withBrowser } from './browser.mjs';
import { profile, seen, text, wait } from './profile.mjs';
import { commit, explainMisses, fill, fullLab, name, widgetsOf } from './widgets.mjs';

const { check, done } = verdict('sheets');
const folder = mkdtempSync(join(tmpdir(), 'sheets-'));

await withBook(process.argv[2], base => withBrowser(async browser => {
  const found = await widgetsOf(check, browser, base);
  const sheetOf = page => page.evaluate(() => JSON.parse(localStorage.getItem('dsr.worksheet.' + document.querySelector('design-worksheet').getAttribute('name'))));
  const ids = page => page.$$eval('design-worksheet .question', list => list.map(el => el.dataset.question));
  const firsts = sheet => Object.values(sheet?.answers ?? {}).map(a => a.first.join('–')).join(' ');
  // The one that shows faults of the scripts: its page, and the number of its design.
  const [sheetPage] = found.sheet;
  const first = await open(browser, base);
  await first.goto(base + sheetPage);
  const number = await first.$eval('design-worksheet', el => el.getAttribute('name'));
  await first.close();
  let saved = '';

  await profile(check, browser, base, 'worksheet', async (visit, context) => {
    const page = await visit(sheetPage);
    await page.waitForSelector('.sheet-actions');
    const [one, two] = await ids(page);
    check(!(await seen(page, '.show-results')), 'worksheet: results are offered before the commit');
    await commit(page);
    check((await text(page, '.sheet-message')).includes('Nothing was committed'), 'worksheet: an empty one was not refused');
    for (const [what, interval, says] of [['one end', ['5', ''], 'both a low and a high value'], ['negative', ['-1', '3'], 'cannot be negative'], ['too far from zero', ['0', '6'], 'from 0 can go up to 5'], ['reversed', ['9', '3'], 'greater than the high value'], ['too wide', ['1', '90'], 'could be wrong'], ['words', ['few', 'many'], 'not a number']]) {
      await fill(page, { [one]: interval });
      await commit(page);
      const said = await text(page, '.sheet-message');
      check(said.includes('Nothing was committed. 1 of') && said.includes(says), `worksheet, ${what}: ${said}`);
      check(await page.$eval(`[name="answers.${one}.low"]`, el => el.getAttribute('aria-invalid') === 'true'), `worksheet, ${what}: the field is not marked`);
      await wait(200);
      const sheet = await sheetOf(page);
      check(sheet.committed === null && firsts(sheet).trim() === '', `worksheet, ${what}: something was frozen`);
    }
    check(!(await seen(page, '.lab-board')), 'worksheet: a refused commit opened the lab');
    await fill(page);
    await commit(page);
    await wait(300);
    const sheet = await sheetOf(page);
    check(sheet.schema === 1 && !Number.isNaN(Date.parse(sheet.committed)), 'worksheet: no date of the commit');
    check(Object.values(sheet.answers).every(a => a.first.length === 2), 'worksheet: not every answer was frozen');
    check(await seen(page, '.show-results'), 'worksheet: no results are offered after the commit');
    if (found.lab.includes(sheetPage)) {
      await fullLab(page);
      check(!(await page.$('.lab-locked')), 'worksheet: the commit did not open the lab');
    }
    await fill(page, { [two]: ['7', '8'] });
    await wait(300);
    check(firsts(await sheetOf(page)) === firsts(sheet), 'worksheet: a later answer changed the first commit');
    await page.reload();
    await page.waitForSelector('.sheet-actions');
    check((await page.$eval(`[name="answers.${two}.low"]`, el => el.value)) === '7', 'worksheet: lost in a reload');
    check((await page.$eval(`[name="answers.${two}.reason"]`, el => el.value)).includes('\nso "on"'), 'worksheet: the reason is lost in a reload');
    check(await page.$eval('.sheet-actions button', el => el.hidden), 'worksheet: can be committed twice');

    for (const path of found.gate.filter(g => name(g) === name(sheetPage))) {
      const debrief = await visit(`${path}?gate`);
      check(await debrief.$eval('details.gate', d => d.open), `${path}: the gate stays shut after the commit`);
      check(!(await seen(debrief, '.gate-note')), `${path}: asks to commit after the commit`);
    }

    // Export, and import into a browser that knows nothing.
    const session = await page.createCDPSession();
    await session.send('Browser.setDownloadBehavior', { behavior: 'allow', downloadPath: folder, browserContextId: context.id, eventsEnabled: true });
    const arrived = new Promise(yes => session.on('Browser.downloadProgress', e => e.state === 'completed' && yes()));
    await page.evaluate(() => [...document.querySelectorAll('.sheet-actions button')].find(b => b.textContent.startsWith('Save')).click());
    await Promise.race([arrived, wait(5000)]);
    saved = readFileSync(join(folder, 'worksheet.toml'), 'utf8');
    check(saved.startsWith(`design = "${sheet.design}"\nschema = 1\n\n[answers.${one}]\nanswer = [`) && saved.includes('[verdict]\nstrongest = ""'), `worksheet.toml begins ${JSON.stringify(saved.slice(0, 80))}`);
  });

  const put = async (page, name, content) => {
    const file = join(folder, name);
    writeFileSync(file, content);
    const input = await page.$('design-worksheet input[type=file]');
    await input.uploadFile(file);
    await page.waitForFunction(n => document.querySelector('.sheet-message').textContent.includes(n), { timeout: 5000 }, name);
    return text(page, '.sheet-message');
  };
  await profile(check, browser, base, 'import', async visit => {
    const page = await visit(sheetPage);
    await page.waitForSelector('.sheet-actions');
    const [one, two] = await ids(page);
    await fill(page, { [one]: ['3', '4'] });
    await wait(300);
    const before = JSON.stringify((await sheetOf(page)).answers);
    const wrong = {
      'empty.toml': '',
      'other.toml': saved.replace(/^design = .*/, 'design = "99-elsewhere"'),
      'newer.toml': saved.replace('schema = 1', 'schema = 2'),
      'cut.toml': saved.slice(0, saved.indexOf('answer = [') + 11), // within a list, whatever the design's names are
      'twice.toml': saved + saved,
      'three.toml': saved.replace(/answer = \[.*\]/, 'answer = [1, 2, 3]'),
      'ansi.toml': Buffer.from(saved.replace(/reason = ".*"/, 'reason = "gr\u00f6\u00dfer"'), 'latin1'),
      'lost.toml': saved.replace(/reason = ".*"/, 'reason = "gr\ufffder"'),
      'semicolon.toml': saved.replace(/(answer = \[.*\])/, '$1;'),
      'negative.toml': saved.replace(/first = \[.*\]/, 'first = [-1, 2]'),
      'escape.toml': saved.replace(/reason = ".*"/, 'reason = "\\uD800"'),
      'binary.toml': Buffer.from([0, 255, 254, 1, 2, 3]),
      'huge.toml': '#'.repeat(1100000),
      'deep.toml': '['.repeat(50000),
      'proto.toml': `${saved}\n[__proto__]\npolluted = "yes"\n[answers.__proto__]\nanswer = 7\n[`,
    };
    const causes = { 'ansi.toml': 'encoding is not supported. Save it as UTF-8', 'lost.toml': 'marks a corrupted character', 'semicolon.toml': 'line 5: unexpected “;” after the value', 'huge.toml': 'the limit for a worksheet is 1 MB' };
    for (const [name, content] of Object.entries(wrong)) {
      const said = await put(page, name, content);
      check(said.includes('Could not open') && said.includes('Nothing was changed') && said.includes(causes[name] ?? ''), `${name}: ${said}`);
      check(JSON.stringify((await sheetOf(page)).answers) === before, `${name}: something was changed`);
    }
    check(await page.evaluate(() => ({}).polluted === undefined), 'a file reached Object.prototype');
    check((await put(page, 'key.toml', saved.replace('reason =', 'because ='))).includes('because (valid keys: answer, reason'), 'a text under another name is left out silently');
    // What stood there before comes back at a click.
    await put(page, 'open.toml', saved.replaceAll(/first = \[.*\]/g, 'first = []'));
    await page.click('.sheet-message button');
    check((await sheetOf(page)).answers[one].high === '4', 'import: what was written before is lost');
    check((await put(page, 'good.toml', saved)).includes('Opened good.toml'), 'a saved sheet cannot be opened');
    const sheet = await sheetOf(page);
    check(sheet.committed !== null && sheet.answers[two].low === '7' && sheet.answers[two].reason.includes('\nso "on"'), 'import: not what was exported');
    // Hand-written variants of the same format; the first commit stays.
    const byHand = saved.replaceAll(/first = \[.*\]/g, 'first = [1, 2] # mine').replaceAll('\n', '\r\n').replace(/reason = ".*"/, "reason = '''\nmore than\none line'''").replace(/answer = \[.*\]/, 'answer = [\n 1_000, # low\n 2.5e3,\n]');
    const said = await put(page, 'hand.toml', byHand);
    const after = await sheetOf(page);
    check(said.includes('Your first commit on this page is unchanged') && firsts(after) === firsts(sheet), `import over a commit: ${said}`);
    check(after.answers[one].low === '1_000' && after.answers[one].high === '2.5e3' && /^more than\r?\none line$/.test(after.answers[one].reason), `hand-written: ${JSON.stringify(after.answers[one])}`);
  });

  // The same sheet as people's programs save it, and numbers that can mean two things: nothing is frozen of a guess.
  await profile(check, browser, base, 'worksheet, numbers', async visit => {
    const page = await visit(sheetPage);
    await page.waitForSelector('.sheet-actions');
    // A share has fewer readings.
    const [one, two] = await page.$$eval('design-worksheet .question[data-scale="ratio"]', list => list.map(el => el.dataset.question));
    const read = id => page.$eval(`[data-question="${id}"] .q-read`, el => (el.checkVisibility() ? el.textContent.replace(/\s/g, ' ') : null));
    const open = saved.replaceAll(/first = \[.*\]/g, 'first = []').replace(new RegExp(`(\\[answers\\.${one}\\]\n)answer = .*\nreason = .*`), '$1answer =\u00a0[1.000,\u20032.000]\nreason = "größer\u00a0als"');
    const utf16 = Buffer.from('\ufeff' + open, 'utf16le');
    for (const [name, content] of Object.entries({ 'bom.toml': '\ufeff' + open, 'utf16.toml': utf16, 'big.toml': Buffer.from(utf16).swap16(), 'crlf.toml': open.replaceAll('\n', '\r\n'), 'cr.toml': open.replaceAll('\n', '\r') })) {
      await fill(page);
      const said = await put(page, name, content);
      const { answers } = await sheetOf(page);
      check(said.includes('Opened') && answers[one].reason === 'größer\u00a0als' && answers[one].low === '1.000', `${name}: ${said} ${JSON.stringify(answers[one])}`);
      check(/1000 or 1/.test(await read(one)), `${name}: the form does not show what 1.000 can mean, but “${await read(one)}”`);
    }
    await commit(page);
    check((await text(page, '.sheet-message')).includes('Nothing was committed. 1 of') && firsts(await sheetOf(page)).trim() === '', 'numbers: 1.000 was frozen');
    await fill(page, { [one]: ['1,5', '2,25'], [two]: ['20 %', '7 slots'] });
    check(/^Read as .*1.5 to 2.25/.test(await read(one)), `numbers: 1,5 is read as “${await read(one)}”`);

    // The last look: every interval in words. Going back and Escape freeze nothing.
    await fill(page);
    for (const leave of [() => page.click('.sheet-sure .quiet'), () => page.keyboard.press('Escape')]) {
      await page.focus('.sheet-actions button');
      await page.keyboard.press('Enter');
      const words = await page.$$eval('.sheet-sure[open] dd', all => all.map(el => el.textContent));
      check(words.length === (await ids(page)).length && words.some(word => word.includes('1200 to 4800')), `the last look shows ${words}`);
      await leave();
      check(await comes(page, () => !document.querySelector('.sheet-sure') && document.activeElement.matches('.sheet-actions button')), 'the last look does not close, or loses the focus');
      check(firsts(await sheetOf(page)).trim() === '', 'the last look froze what was to stay open');
    }
    await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    check(await comes(page, () => document.querySelector('design-worksheet').classList.contains('is-committed')), 'the keyboard does not commit a sheet');
  });

  await profile(check, browser, base, 'folded sections', async visit => {
    const page = await visit('designs/08-coast-to-coast-failover/debrief.html');
    const count = selector => page.$$eval(selector, all => all.length);
    check(await count('details.more') > 1 && await count('details.more[open]') === 0, 'the sections do not start folded');
    await page.evaluate(() => { location.hash = 'two-stopwatches'; });
    check(await comes(page, () => document.querySelector('.more #two-stopwatches').checkVisibility()), 'a link does not open its folded section');
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    check(await count('details.more:not([open])') === 0, 'a section is printed folded');
    await page.evaluate(() => dispatchEvent(new Event('afterprint')));
    check(await count('details.more[open]') === 1, 'printing changes which sections are open');
  });

  /** The notes on former questions that are visible with every section open, as [ID, the reader's outcome]. */
  const formerNotes = page => page.$$eval('.former-question', notes => {
    for (const details of document.querySelectorAll('.gate, .more')) details.setAttribute('open', '');
    return notes.filter(note => note.checkVisibility()).map(note => [note.dataset.question, note.querySelector('.own')?.textContent]);
  });

  // A question took another's place: who answered that one before keeps it, and who begins now sees the new one alone.
  for (const path of found.sheet) {
    await profile(check, browser, base, `former question, ${name(path)}`, async visit => {
      const page = await visit(path);
      await page.waitForSelector('.sheet-actions');
      const [pair] = await page.$eval('.worksheet-data', el => JSON.parse(el.textContent).questions.filter(q => q.became).map(q => [q.id, q.became]));
      if (!pair) return;
      const [before, now] = pair;
      const asks = async id => (await ids(page)).includes(id) && !(await ids(page)).includes(id === now ? before : now);
      check(await asks(now), `${path}: a fresh sheet does not ask ${now}`);
      await fill(page);
      await wait(300);
      const typed = JSON.stringify(await sheetOf(page)).replace(`"${now}":`, `"${before}":`);
      const toml = `design = "${JSON.parse(typed).design}"\nschema = 1\n[answers.${before}]\nanswer = [11, 12]\n`;
      await commit(page);
      await wait(300);
      const frozen = JSON.stringify(await sheetOf(page)).replace(`"${now}":`, `"${before}":`);
      check((await put(page, 'before.toml', toml)).includes(`not on this worksheet: ${before}`) && await asks(now), `${path}: a file took a committed question away`);
      for (const [what, sheet] of Object.entries({ typed, frozen })) {
        // The page saves as it is left, so the storage is set from another one.
        await page.goto(`${base}index.html`);
        await page.evaluate(text => localStorage.setItem('dsr.worksheet.' + JSON.parse(text).design.slice(0, 2), text), sheet);
        await page.goto(base + path);
        await page.waitForSelector('.sheet-actions');
        check(await asks(before), `${path}, ${what}: the former question is not asked`);
        check((await page.$eval(`[name="answers.${before}.reason"]`, el => el.value)).startsWith('Because of'), `${path}, ${what}: a reason is lost`);
        await fill(page, { [before]: ['13', '14'] });
        await wait(300);
        check((await sheetOf(page)).answers[before].low === '13', `${path}, ${what}: what is typed to the former question is not kept`);
        check(await seen(page, '.show-results') === (what === 'frozen'), `${path}, ${what}: only a commit offers results`);
      }
      await page.click('.show-results');
      await explainMisses(page);
      check(firsts(await sheetOf(page)) === firsts(JSON.parse(frozen)), `${path}: the first commit did not stay`);
      const debrief = await visit(path.replace('evaluate', 'debrief'));
      const notes = await formerNotes(debrief);
      check(notes.every(([id]) => id === before) && notes.some(([, own]) => /Your interval.*side/.test(own)), `${path}: the debrief says of the former question ${JSON.stringify(notes)}`);
      check((await text(debrief, '.answers-sum')).includes(`of ${(await ids(page)).length} contained`), `${path}: the summary leaves out the former question`);
      // Other tables may quote the same result for their own purposes.
      check(await debrief.$eval('.answers', table => !table.querySelector('td data[data-former]:not(.former-question *)')), `${path}: the table of answers includes a former question`);
      await page.goto(base + path);
      await page.evaluate(() => localStorage.clear());
      const fresh = await visit(path.replace('evaluate', 'debrief'));
      check(!(await formerNotes(fresh)).length, `${path}: the debrief answers a question that nobody was asked`);
    });
  }

  await profile(check, browser, base, 'two tabs', async visit => {
    const [a, b] = [await visit(`${sheetPage}?class`), await visit(sheetPage)];
    await a.waitForSelector('.sheet-actions');
    await b.waitForSelector('.sheet-actions');
    // A field that holds the cursor is not one that is typed into: what the other tab wrote there stays.
    const [why] = await ids(a);
    await b.focus(`[name="answers.${why}.reason"]`);
    await a.bringToFront();
    await a.type(`[name="answers.${why}.reason"]`, 'three sentences');
    await wait(600);
    await b.bringToFront();
    await b.type('[name="verdict.decision"]', 'a point');
    await wait(600);
    const both = await sheetOf(b);
    check(both.answers[why].reason === 'three sentences' && both.verdict.decision === 'a point', `two tabs: ${JSON.stringify([both.answers[why].reason, both.verdict.decision])} is left`);
    await a.bringToFront();
    await fill(a);
    await commit(a);
    await wait(600);
    const [one] = await ids(b);
    check((await b.$eval(`[name="answers.${one}.low"]`, el => el.value)) !== '', 'two tabs: the other one does not follow');
    check(await b.$eval('.sheet-actions button', el => el.hidden), 'two tabs: the other one would commit again');
    const first = firsts(await sheetOf(a));
    await b.bringToFront();
    await fill(b, { [one]: ['2', '3'] });
    await wait(600);
    check(firsts(await sheetOf(b)) === first, 'two tabs: the first commit was lost');
    check((await a.$eval(`[name="answers.${one}.low"]`, el => el.value)) === '2', 'two tabs: the first one does not follow');
  });

  const blocked = "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied', 'SecurityError'); } });";
  const full = "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };";
  for (const [what, script, says] of [['blocked storage', blocked, 'blocked'], ['full storage', full, 'full']]) {
    await profile(check, browser, base, what, async visit => {
      const page = await visit(sheetPage, { script });
      await page.waitForSelector('.sheet-actions');
      await fill(page);
      await wait(300);
      check((await text(page, '.sheet-kept')).includes(says), `${what}: no message`);
      await commit(page);
      check(await seen(page, '.show-results'), `${what}: the sheet cannot be committed`);
      if (found.lab.includes(sheetPage)) await fullLab(page);
    });
  }
  const key = `dsr.worksheet.${number}`;
  for (const junk of ['{', 'null', '[]', '{"schema":9}', '{"schema":1,"design":"x"}', '{"schema":1,"answers":7}']) {
    await profile(check, browser, base, `stored ${junk}`, async (visit, context) => {
      const page = await visit(sheetPage, { script: `if (!localStorage.getItem('${key}')) localStorage.setItem('${key}', ${JSON.stringify(junk)});` });
      await page.waitForSelector('.sheet-actions');
      check((await text(page, '.sheet-message')).includes('set aside'), `stored ${junk}: no message`);
      check((await page.evaluate(k => localStorage.getItem(`${k}.unread`), key)) === junk, `stored ${junk}: not set aside`);
      await fill(page);
      await commit(page);
      check(await seen(page, '.show-results'), `stored ${junk}: the sheet cannot be committed`);
    });
  }
})).finally(() => rmSync(folder, { recursive: true, force: true }));
done();
