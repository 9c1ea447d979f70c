// The limits on a prediction's interval, as in `judge::worksheet::Interval::check`.
import { said } from '../common/typed.js';

const ROUNDING = 1e-9;

/** Why the interval can't be committed, or null. @param {number[]} interval @param {{scale: string}} question */
export function brokenLimit([low, high], { scale }) {
  const share = scale === 'share';
  if (share && Math.min(low, high) < 0) return 'a percentage cannot be negative.';
  if (!share && Math.min(low, high) <= 0) return 'both values must be greater than zero.';
  if (low > high) return `the low value (${said(low)}) is greater than the high value (${said(high)}).`;
  if (share && high > 100) return 'a percentage cannot exceed 100%.';
  if (share && high - low > 40 + ROUNDING)
    return `this interval is ${said(high - low)} percentage points wide, and the limit is 40. Narrow it to a prediction that could be wrong.`;
  if (!share && high / low > 10 + ROUNDING)
    return `the high value is ${said(Number((high / low).toPrecision(3)))}× the low value, and the limit is 10×. Narrow the interval to a prediction that could be wrong.`;
  return null;
}
