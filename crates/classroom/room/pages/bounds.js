// Reads the two bounds that were typed on a phone.
import * as typed from '../../../../theme/js/common/typed.js';

/** A comma that can't be separating thousands, as in 0,125 or 2,5. */
const DECIMAL_COMMA = /^\s*0?,|,(\d{1,2}|\d{4,})(?![\d,])/;

/** Three digits after a separator that end in zero, as estimates of thousands do and decimals rarely do. */
const ROUND_GROUP = /[.,]\d\d0/;

/** @param {string} locale */
const groupsWithCommas = locale =>
  new Intl.NumberFormat(locale).formatToParts(15_000).some(({ type, value }) => type === 'group' && value === ',');

/**
 * The slides write 15,000, so that is fifteen thousand if the locale agrees and neither bound has a decimal comma.
 * The locale is only the display language, while the keypad follows the region, so ambiguous bounds must also be round.
 * 15.000 stays ambiguous in every locale, because the slides use a decimal point.
 * @param {Record<'low' | 'high', string>} texts @param {{unit: string, percentage: boolean}} question @param {string} locale
 */
export function readBounds({ low, high }, { unit, percentage }, locale) {
  /** @param {string} text @returns {{value?: number, why?: string, readings?: number[]}} */
  const parse = text =>
    text.trim() ? typed.read(text, unit, percentage ? 100 : Infinity) : { why: 'Enter a number for both bounds.' };
  /** @param {string} text */
  const mayBeDecimal = text => DECIMAL_COMMA.test(text) || (parse(text).readings && !ROUND_GROUP.test(text));
  const commaGroups = groupsWithCommas(locale) && ![low, high].some(mayBeDecimal);
  /** @param {string} text @returns {ReturnType<typeof parse>} */
  function read(text) {
    const parsed = parse(text);
    return parsed.readings && commaGroups && text.includes(',') ? { value: parsed.readings[0] } : parsed;
  }
  return { low: read(low), high: read(high) };
}
