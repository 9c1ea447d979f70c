// The card that shows one of a goal's targets, and whether the latest run meets it.
import { make } from '../common/make.js';
import { formatLimit } from './judge.js';

const VERDICTS = { met: ['✓', 'Met'], missed: ['✗', 'Missed'], empty: ['', 'Not judged'], pending: ['', ''] };

/** @param {GoalTarget} target */
export function createCard(target) {
  const value = make('b', { className: 'goal-value' });
  const verdict = make('span', { className: 'goal-verdict' });
  const note = make('span', {}, target.note && `, ${target.note}`);
  const el = make(
    'li',
    { className: 'goal-target' },
    make('span', { className: 'goal-label' }, target.label),
    value,
    verdict,
    make('span', { className: 'goal-limit' }, `Target: ${formatLimit(target)}`, note),
  );
  return {
    el,
    /** @param {GoalResult} [result] None while the simulation is running. */
    show(result) {
      const state = result?.state ?? 'pending';
      const [mark, word] = VERDICTS[state];
      el.dataset.result = state;
      value.replaceChildren(result?.qualifier ? make('small', {}, `${result.qualifier} `) : '', result?.text ?? '…');
      verdict.replaceChildren(
        make('span', { ariaHidden: 'true' }, mark),
        ' ',
        make('span', { className: 'goal-word' }, word),
      );
    },
  };
}

/** The results in words, for a screen reader. @param {GoalTarget[]} targets @param {GoalResult[]} results */
export const describeResults = (targets, results) =>
  results
    .map(({ state, qualifier, text }, index) => {
      const result = state === 'empty' ? 'nothing to judge yet' : `${qualifier} ${text}, ${state}`.trim();
      return `${targets[index].label}: ${result}.`;
    })
    .join(' ');
