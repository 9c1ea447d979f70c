// Parses numbers in international formats, and formats them unambiguously. Ambiguous input is rejected.

// Whitespace and invisible characters.
export const BLANK = '[\\s\\u00ad\\u180e\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u2069]';

/** For a field or file: 1200, but 1.1250, because 1.125 could mean 1125. @param {number} n */
export const bare = n => {
  const text = String(Number(n.toPrecision(12)));
  return /^-?[1-9]\d{0,2}\.\d{3}$/.test(text) ? text + '0' : text;
};
/** For display: 1 200 000. @param {number} n */
export const forDisplay = n =>
  bare(n).replace(/^(-?)(\d{5,})/, (_, sign, digits) => sign + digits.replace(/\B(?=(\d{3})+$)/g, '\u202f'));

/** A unit as it follows a number: "18 ms", but "99%" and "3×". @param {string} unit */
const suffix = (unit, space = '\u202f') => (!unit || /^[%×]/.test(unit) ? unit : space + unit);
/**
 * A formatted number with its unit: "18 ms", but "$8,710".
 * @param {string} number
 * @param {string} unit
 */
export const quantity = (number, unit) => (unit.startsWith('$') ? `$${number}${unit.slice(1)}` : number + suffix(unit));

// "18 ms", "3 slots", but "1 in 40".
const isPrefix = (/** @type {string} */ unit) => /\bin$/.test(unit);
/**
 * @param {string} text
 * @param {string} name
 */
export const withUnit = (text, name) => {
  const unit = name.replaceAll(' ', '\u00a0');
  return isPrefix(unit) ? `${unit}\u00a0${text}` : text + suffix(unit, unit.length > 2 ? '\u00a0' : '\u202f');
};
/**
 * "40 to 120 ms".
 * @param {number[]} bounds
 * @param {string} unit
 */
export const interval = (bounds, unit) => withUnit(bounds.map(forDisplay).join(' to '), unit);

// Validates digit groups: 1 200 300, 1'200, or the Indian 12,00,000.
const isGrouped = (/** @type {string} */ text, /** @type {string} */ separator) => {
  const [first, ...rest] = text.split(separator);
  const group = separator === ',' ? /^\d{2,3}$/ : /^\d{3}$/;
  return /^[1-9]\d{0,2}$/.test(first) && rest.every(digits => group.test(digits)) && rest[rest.length - 1].length === 3;
};

/**
 * Returns the zero, one or two values that the digits can mean.
 * @param {string} text
 * @param {string} [exponent]
 */
function readings(text, exponent) {
  const marks = [...text].filter(c => /[.,]/.test(c));
  const last = marks[marks.length - 1];
  // The last comma or point is the decimal separator, unless it is repeated.
  const point = last && marks.indexOf(last) === marks.length - 1 ? text.lastIndexOf(last) : text.length;
  const [whole, decimals] = [text.slice(0, point), text.slice(point + 1)];
  const separator = /\D/.exec(whole)?.[0];
  if (!/^(\d*|\d{3}(\D\d{3})+)$/.test(decimals) || !/\d/.test(text) || (separator && !isGrouped(whole, separator)))
    return [];
  const value = Number(`${whole.replace(/\D/g, '') || 0}.${decimals.replace(/\D/g, '') || 0}e${exponent ?? 0}`);
  return !exponent && /^[1-9]\d{0,2}$/.test(whole) && decimals.length === 3
    ? [Number(whole + decimals), value]
    : [value];
}

/** Rewrites 2 × 10^6 and 10⁶ in e notation. @param {string} text */
const withExponent = text =>
  text
    .replace(/10([⁻⁰¹²³⁴-⁹]+)(?!\d)/, (_, raised) => `10^${raised.normalize('NFKC').replace('\u2212', '-')}`)
    .replace(/ ?[×x*·] ?10\^(?=[+-]?\d)/, 'e')
    .replace(/^([+-]? ?)10\^(?=[+-]?\d)/, (_, sign) => `${sign}1e`);

