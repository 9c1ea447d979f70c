// Repairs a debrief's address, and hides the essay before the first paint if the address asks for that.
import { headAsRaces } from './claim.js';
import { isPlayOnly, isProjected } from './play-only.js';
import { repair, repairPath } from './repair.js';
import { DEBRIEF, ONLY_RACES, UNDECIDED, isGated } from './route.js';

const { classList } = document.documentElement;

/** Returns whether the query changed. Every other script then reads a well-formed address. */
function repairAddress() {
  const before = location.search;
  const { search, hash } = repair(location);
  if (search !== before || hash !== location.hash)
    history.replaceState(history.state, '', location.pathname + search + hash);
  return search !== before;
}

/** The page's own <title> hasn't been parsed yet, so this adds one in front of it. @param {string} title */
const standIn = title => (document.title = title);

function hideUntilDecided() {
  classList.add(UNDECIDED);
  // Nothing says yet whether this is an essay or an assessed design's debrief.
  standIn(`Design ${DEBRIEF.exec(location.pathname)?.[1]}`);
  // If the script that decides never arrives, an open essay is better than a blank page.
  addEventListener('load', () => classList.remove(UNDECIDED));
}

/** If the player never arrives, a race's programs are better than a blank page. */
function showRaceWithoutPlayer() {
  if (document.querySelector('.race.is-selected')) return;
  const number = /^#race(?:-|=(?:\d+\.)?)(\d+)/.exec(location.hash)?.[1];
  const race = document.getElementById(`race-${number}`) ?? document.querySelector('.race');
  if (!race) return classList.remove(ONLY_RACES);
  race.classList.add('is-selected');
  headAsRaces(/** @type {HTMLElement} */ (race.closest('.gate')));
}

function hideAllButRaces() {
  classList.add(ONLY_RACES);
  standIn('Races');
  addEventListener('load', showRaceWithoutPlayer);
}

/** If `worksheets/gates.js` never arrives, this shuts a gate that a fragment opened, and lets "Show anyway" work. */
function releaseUnguardedGate() {
  const gate = document.querySelector('.gate[data-assessed]:not(.is-guarded)');
  gate?.removeAttribute('open');
  gate?.classList.add('is-guarded');
}

function hideAllButProjection() {
  classList.add('is-projected');
  standIn('Projector view');
  // The page may have no figures, or their files may not arrive. Neither is a reason to show a class the essay.
  addEventListener('load', () => {
    if (document.querySelector('.projection')?.clientWidth) return;
    const note = Object.assign(document.createElement('p'), { className: 'no-projection', role: 'alert' });
    note.append('This page has nothing to project, or it didn’t finish loading. Check the link, and reload.');
    document.body.append(note);
  });
}

if (DEBRIEF.test(location.pathname)) {
  repairAddress();
  addEventListener('hashchange', () => repairAddress() && location.reload());
  addEventListener('load', releaseUnguardedGate);
  if (isPlayOnly()) hideAllButRaces();
  else if (isGated(location)) hideUntilDecided();
} else {
  // This is the 404 page, if the path is damaged.
  const intended = repairPath(location.href);
  if (intended) location.replace(intended);
}
if (isProjected()) hideAllButProjection();
