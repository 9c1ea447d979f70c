// Fills in the plain slide that the room shows when its API asks for a question or lab that the deck leaves out.
/** @import { Detour, Manifest, Slide } from './types.js' */
import { make } from '../common/make.js';

/** @type {Record<string, {kicker: string, bar: string}>} */
const LABELS = {
  predict: { kicker: 'Prediction', bar: 'Be 90% sure. The numbers that you need are on your phone.' },
  intervals: { kicker: 'Your answers', bar: 'Lowest and highest: how did you get there?' },
  result: { kicker: 'Result', bar: '' },
  lab: { kicker: 'Lab', bar: 'The lab is on this design’s Evaluate page, and your phone has a link to it.' },
};

/** @param {string} text */
const escaped = text => make('p', {}, text).innerHTML;

/** @param {Manifest} manifest @param {Detour} detour @returns {Slide} */
export function detourSlide(manifest, detour) {
  const design = manifest.designs[detour.design ?? ''];
  const asked = detour.kind === 'result' && design?.questions.find(({ id }) => id === detour.question);
  return {
    ...detour,
    ...LABELS[detour.kind],
    optional: true,
    timer: detour.kind === 'predict',
    heading: escaped(detour.title),
    body: asked ? `<div class="slide-columns"><div class="slide-text"><p>${escaped(asked.text)}</p></div></div>` : '',
    footer: design?.title ?? '',
    note: '<p>This slide is not in the deck. <strong>Next</strong> returns to the one that you left.</p>',
    background: '',
    phase: null,
    lab: null,
  };
}
