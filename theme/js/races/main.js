// The essays' races, and the page that lists them. docs/races.md describes them.
import * as Wins from '../answers/races.js';
import { make } from '../common/make.js';
import { fromHash } from './link.js';
import { Player } from './player.js';

function markWins() {
  for (const link of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('a[data-race]'))) {
    const id = link.dataset.race ?? '';
    const isWon = Boolean(Wins.read(id));
    link.classList.toggle('is-won', isWon);
    link.setAttribute('aria-label', `Race ${id.split('.')[1]}${isWon ? ', won' : ''}`);
  }
}

/** Links each race to the others, by number alone, because a title gives away the race before it. @param {Player[]} ladder */
function addSteps(ladder) {
  for (const [index, player] of ladder.entries()) {
    player.next = ladder[index + 1];
    const links = ladder.map(({ figure, game: { graph } }) =>
      make('a', { href: `#${figure.id}`, 'data-race': graph.id }, String(graph.data.number)),
    );
    links[index].setAttribute('aria-current', 'step');
    player.figure.querySelector('figcaption')?.append(make('span', { className: 'race-steps' }, ...links));
  }
}

/** @type {Player[]} */
const players = [];
for (const figure of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('figure.race'))) {
  // The printed book has every ladder on one page.
  const previous = figure.id.endsWith('race-1') ? undefined : players.at(-1)?.game;
  players.push(new Player(figure, previous, markWins));
}
for (const design of new Set(players.map(({ game }) => game.graph.data.design)))
  addSteps(players.filter(({ game }) => game.graph.data.design === design));

function openLink() {
  const link = fromHash(location.hash);
  if (!link) return;
  const player = players.find(({ game }) => game.graph.id === link.id);
  if (player) player.open(link.moves);
  else players[0]?.open(null);
}

markWins();
openLink();
addEventListener('hashchange', openLink);
for (const type of ['storage', 'pageshow'])
  addEventListener(type, () => {
    markWins();
    for (const player of players) player.renderStatus();
  });
