// Asks before an example or a replay gives away an answer to a worksheet that isn't committed. The lab stores the same
// choice, so the learner is asked only once.
import { make } from '../common/make.js';
import { store } from '../common/store.js';
import { hasPredicted } from '../worksheets/gates.js';
import { spoilerGate } from './dom.js';

/** @param {string} number */
const keyOf = number => `dsr.show.lab.${number}`;

/** What to do for each closed gate, by its container. @type {Map<HTMLElement, () => void>} */
const closedGates = new Map();

/** @param {string} number */
export const isClosed = number => !hasPredicted(number) && store.get(keyOf(number)) !== '1';

/** Opening one gate opens the others too. @param {HTMLElement} element @param {string} number @param {'example' | 'replay'} noun @param {() => void} reveal */
export function ask(element, number, noun, reveal) {
  const warning = [
    `This ${noun} can give away answers to the `,
    make('a', { href: 'evaluate.html' }, 'worksheet'),
    ', which you haven’t committed yet. Showing it also unlocks the lab, and is noted in your exported progress.',
  ];
  spoilerGate(element, warning, `Show the ${noun} anyway`, () => {
    store.set(keyOf(number), '1');
    for (const open of closedGates.values()) open();
    closedGates.clear();
  });
  const gate = element.firstChild;
  // The container may have been cleared or reused since.
  closedGates.set(element, () => element.firstChild === gate && reveal());
}
