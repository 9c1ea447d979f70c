// Renders a result against the reader's interval, the choice of mechanism after a miss, and the score.
import { button, focusTarget, make } from '../common/make.js';
import { markedValue } from '../common/marking.js';
import { NEAR_MISS_NOTE } from '../common/near-miss.js';
/** @import { Prediction } from './prediction.js' */

const CONFIDENCE = 0.9;

/** Only for HTML that the book's build wrote. @param {string | null} innerHTML */
export const fragment = innerHTML => make('template', { innerHTML }).content;

/** The interval and the result on one axis, which is logarithmic except for percentages. @param {Prediction} prediction */
function numberLine({ question, answer, result }) {
  let positions = [...answer.first, markedValue(result.value, answer.first)];
  if (question.scale !== 'share') {
    const logs = positions.filter(value => value > 0).map(Math.log10);
    // Zero has no logarithm, so it goes at the left edge, a decade below everything else.
    const [from, to] = [Math.min(...logs) - (positions.includes(0) ? 1 : 0.3), Math.max(...logs) + 0.3];
    positions = positions.map(value => (value > 0 ? (100 * (Math.log10(value) - from)) / (to - from) : 0));
  }
  const [low, high, value] = positions;
  return make(
    'div',
    { className: 'number-line', 'aria-hidden': 'true' },
    make('i', { style: `left: ${low}%; width: ${high - low}%` }, make('span', {}, 'you')),
    make('b', { style: `left: ${value}%` }, make('span', {}, 'result')),
  );
}

/** @param {Prediction} prediction */
const headline = ({ outcome: { mark, word } }) => `${mark} ${word[0].toUpperCase()}${word.slice(1)}.`;

/** @param {Prediction} prediction */
export const printedMark = prediction =>
  make('p', {}, make('b', {}, headline(prediction)), ` The result is ${prediction.resultText}.`);

/** @param {Prediction} prediction */
export const outcome = prediction =>
  make(
    'div',
    { className: 'guide-outcome', 'data-state': prediction.isHit ? 'hit' : 'miss', ...focusTarget('outcome-text') },
    make(
      'div',
      { id: 'outcome-text' },
      make('p', { className: 'guide-value' }, make('span', { className: 'sr' }, 'Result: '), prediction.resultText),
      make(
        'p',
        {},
        make('b', {}, headline(prediction)),
        ` ${prediction.question.unit === '1 in' ? 'N' : 'That'} is ${prediction.side} your interval of ${prediction.intervalText}.`,
        prediction.unroundedText ? ` It is rounded from ${prediction.unroundedText}.` : '',
        prediction.isNearMiss ? ` ${NEAR_MISS_NOTE}` : '',
      ),
    ),
    numberLine(prediction),
  );

/** @param {Prediction} prediction @param {(key: string) => void} onChosen */
export function mechanisms({ question, answer, result }, onChosen) {
  const options = question.mechanisms.map(({ key, text }) =>
    make(
      'button',
      {
        type: 'button',
        className: 'answer-option',
        value: key,
        'aria-pressed': String(key === answer.mechanism),
        // An option can appear under the pointer, so ignore the rest of a double click on “Commit”.
        onclick: (/** @type {MouseEvent} */ event) => event.detail < 2 && onChosen(key),
      },
      text,
    ),
  );
  const wrong = question.mechanisms.find(({ key }) => key === answer.mechanism);
  return make(
    'div',
    {},
    make('fieldset', {}, make('legend', {}, 'What explains the result?'), ...options),
    wrong
      ? make(
          'p',
          { className: 'guide-feedback', tabIndex: -1 },
          make('span', { className: 'answer-error' }, '✗ Not that one. '),
          result.rebuttals?.[wrong.key] ?? '',
        )
      : '',
  );
}

/** @param {Prediction} prediction */
export const explanation = ({ isHit, result }) =>
  make(
    'div',
    { className: 'guide-feedback', ...focusTarget('feedback-title') },
    make(
      'p',
      { id: 'feedback-title' },
      isHit ? make('b', {}, 'Why') : make('b', { className: 'answer-pass' }, '✓ You found the cause.'),
    ),
    fragment(result.explanation),
  );

/** The chance that calibrated intervals get at most this many hits. @param {number} hits @param {number} total @returns {number} */
function chanceOfAtMost(hits, total) {
  if (hits < 0) return 0;
  if (hits >= total) return 1;
  return CONFIDENCE * chanceOfAtMost(hits - 1, total - 1) + (1 - CONFIDENCE) * chanceOfAtMost(hits, total - 1);
}

/** @param {number} hits @param {number} total */
function calibration(hits, total) {
  if (hits === total) return 'That fits 90% confidence. If you never miss over several designs, narrow your intervals.';
  const percent = 100 * chanceOfAtMost(hits, total);
  if (percent > 25) return 'That fits 90% confidence, which allows for one miss in ten.';
  const often = percent < 1 ? 'less than 1' : Math.round(percent);
  return (
    `True 90% intervals score this low ${often}% of the time, so you ${percent < 5 ? 'were probably' : 'may have been'} ` +
    'overconfident. Next time, think of one way that you could be wrong, and widen the interval to cover it.'
  );
}

/** @param {Prediction[]} predictions @param {(id: string) => void} open */
export function score(predictions, open) {
  const hits = predictions.filter(({ isHit }) => isHit).length;
  const head = ['Question', 'Your interval', 'Result'].map(text => make('th', { scope: 'col' }, text));
  const rows = predictions.map(({ id, number, outcome: { word }, isSettled, intervalText, resultText }) => {
    const label = `${number}: ${word}${isSettled ? '' : ', to explain'}`;
    return make(
      'tr',
      {},
      make(
        'th',
        { scope: 'row' },
        button(label, () => open(id), 'link'),
      ),
      make('td', {}, intervalText),
      make('td', {}, resultText),
    );
  });
  return {
    summary: [
      make('p', { className: 'guide-value' }, `${hits} of ${predictions.length} intervals held the result`),
      make('p', {}, calibration(hits, predictions.length)),
    ],
    table: make('table', {}, make('thead', {}, make('tr', {}, ...head)), make('tbody', {}, ...rows)),
  };
}
