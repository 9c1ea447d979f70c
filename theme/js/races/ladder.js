// An essay's races together: moving between them, following links, and hiding the prose that gives them away.
import { button, make } from '../common/make.js';
import { fromHash, isPlayOnly, isRemembered, remember } from './link.js';
import { Player } from './player.js';
import { markWins } from './ticks.js';

export class Ladder {
  /** @type {Player[]} */
  players = [];
  /** @type {HTMLButtonElement[]} */
  #toggles = [];

  /** @param {HTMLElement[]} figures */
  constructor(figures) {
    for (const [index, figure] of figures.entries()) {
      const player = new Player(figure, this.players.at(-1)?.game, {
        onAct: () => this.#afterActing(player),
        onNext: () => this.#reveal(this.players[index + 1]),
      });
      this.players.push(player);
    }
    for (const player of this.players) this.#addNavigation(player);
    this.#select(this.players[0]);
    this.#showEssay(!isPlayOnly());
    this.#followAddress(true);
    addEventListener('hashchange', () => this.#followAddress(false));
  }

  refresh() {
    for (const player of this.players) player.renderStatus();
  }

  /** The links have only numbers, because a title gives away the race before it. @param {Player} player */
  #addNavigation(player) {
    const links = this.players.map(other => {
      const { id, data } = other.game.graph;
      const link = make('a', { href: `#${other.figure.id}`, 'data-race': id }, String(data.number));
      if (other === player) link.setAttribute('aria-current', 'step');
      // The address may already have this fragment, and then no `hashchange` follows.
      link.addEventListener('click', () => this.#select(other));
      return link;
    });
    const toggle = button(
      '',
      () => {
        const wasHidden = document.documentElement.classList.contains('only-races');
        this.#showEssay(wasHidden);
        remember(player.hash, !wasHidden);
        this.#select(player);
        player.figure.scrollIntoView();
      },
      'race-toggle',
    );
    this.#toggles.push(toggle);
    player.figure.querySelector('figcaption')?.append(toggle, make('span', { className: 'race-steps' }, ...links));
  }

  /** @param {boolean} isShown */
  #showEssay(isShown) {
    document.documentElement.classList.toggle('only-races', !isShown);
    for (const toggle of this.#toggles) toggle.textContent = isShown ? 'Hide the essay' : 'Show the essay';
  }

  /** Chooses the race that stays on screen while the essay is hidden. @param {Player} chosen */
  #select(chosen) {
    for (const player of this.players) player.figure.classList.toggle('is-selected', player === chosen);
  }

  /** @param {Player} player */
  #reveal(player) {
    this.#select(player);
    remember(player.hash);
    player.figure.scrollIntoView();
    player.figure.focus({ preventScroll: true });
  }

  /** @param {Player} actor */
  #afterActing(actor) {
    for (const player of this.players) if (player !== actor) player.pause();
    this.refresh();
    markWins();
  }

  /** @param {boolean} isLoading */
  #followAddress(isLoading) {
    const link = fromHash(location.hash);
    const isNamed = (/** @type {Player} */ { figure, game }) =>
      link ? game.graph.id === link.id : location.hash === `#${figure.id}`;
    const named = this.players.find(isNamed);
    if (!link && !named) return;
    const player = named ?? this.players[0];
    // After a reload or Back, the browser returns the reader to where they were reading, which may be far below.
    const isOwn = isRemembered();
    if (link && (isLoading || !isOwn)) player.open(named ? link.moves : null);
    if (isOwn) this.#select(player);
    else this.#reveal(player);
  }
}
