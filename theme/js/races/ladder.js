// An essay's races together: moving between them, following links, and hiding the prose that gives them away.
import { make } from '../common/make.js';
import { isPlayOnly } from '../essay/play-only.js';
import { hideFromReaderView } from '../reader-view.js';
import { fromHash, isRemembered, remember } from './link.js';
import { Player } from './player.js';
import { markWins } from './ticks.js';

/** The title is a claim, so it is a spoiler too. */
function hideEssay() {
  document.documentElement.classList.add('only-races');
  const neutral = document.querySelector('[data-essay]')?.getAttribute('data-neutral-heading') ?? '';
  const heading = neutral.replace('Debrief', 'Races');
  document.querySelector('main h1')?.replaceChildren(heading);
  document.title = heading + document.title.slice(document.title.lastIndexOf(' - '));
}

export class Ladder {
  /** @type {Player[]} */
  players = [];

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
    if (isPlayOnly()) hideEssay();
    this.#followAddress();
    addEventListener('hashchange', () => this.#followAddress());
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
      return link;
    });
    const steps = make('span', { className: 'race-steps' }, ...links);
    hideFromReaderView(steps);
    player.figure.querySelector('figcaption')?.append(steps);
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

  #followAddress() {
    const link = fromHash(location.hash);
    const isNamed = (/** @type {Player} */ { figure, game }) =>
      link ? game.graph.id === link.id : location.hash === `#${figure.id}`;
    const named = this.players.find(isNamed);
    const player = named ?? this.players[0];
    if (link && location.hash !== player.hash) player.open(named ? link.moves : null);
    // After a reload or Back, the browser returns the reader to where they were reading, which may be far below.
    if ((link || named) && !isRemembered()) this.#reveal(player);
    else this.#select(player);
  }
}
