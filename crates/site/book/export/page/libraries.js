// Turns the predictions about real libraries into boxes to tick, and a library's settings into a list.
import { all, element, one } from './dom.js';

/** @param {HTMLElement} main */
export function adaptLibraries(main) {
  for (const limit of all(main, ':is(.library-predictions, .library-results) small'))
    limit.replaceWith(`(${limit.textContent})`);
  for (const question of all(main, '.library-predictions fieldset')) {
    const boxes = all(question, 'label').map(label => `☐\u00a0${label.textContent.trim()}`);
    question.replaceWith(
      element('p', '', one(question, 'legend').textContent, element('br', ''), boxes.join('\u2003')),
    );
  }
  for (const form of all(main, '.library-test form')) {
    const settings = all(form, '.library-setting').map(setting =>
      element('li', '', one(setting, 'code'), ': ', ...one(setting, 'small').childNodes),
    );
    form.replaceWith(element('ul', '', ...settings));
  }
  // Nothing runs on paper, so the reader's own results would stay empty.
  for (const cell of all(main, '.library-scenarios :is(.yours, thead th:last-child)')) cell.remove();
  for (const heading of all(main, '.library-scenarios [colspan]')) heading.setAttribute('colspan', '2');
}
