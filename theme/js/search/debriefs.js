// The debriefs' text. An unlocked debrief is searched like any page. Any other is only offered by its design's name,
// because its claim or an excerpt would give away the exercise.
import { make } from '../common/make.js';
import { progress } from '../progress.js';
import { hasPassedGate } from '../worksheets/gates.js';
import { occurrences, wordsOf } from './words.js';

/** @typedef {{anchor: string, title: string, body: string}} Section */
/** @typedef {[page: string, sections: Section[]]} DebriefData */
/** @typedef {ReturnType<typeof debriefOf>} Debrief */

const MAX_RELATED = 2;
/** The number of mentions that earns half of a word's weight. */
const SATURATION = 3;

/** @param {string} innerHTML */
const decode = innerHTML => make('textarea', { innerHTML }).value;

/** @param {DebriefData} data @param {SearchPlace[]} others the rest of the book, which has the designs' titles */
export function debriefOf([page, sections], others) {
  const [number = ''] = /\d\d/.exec(page) ?? [];
  const isDrill = page.startsWith('drills/');
  const brief = others.find(place => place.url.startsWith(page.replace('debrief.html', 'index.html')));
  const name = `${isDrill ? 'Drill' : 'Design'} ${brief?.title.replace(/^\d\d/, '$&:') ?? number}`;
  const isUnlocked = () => (isDrill ? progress.listed('dsr.solved').has(`drills/${number}`) : hasPassedGate(number));
  /** @type {SearchPlace[]} */
  const places = sections.map(section => {
    const [title, body] = [section.title || 'Debrief', section.body].map(decode);
    return {
      url: `${page}#${section.anchor || (isDrill ? 'debrief' : 'content')}`,
      kind: 'Debrief',
      title,
      names: [wordsOf(title)],
      isTop: false,
      breadcrumbs: [name],
      body,
      isShown: isUnlocked,
    };
  });
  const text = places.map(({ title, body }) => `${title} ${body}`).join(' ');
  return { page, name, isDrill, isUnlocked, places, text };
}

/**
 * The locked debriefs that say most about the keywords, where rarer words count for more. Drills are left out, because
 * a drill's topic is its answer. Scanning these few pages avoids the pause that indexing them would cause.
 * @param {Debrief[]} debriefs
 * @param {string[]} keywords
 */
export function relatedDebriefs(debriefs, keywords) {
  const designs = debriefs.filter(debrief => !debrief.isDrill).map(debrief => ({ debrief, score: 0 }));
  for (const word of keywords) {
    const counts = designs.map(({ debrief }) => occurrences(debrief.text, word).length);
    const rarity = Math.log(1 + designs.length / (1 + counts.filter(Boolean).length));
    for (const [i, count] of counts.entries()) designs[i].score += (rarity * count) / (count + SATURATION);
  }
  return designs
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .slice(0, MAX_RELATED)
    .map(({ debrief }) => debrief)
    .filter(debrief => !debrief.isUnlocked());
}
