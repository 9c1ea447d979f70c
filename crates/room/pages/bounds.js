// Reads the two bounds that were typed on a phone.
import * as typed from '../../../theme/js/common/typed.js';

/** A comma that can't be separating thousands, as in 0,125 or 2,5. */
const DECIMAL_COMMA = /^\s*0?,|,(\d{1,2}|\d{4,})(?![\d,])/;

/** @param {string} locale */
const groupsWithCommas = locale =>
  new Intl.NumberFormat(locale).formatToParts(15_000).some(({ type, value }) => type === 'group' && value === ',');

/**
 * The slides write 15,000, so that is fifteen thousand if the locale agrees and neither bound has a decimal comma.
 * 15.000 stays ambiguous in every locale, because the slides use a decimal point.
 * @param {Record<'low' | 'high', string>} texts @param {{unit: string, percentage: boolean}} question @param {string} locale
 */
export function readBounds({ low, high }, { unit, percentage }, locale) {
  const commaGroups = groupsWithCommas(locale) && !DECIMAL_COMMA.test(low) && !DECIMAL_COMMA.test(high);
  /** @param {string} text @returns {{value?: number, why?: string, readings?: number[]}} */
  function read(text) {
    if (!text.trim()) return { why: 'Enter a number for both bounds.' };
    const parsed = typed.read(text, unit, percentage ? 100 : Infinity);
    const grouped = 'readings' in parsed && commaGroups && text.includes(',') ? parsed.readings?.[0] : undefined;
    return grouped === undefined ? parsed : { value: grouped };
  }
  return { low: read(low), high: read(high) };
}
