// @ts-nocheck
// Shows the reader's predictions beside the debrief's answers. Once the worksheet is committed, the table of answers
// gets two more columns: the committed interval, and whether it contained the result.
//
// The build gives each fact that answers a question `data-question="ID"` and `data-unit="UNIT"`.
import { exactSide, printedValue, shownValue, sideOf } from './common/marking.js';
import { store } from './common/store.js';
import { forDisplay, interval } from './common/typed.js';
import { day } from './common/values.js';
import { frozen } from './worksheets/gates.js';

(() => {
  const number = /(?:^|\/)designs\/(\d\d)-[^/]+\/debrief\.md$/.exec(document.documentElement.dataset.page)?.[1];
  if (!number) return;

  const make = (tag, props = {}, ...children) => {
    const el = Object.assign(document.createElement(tag), props);
    el.append(...children);
    return el;
  };

  // The first row for each question, all of one table: the one that answers most of them. Another may name one or two on its way.
  const answered = table => new Set([...table.querySelectorAll('td data[data-question]')].map(fact => fact.dataset.question)).size;
  const [table] = [...document.querySelectorAll('table')].sort((a, b) => answered(b) - answered(a));
  const first = table?.querySelector('td data[data-question]');
  if (!first) return;
  const rows = new Map();
  for (const fact of table.querySelectorAll('td data[data-question]')) {
    if (!rows.has(fact.dataset.question)) rows.set(fact.dataset.question, { fact, cell: fact.closest('td'), row: fact.closest('tr') });
  }
  const answers = first.closest('td').cellIndex;

  // A word and a shape; colour comes last.
  const SIDES = { inside: ['✓', 'inside'], above: ['▲', 'outside: the result was higher'], below: ['▼', 'outside: the result was lower'] };

  // Gives the number that was marked, if the one on the page seems to contradict the mark.
  function precisionNote(fact, own) {
    const value = Number(fact.value);
    const side = sideOf(value, own);
    if (exactSide(printedValue(value, fact.textContent) ?? value, own) === side) return '';
    return `, at ${forDisplay(shownValue(value, own, 0))} ${exactSide(value, own) === side ? 'before' : 'after'} rounding`;
  }

  function clear() {
    document.querySelectorAll('.own').forEach(el => el.remove());
    table.closest('.answers')?.classList.remove('answers');
    table.querySelectorAll('[data-label]').forEach(cell => cell.removeAttribute('data-label'));
    for (const el of [table, ...table.querySelectorAll('thead, tbody, tr, th, td')]) el.removeAttribute('role');
  }

  function isOnWorksheet({ design, question }) {
    try {
      return question in JSON.parse(store.get(`dsr.worksheet.${design}`)).answers;
    } catch {
      return false; // Nothing is saved, or the Evaluate page will report the damage.
    }
  }

  function show() {
    clear();
    const sheet = frozen(number);
    for (const note of document.querySelectorAll('.former-question')) note.classList.toggle('on-worksheet', isOnWorksheet(note.dataset));
    if (!sheet) return;
    let held = 0;
    let asked = 0;
    const head = table.tHead.rows[0];
    const column = words => make('th', { className: 'own', scope: 'col' }, words);
    head.cells[answers].before(column('Your interval'));
    head.cells[answers + 1].after(column('Outcome'));
    for (const row of table.tBodies[0].rows) {
      const [id, { fact, cell }] = [...rows].find(([, at]) => at.row === row) ?? [null, {}];
      const own = id === null ? null : sheet.answers[id];
      const at = cell ?? row.cells[answers];
      if (!own) {
        at.before(make('td', { className: 'own' }, id === null ? '' : '–'));
        at.after(make('td', { className: 'own' }));
        continue;
      }
      const side = sideOf(Number(fact.value), own);
      asked += 1;
      held += side === 'inside';
      const [shape, words] = SIDES[side];
      const mark = make('span', {}, shape);
      mark.setAttribute('aria-hidden', 'true');
      const told = make('td', { className: 'own side' }, mark, ` ${words}${precisionNote(fact, own)}`);
      told.dataset.side = side;
      at.before(make('td', { className: 'own' }, interval(own, fact.dataset.unit)));
      at.after(told);
    }
    for (const [id, own] of Object.entries(sheet.answers)) {
      const fact = document.querySelector(`.former-question data[data-former][data-question="${CSS.escape(id)}"]`);
      if (!fact) continue;
      const side = sideOf(Number(fact.value), own);
      asked += 1;
      held += side === 'inside';
      fact.closest('.former-question').append(make('p', { className: 'own' }, `Your interval: ${interval(own, fact.dataset.unit)} (${SIDES[side][1]}${precisionNote(fact, own)}).`));
    }
    const labels = [...head.cells].map(th => th.textContent);
    for (const row of table.tBodies[0].rows) [...row.cells].forEach((cell, i) => { cell.dataset.label = labels[i]; });
    // On a phone each row is laid out as a block, and that would take the table from who cannot see it.
    for (const [selector, role] of [['thead, tbody', 'rowgroup'], ['tr', 'row'], ['th', 'columnheader'], ['td', 'cell']]) {
      table.querySelectorAll(selector).forEach(el => el.setAttribute('role', role));
    }
    table.setAttribute('role', 'table');
    const frame = table.closest('.table-wrapper') ?? table;
    frame.classList.add('answers');
    const sum = make('p', { className: 'own answers-sum' }, `Your intervals, committed on ${day(sheet.committed)}: `, make('b', {}, `${held} of ${asked}`), ' contained the simulated result.');
    frame.before(sum);
    const folded = table.closest('details:not(.gate)');
    if (folded) folded.open = true;
  }

  show();
  document.addEventListener('dsr:commit', e => e.detail.design === number && show());
  addEventListener('storage', e => (e.key === null || e.key === `dsr.worksheet.${number}`) && show());
})();
