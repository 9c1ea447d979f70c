// Compares the reader's ticks with the table, which is the only copy of the answers.
import { make } from '../common/make.js';

const names = new Intl.ListFormat('en-GB');
/** @param {string[]} libraries */
const listed = libraries => (libraries.length ? names.format(libraries) : 'none');

/** @param {Element} section */
export function markPredictions(section) {
  const [questions, table] = ['predictions', 'results'].map(part => section.querySelector(`.library-${part}`));
  if (!questions || !table) return;
  const marks = make('ul', { className: 'library-marks', 'aria-label': 'Your predictions', hidden: true });
  table.before(marks);

  /** @param {HTMLFieldSetElement} question */
  const mark = question => {
    const ticks = [...question.querySelectorAll('input')];
    const cells = table.querySelectorAll(`[data-measure="${question.dataset.measure}"] td`);
    const [predicted, actual] = [
      ticks.filter(tick => tick.checked),
      ticks.filter((_, index) => cells[index].matches('.missed')),
    ].map(some => listed(some.map(tick => tick.value)));
    const scenario = question.querySelector('legend')?.firstChild?.textContent?.trim();
    const outcome = predicted === actual ? 'as you predicted' : `but you predicted ${predicted}`;
    const verb = actual.includes(' and ') ? 'miss' : 'misses';
    return make('li', {}, make('b', {}, `${scenario}: `), `${actual} ${verb} the limit, ${outcome}.`);
  };

  questions.addEventListener('change', () => {
    marks.hidden = false;
    marks.replaceChildren(...[...questions.querySelectorAll('fieldset')].map(mark));
  });
}