/** @type {[RegExp, number][]} */
const MULTIPLIERS = [
  [/^(k|thousand)\b/i, 1e3],
  [/^(M|[mM]illion)\b/, 1e6],
  [/^(bn|billion)\b/i, 1e9],
];
/** @type {[RegExp, number][]} */
const MILLISECONDS = [
  [/^(ms|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1e3],
  [/^(mins?|minutes?)$/i, 6e4],
  [/^(h|hours?)$/i, 36e5],
  [/^days?$/i, 864e5],
];

/** How many of the field's unit the words after a number stand for, or NaN. @param {string} words @param {string} unit */
function scaleOf(words, unit) {
  const singular = unit.replace(/(\w{3})s$/, '$1'); // "1 slot"
  const isUnit = (/** @type {string} */ text) =>
    ['', unit, singular].some(known => known.toLowerCase() === text.trim().toLowerCase());
  if (isUnit(words)) return 1;
  // In a field of MB or of millions, "5 M" probably repeats the unit.
  if (/\b([kKMGT]i?([Bb]|\b)|thousand|[mb]illion)/.test(unit)) return NaN;
  const multiplier = MULTIPLIERS.find(([name]) => name.test(words) && isUnit(words.replace(name, '')));
  const [from, to] = [words, unit].map(text => MILLISECONDS.find(([name]) => name.test(text))?.[1] ?? NaN);
  return multiplier?.[1] ?? from / to;
}

/**
 * Parses a field's text, which may repeat the field's unit. Returns the value, or the reason why there is none.
 * `max` rules out one reading of an ambiguous number. This mirrors `quantity::number::parse_field`, and both must
 * pass crates/support/quantity/tests/cases.json. The page also converts the cases marked `converted`, such as 1.8k.
 * @param {string} text
 * @param {string} [unit]
 * @param {number} [max]
 * @returns {{value: number, why?: undefined} | {value?: undefined, why: string, readings?: number[]}}
 */
export function read(text, unit = '', max = Infinity) {
  const shown = text.replace(new RegExp(BLANK + '+', 'g'), ' ').trim();
  // Normalise full-width characters and the Unicode minus.
  let plain = shown
    .replace(/[\uff01-\uff5e]/g, c => String.fromCharCode(c.charCodeAt(0) - 0xfee0))
    .replaceAll('\u2212', '-');
  if (isPrefix(unit) && plain.startsWith(unit + ' ')) plain = plain.slice(unit.length + 1);
  const parts = /^([+-]?) ?((?:\d|[.,](?=\d))(?:[\d.,_'’]| (?=\d))*)(?:e([+-]?\d+))? ?(.*)$/i.exec(withExponent(plain));
  if (!parts) return { why: `“${shown}” is not a number. Use a format like 1200 or 0.5.` };
  const [, sign, digits, exponent, rest] = parts;
  const scale = scaleOf(rest, unit);
  // Never advise removing the words, because they may be part of the value.
  if (!scale) {
    const inUnit = unit && !isPrefix(unit) && !/^(for|per) /.test(unit) ? `, in ${unit}` : '';
    return { why: `“${shown}” is not a number that this field can read. Work out its value${inUnit}, and enter that.` };
  }
  const all = readings(digits, exponent)
    .map(value => (sign === '-' ? -value : value))
    .map(value => (scale === 1 ? value : Number((value * scale).toPrecision(12))))
    .filter(Number.isFinite);
  const inRange = all.filter(value => value <= max);
  // A round number such as 1.000 probably means an out-of-range 1000, so ask, unless it is a percentage.
  const resolved = inRange.length && all[0] > max && (unit.includes('%') || !digits.endsWith('0'));
  const values = resolved ? inRange : all;
  if (values.length === 1) return { value: values[0] };
  if (values.length === 2)
    return {
      why: `“${shown}” is ambiguous. Enter either ${bare(values[0])} or ${bare(values[1])}.`,
      readings: values,
    };
  return { why: `“${shown}” is not a number. Use a format like 1200 or 0.5.` };
}
