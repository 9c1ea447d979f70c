// Turns the debriefs' text into search results, each of which knows whether the reader has unlocked it.
import { late } from './common/late.js';
import { make } from './common/make.js';
import { store } from './common/store.js';
import { progress } from './progress.js';
import { spoilers } from './worksheets/gates.js';

/** @typedef {{anchor: string, title: string, body: string}} Section */
/** @typedef {[page: string, sections: Section[], assessed: boolean]} Debrief */

/** @param {string} innerHTML */
const decode = innerHTML => make('textarea', { innerHTML }).value;

/** @param {Debrief} debrief */
function placesOf([page, sections, assessed]) {
  const [number = ''] = /\d\d/.exec(page) ?? [];
  const isDrill = page.startsWith('drills/');
  const isUnlocked = () =>
    isDrill
      ? progress.listed('dsr.solved').has(`drills/${number}`)
      : spoilers.areUnlocked(number, assessed) || store.get(`dsr.show.debrief.${number}`) === '1';
  return sections.map(section => {
    const [title, body] = [section.title || 'Debrief', section.body].map(decode);
    const anchor = section.anchor || (isDrill ? 'debrief' : 'content');
    return {
      url: `${page}#${anchor}`,
      page,
      title,
      body,
      text: `${title} ${body}`.toLowerCase(),
      where: [`${isDrill ? 'Drill' : 'Design'} ${number}`],
      isUnlocked,
    };
  });
}

/** @param {string} src */
export const loadDebriefs = async src => {
  await late.script(src);
  return dsr.debriefs.flatMap(placesOf);
};
