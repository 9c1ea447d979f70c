// What a short version's ending adds: the steps that remain in its design, and another short version to take.
import * as Records from '../answers/records.js';
import { capitalise, make } from '../common/make.js';
import * as Paths from '../paths/paths.js';
import { progress } from '../progress.js';

/** @param {Design} design */
export function remainingSteps({ number, folder, steps }) {
  const items = steps
    .filter(({ id }) => !Records.wasSolved(id))
    .map(({ kind }) => {
      const page = kind === 'predict' ? `evaluate.html#worksheet-${number}` : `exercise.html#workspace-${kind}`;
      const link = make('a', { href: `designs/${folder}/${page}` }, capitalise(kind));
      return make('li', {}, link, `: ${PURPOSES[kind]}`);
    });
  if (!items.length) return [make('p', {}, 'You have solved every step.')];
  return [
    make('p', {}, 'These steps remain, in any order. If you are taking a course, it may grade them.'),
    make('ul', {}, ...items),
  ];
}

/** @type {Record<string, string>} */
const PURPOSES = {
  predict: 'finish the worksheet.',
  calculate: 'write the formulas behind the results.',
  choose: 'pick settings for services with different needs.',
  operate: 'write the policy in Rust.',
  attack: 'find the conditions that break the design.',
};

/** The first unfinished one after this design's, wrapping round. @param {string} number */
export function nextTask(number) {
  const cards = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-whole-time]'))];
  const open = cards.filter(({ dataset: { design = '' } }) => design !== number && !progress.hasFinishedShort(design));
  const card = open.find(({ dataset: { design = '' } }) => design > number) ?? open.at(0);
  const href = card?.querySelector('h3 a')?.getAttribute('href');
  if (!card || !href) return undefined;
  return { why: card.querySelector('h3 + p')?.textContent ?? '', label: Paths.nameOf(href.split('?')[0]), href };
}
