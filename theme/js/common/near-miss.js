// A result can differ a little from a correct estimate, so a miss that narrow says nothing about the reasoning.
// The Predict page, the projector and the room's phones share this rule. It changes no score.
import { sideOf } from './marking.js';

/** The largest distance from a bound, as a fraction of that bound. */
const TOLERANCE = 0.02;

export const NEAR_MISS_NOTE =
  `It counts as a miss, but it is within ${100 * TOLERANCE}% of your bound, so your reasoning may well be right. ` +
  'Next time, leave a little more margin.';

/** @param {number} result @param {number[]} interval */
export const isJustOutside = (result, [low, high]) =>
  sideOf(result, [low, high]) !== 'inside' && low - result <= TOLERANCE * low && result - high <= TOLERANCE * high;
