// The limits on a prediction's interval, as in `judge::worksheet::Interval::check`, and the fixes that take one click.
import { bare, forDisplay } from '../common/typed.js';

const ROUNDING = 1e-9;
const WIDEST_FROM_ZERO = 5;
const FROM_ZERO = `interval from 0 can go up to ${WIDEST_FROM_ZERO}. To go higher, make the low value at least a tenth of the high value.`;

/** How wide an interval may be, as a sentence for the reader. @param {string} scale */
export const widthRule = scale =>
  scale === 'share'
    ? 'The two values can be at most 40 percentage points apart.'
    : `The high value can be at most 10 times the low value, or at most ${WIDEST_FROM_ZERO} if the low value is 0.`;

/** Why the interval can't be committed, or null. @param {number[]} interval @param {{scale: string}} question */
export function brokenLimit([low, high], { scale }) {
  const share = scale === 'share';
  if (share && Math.min(low, high) < 0) return 'a percentage cannot be negative.';
  if (!share && Math.min(low, high) < 0) return 'a value cannot be negative.';
  if (low > high) return `the low value (${forDisplay(low)}) is greater than the high value (${forDisplay(high)}).`;
  if (share && high > 100) return 'a percentage cannot exceed 100%.';
  if (share && high - low > 40 + ROUNDING)
    return `this interval is ${forDisplay(high - low)} percentage points wide, and the limit is 40. Narrow it to a prediction that could be wrong.`;
  if (!share && low === 0) return high > WIDEST_FROM_ZERO ? `an ${FROM_ZERO}` : null;
  if (!share && high / low > 10 + ROUNDING)
    return `the high value is ${forDisplay(Number((high / low).toPrecision(3)))}× the low value, and the limit is 10×. Narrow the interval to a prediction that could be wrong.`;
  return null;
}

/**
 * For an ambiguous number or too wide an interval from zero: what to ask, and the values that one click can put in the field.
 * @param {Record<'low' | 'high', string>} texts
 * @param {Record<'low' | 'high', {value?: number, readings?: number[]}>} parsed
 * @param {{scale: string}} question
 * @returns {{field: 'low' | 'high', values: number[], words: string} | null}
 */
export function suggestFix(texts, parsed, { scale }) {
  for (const field of /** @type {const} */ (['low', 'high'])) {
    const values = parsed[field].readings;
    if (values) return { field, values, words: `Does “${texts[field].trim()}” mean ${values.map(bare).join(' or ')}?` };
  }
  const high = parsed.high.value ?? 0;
  if (scale === 'share' || parsed.low.value !== 0 || high <= WIDEST_FROM_ZERO) return null;
  return { field: 'low', values: [high / 10], words: `An ${FROM_ZERO}` };
}
