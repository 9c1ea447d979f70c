// Finds slides within a show.
/** @import { Manifest, Position, Show } from './types.js' */

/** A slide as this show presents it. @param {Manifest} manifest @param {Show} show @param {string} id */
export function slideIn(manifest, show, id) {
  const slide = manifest.slides[id];
  return (show.homework && slide.with_homework) || slide;
}

/** An unknown show or slide gives the first one.
 * @param {Manifest} manifest @param {{show: string | null, slide: string | null}} wanted @returns {Position} */
export function locate(manifest, wanted) {
  const show = manifest.shows.find(({ name }) => name === wanted.show) ?? manifest.shows[0];
  const index = Math.max(0, show.slides.indexOf(wanted.slide ?? ''));
  return { show, index, slide: slideIn(manifest, show, show.slides[index]) };
}

/** @param {Manifest} manifest @param {Show} show @returns {Position[]} */
export const positionsOf = (manifest, show) =>
  show.slides.map((id, index) => ({ show, index, slide: slideIn(manifest, show, id) }));

/** The next or previous slide. Optional ones are skipped, unless they continue the current slide or question,
 * or a debate that the speaker has entered at an optional slide.
 * @param {Manifest} manifest @param {Position} from @param {1 | -1} direction */
export function neighbour(manifest, from, direction) {
  const all = positionsOf(manifest, from.show);
  const ahead = direction > 0 ? all.slice(from.index + 1) : all.slice(0, from.index).toReversed();
  if (from.slide.optional && (direction > 0 ? ahead[0] : from)?.slide.continues) return ahead[0];
  const { optional, phase, question } = from.slide;
  return ahead.find(
    ({ slide }) => !slide.optional || (optional && phase && slide.phase) || (question && slide.question === question),
  );
}

/** The deck or break that a slide belongs to. @param {Position} position */
export function sectionOf({ show, index }) {
  const at = show.sections.findLastIndex(({ first }) => first <= index);
  return { ...show.sections[at], end: show.sections[at + 1]?.first ?? show.slides.length };
}

/** A slide's number within its section, not counting optional slides.
 * @param {Manifest} manifest @param {Position} position */
export function numberOf(manifest, position) {
  const { first, end } = sectionOf(position);
  const countTo = (/** @type {number} */ index) =>
    position.show.slides.slice(first, index).filter(id => !manifest.slides[id].optional).length;
  return { number: countTo(position.index + 1), total: countTo(end) };
}
