// Marks the links to races that the reader has won.
import * as Wins from '../answers/races.js';

export function markWins() {
  for (const link of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('a[data-race]'))) {
    const id = link.dataset.race ?? '';
    const isWon = Boolean(Wins.read(id));
    link.classList.toggle('is-won', isWon);
    link.setAttribute('aria-label', `Race ${id.split('.')[1]}${isWon ? ', won' : ''}`);
  }
}
