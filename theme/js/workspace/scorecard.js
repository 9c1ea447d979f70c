// Renders a step's scorecard. The runner includes other answers only after a pass.
import { make } from '../common/make.js';
import * as Dom from './dom.js';

const { list, mark, scrollable, withCode } = Dom;
const STANDINGS = { better: 'yours is better', worse: 'yours is worse', indistinguishable: '' };

const closeCallMark = () =>
  make('span', {
    className: 'workspace-mark close-call',
    role: 'img',
    'data-tone': 'neutral',
    'aria-label': 'Too close to call',
  });

/** @param {RivalScore} score */
const rivalCell = score =>
  make('td', {}, ...(score ? [score.text, ' ', make('small', {}, STANDINGS[score.standing] ?? '')] : ['–']));

/** A row's previous value, if it was different. @param {ScoreRow} row @param {ScorecardData | null} [previous] */
function formerValue({ test, name, value }, previous) {
  const before = previous?.rows.find(row => row.test === test && row.name === name)?.value;
  return before === value ? undefined : before;
}

/**
 * @param {string} label @param {ScoreRow[]} rows
 * @param {{rivals?: ScorecardData['rivals'], previous?: ScorecardData | null, grouped?: boolean}} options
 */
function table(label, rows, { rivals = [], previous, grouped = true }) {
  /** @param {ScoreRow} row */
  function tableRow(row) {
    const before = formerValue(row, previous);
    return make(
      'tr',
      { className: row.met ? '' : 'unmet' },
      make('th', { scope: 'row' }, row.withinNoise ? closeCallMark() : mark(row.met), ...withCode(row.name)),
      make(
        'td',
        {},
        before ? make('span', { className: 'score-before' }, `${before} → `) : '',
        make('b', {}, row.value),
      ),
      make('td', { className: 'score-limit' }, row.limit.replace(' ', '\u00a0')),
      ...row.rivals.slice(0, rivals.length).map(rivalCell),
    );
  }
  const headers = ['Objective', 'Result', 'Limit'].map(text => make('th', { scope: 'col' }, text));
  headers.push(...rivals.map(({ letter, name }) => make('th', { scope: 'col' }, letter, make('small', {}, name))));
  const scenarios = [...new Map(rows.map(row => [row.test, row.scenario]))].map(([test, scenario]) =>
    make(
      'tbody',
      {},
      grouped ? make('tr', {}, make('th', { scope: 'rowgroup', colSpan: headers.length }, ...withCode(scenario))) : '',
      ...rows.filter(row => row.test === test).map(tableRow),
    ),
  );
  return scrollable(
    label,
    make('table', { className: 'scorecard' }, make('thead', {}, make('tr', {}, ...headers)), ...scenarios),
  );
}

/** @param {string} test @param {ScorecardData | null} card @param {ScorecardData | null} [previous] */
export function ofTest(test, card, previous) {
  const rows = card?.rows.filter(row => row.test === test) ?? [];
  return rows.length ? table('Results and limits', rows, { previous, grouped: false }) : '';
}

/** Results can differ even if no value does: a test that panics has no rows, and values are rounded. @param {StepRun} run */
const verdictsOf = ({ outcomes, card }) =>
  JSON.stringify([
    outcomes.map(({ verdict }) => [verdict.test, verdict.passed]),
    card?.rows.map(({ test, name, met }) => [test, name, met]),
  ]);

/** @param {StepRun} run @param {StepRun} [previousRun] */
export function changes(run, previousRun) {
  if (!previousRun) return [];
  const [card, previous] = [run.card, previousRun.card];
  if (!card?.rows.length || !previous?.rows.length) return [];
  const rows = card.rows.filter(row => formerValue(row, previous));
  if (rows.length)
    return [make('h4', {}, 'Changed since the previous run'), table('Changed results', rows, { previous })];
  return verdictsOf(run) === verdictsOf(previousRun) ? [Dom.note('No result has changed since the previous run.')] : [];
}

/** @param {ScorecardData} card @param {boolean} isScratch A scratch copy sets no personal bests. */
export function render({ rows, rivals, personalBests }, isScratch) {
  const descriptions = rivals.map(rival => rival.description);
  const legend = [
    make('h4', {}, 'The other answers in the table'),
    Object.assign(list(descriptions, 'ol'), { type: 'A' }),
  ];
  const bests = [make('h4', {}, 'Compared with your earlier passes'), list(personalBests)];
  return [
    ...(rivals.length ? legend : []),
    table('Scorecard', rows, { rivals }),
    ...(personalBests.length && !isScratch ? bests : []),
  ];
}
