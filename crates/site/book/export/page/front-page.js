// Turns the front page's warm-up into a written question, and describes its miniature diagrams.
import { all, element, one } from './dom.js';

/** @param {HTMLElement} warmUp */
function asWrittenQuestion(warmUp) {
  const title = one(warmUp, 'h2');
  one(title, 'span').remove();
  const system = `${one(warmUp, '.warm-up-system').getAttribute('aria-label')} There are ${one(warmUp, '[data-show=load]').textContent} in total.`;
  const choices = all(warmUp, '.warm-up-choices button').map(choice => element('li', '', `☐ ${choice.textContent}`));
  return element(
    'div',
    'warm-up',
    title,
    element('p', '', system),
    one(warmUp, '.warm-up-story'),
    element('p', 'legend', element('b', '', one(warmUp, 'legend').textContent)),
    element('ul', '', ...choices),
    one(warmUp, '.warm-up-offline'),
  );
}

/** @param {HTMLElement} main */
export function adaptFrontPage(main) {
  for (const warmUp of all(main, 'warm-up')) warmUp.replaceWith(asWrittenQuestion(warmUp));
  for (const card of all(main, '.design-cards > li')) {
    card.querySelector('svg')?.setAttribute('aria-label', `Outline of design ${card.dataset.design}`);
  }
}
