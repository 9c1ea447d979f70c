// What search keeps from this reader: the drills that they haven't solved, and the designs that they are partway through.
//
// A reader who is partway through a design gets only "Essay: TITLE" for its essay, with a link to the gate. Anyone
// else gets the claim, an excerpt and a note that it gives the design away.
import { store } from '../common/store.js';
import { isPlayOnly } from '../essay/play-only.js';
import { isGated } from '../essay/route.js';
import { openedDesign } from '../essay/tab-flag.js';
import { progress } from '../progress.js';
import { hasPassedGate } from '../worksheets/gates.js';
import { isDrill, numberOf } from './places.js';

/** The stored work on a design. Its races are played in the essay, so they don't count. */
const WORK = /^dsr\.(?:worksheet|draft|step|goal|goal-draft|debate|show\.(?!race)\w+)\.(\d\d)\b/;

/** A drill's topic is its answer, so even a match would give it away. @param {SearchPage} page */
export const isSearchable = page => !isDrill(page) || progress.listed('dsr.solved').has(`drills/${numberOf(page.url)}`);

/** Whether the reader has worked on a design or opened its pages, apart from visiting its essay. @param {string} number */
function hasStarted(number) {
  const here = document.documentElement.dataset.page ?? '';
  /** @param {string} page */
  const isOwn = page => page.startsWith(`designs/${number}-`);
  const [, onPath = ''] = store.get('dsr.path')?.split(' ') ?? [];
  const visited = [here, onPath, progress.lastPage(), ...progress.listed('dsr.read')];
  return (
    openedDesign(number).get() ||
    visited.some(page => isOwn(page) && !page.includes('/debrief.')) ||
    (isOwn(here) && (isGated(location) || isPlayOnly())) ||
    [...progress.listed('dsr.solved')].some(step => step.startsWith(`${number}/`)) ||
    store.keys().some(key => WORK.exec(key)?.[1] === number)
  );
}

/** @param {string} number */
export const isPartway = number => hasStarted(number) && !hasPassedGate(number);
