// Decides whether an interval contains a result, allowing for how the result is printed. The rules are those of
// `judge::worksheet` and `feedback::claim`, whose tables of cases tests/unit/intervals.test.mjs runs.
//
// Pages print a worksheet's result at different precisions. An interval is therefore a hit if it contains the exact
// result, or any rounding of its decimals (or those of "2.02 million") that keeps two significant digits. The same test
// checks that the debriefs print their answers with at least that precision. A claim's result is printed only one way,
// so only that rounding counts.

const MAX_DECIMALS = 9;
/** The smallest whole number with two significant digits. */
const TWO_DIGITS = 10;
const MILLION = 1e6;
const ROUNDING = 1e-9;

/** Where a number lies in relation to an interval, which includes its ends. @param {number} value @param {number[]} interval */
export function exactSide(value, [low, high]) {
  if (value < low) return 'below';
  return value > high ? 'above' : 'inside';
}

/** The roundings that count, finest first. A tie goes both ways, as Rust prints it differently. @param {number} result */
function roundings(result) {
  const values = [];
  for (let factor = 10 ** MAX_DECIMALS; factor >= 1; factor /= 10) {
    const nearest = [Math.floor(result * factor + 0.5 + ROUNDING), Math.ceil(result * factor - 0.5 - ROUNDING)];
    values.push(...nearest.filter(digits => digits >= TWO_DIGITS).map(digits => digits / factor));
  }
  return values;
}

/** The roundings of a result that we also print as "3.6 million". @param {number} result */
const inMillions = result =>
  result >= MILLION ? roundings(result / MILLION).map(millions => Math.round(millions * MILLION)) : [];

/** The result, or its rounding if only that is inside the interval. @param {number} result @param {number[]} interval */
export const markedValue = (result, interval) =>
  [result, ...roundings(result), ...inMillions(result)].find(value => exactSide(value, interval) === 'inside') ??
  result;

/** Where a worksheet's result lies. @param {number} result @param {number[]} interval */
export const sideOf = (result, interval) => exactSide(markedValue(result, interval), interval);

/** The result to print beside an interval. It has `decimals` places, unless that would contradict its side.
 * @param {number} result @param {number[]} interval @param {number} decimals */
export function shownValue(result, interval, decimals) {
  const marked = markedValue(result, interval);
  for (let places = decimals; places <= MAX_DECIMALS; places += 1) {
    const value = Number(marked.toFixed(places));
    if (exactSide(value, interval) === exactSide(marked, interval)) return value;
  }
  return marked;
}

/** The number that the text starts with, or null unless it is the value rounded. @param {number} value @param {string} text */
export function printedValue(value, text) {
  const [digits, decimals = ''] = /^\d+(?:\.(\d+))?/.exec(text.replaceAll(/[,$]/g, '')) ?? [];
  return Math.abs(Number(digits) - value) < 10 ** -decimals.length ? Number(digits) : null;
}

/** Where a claim's result lies, and a value to print after its text if the text alone doesn't show that.
 * @param {number} value @param {string} text @param {number[]} interval */
export function claimOutcome(value, text, interval) {
  if (!/\d/.test(text)) return { side: exactSide(value, interval), detail: null };
  const printed = printedValue(value, text);
  const marked = printed === null ? markedValue(value, interval) : value;
  const side = exactSide(marked, interval);
  const printedSide = printed === null ? null : exactSide(printed, interval);
  if (printedSide === 'inside' || printedSide === side) return { side: printedSide, detail: null };
  const shown = shownValue(marked, interval, 2);
  return { side, detail: exactSide(shown, interval) === side ? shown : marked };
}
