// Parses the subset of TOML that worksheet.toml needs, and prepares other TOML for the vendored parser.
//
// Worksheets can't use that parser, because it returns numbers without their text. A reader who types 1.000 may mean a
// thousand, so the form must see what they typed and ask. This parser's errors also say how to fix the line.
import { BLANK } from './typed.js';

/** Quotes a TOML string. @param {string} text */
export const quoted = text =>
  '"' +
  text.replace(
    // oxlint-disable-next-line no-control-regex
    /[\\"\u0000-\u001f\u007f]/g,
    c =>
      /** @type {Record<string, string>} */ ({ '\\': '\\\\', '"': '\\"', '\n': '\\n', '\t': '\\t' })[c] ??
      '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'),
  ) +
  '"';

/** A TOML string or comment. One that isn't closed runs to the end of its line, or of the file. */
const TOML_TEXT = /"""(?:[^\\]|\\[^]?)*?(?:"{3,5}|$)|'{3}[^]*?(?:'{3,5}|$)|"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?|#[^\n]*/;

/** Replaces no-break spaces and the like, which TOML rejects, except in strings and comments. @param {string} toml */
export const withPlainBlanks = toml =>
  toml.replace(new RegExp(`(${TOML_TEXT.source})|(?![\n\t ])${BLANK}`, 'g'), (_, text) => text ?? ' ');

const NO_COMMAS = 'a number cannot contain a comma. Write 3,000,000 as 3000000 and 0,5 as 0.5';
const ESCAPES = /** @type {Record<string, string>} */ ({
  b: '\b',
  t: '\t',
  n: '\n',
  f: '\f',
  r: '\r',
  e: '\u001b',
  '"': '"',
  '\\': '\\',
});

/**
 * Parses strings, numbers and arrays, by "table.key". Array items stay as typed, for the form to interpret.
 * @param {string} text
 * @returns {Map<string, string | number | string[]>}
 */
export function parseAsTyped(text) {
  const entries = new Map();
  let pos = 0;
  let table = '';
  const line = (/** @type {number} */ end) => text.slice(0, end).split('\n').length;
  /** @returns {never} */
  const fail = (/** @type {string} */ message) => {
    throw new Error(`line ${line(pos)}: ${message}`);
  };
  const take = (/** @type {RegExp} */ pattern) => {
    pattern.lastIndex = pos;
    const match = pattern.exec(text);
    if (match) pos = pattern.lastIndex;
    return match && match[0];
  };
  // Accept anything that looks like a space.
  const space = new RegExp(`(?:(?!\n)${BLANK})*`, 'y');
  const skipSpaces = () => take(space);
  const skipTrivia = () => {
    do skipSpaces();
    while (take(/\n|#[^\n]*/y));
  };
  const peek = () => {
    skipSpaces();
    return /[^\n]{0,30}/y.exec(text.slice(pos))?.[0].trim();
  };
  const found = () => {
    const rest = peek();
    if (!rest) return 'reached the end of the line';
    return `found “${rest}”${/^[“”„‟«»‘’]/.test(rest) ? '. Use straight quotation marks (") instead of curly ones' : ''}`;
  };
  const expect = (/** @type {RegExp} */ pattern, /** @type {string} */ what) =>
    take(pattern) ?? fail(`expected ${what}, but ${found()}`);
  const name = () => {
    const parts = [];
    do {
      skipSpaces();
      parts.push(expect(/[A-Za-z0-9_-]+|"[^"\\\n]*"|'[^'\n]*'/y, 'a name').replace(/^["']|["']$/g, ''));
      skipSpaces();
    } while (take(/\./y));
    return parts.join('.');
  };
  const unescape = (/** @type {string} */ body) =>
    body.replace(/\\(u[0-9A-Fa-f]{4}|U[0-9A-Fa-f]{8}|[ \t]*\n\s*|[^])/g, (escape, code) => {
      if (/^[uU]./.test(code)) {
        const point = parseInt(code.slice(1), 16);
        return point <= 0x10ffff && !(point >= 0xd800 && point <= 0xdfff)
          ? String.fromCodePoint(point)
          : fail(`${escape} is not a valid Unicode character`);
      }
      return /\n/.test(code)
        ? ''
        : (ESCAPES[code] ?? fail(`${escape} is not a valid escape sequence (write \\\\ for a backslash)`));
    });
  const string = () => {
    let body;
    if ((body = take(/"""(?:[^"\\]|\\[^]|"(?!""))*"{3,5}/y)) !== null)
      return unescape(body.slice(3, -3).replace(/^\n/, ''));
    if ((body = take(/'''(?:[^']|'(?!''))*'{3,5}/y)) !== null) return body.slice(3, -3).replace(/^\n/, '');
    if ((body = take(/"(?:[^"\\\n]|\\[^\n])*"/y)) !== null) return unescape(body.slice(1, -1));
    if ((body = take(/'[^'\n]*'/y)) !== null) return body.slice(1, -1);
    return /["']/.test(text[pos] ?? '') ? fail('the string has no closing quotation mark') : null;
  };
  const value = () => {
    const literal = string();
    if (literal !== null) return literal;
    if (!take(/\[/y)) {
      const number = expect(
        /[+-]?\d[\d_]*(?:\.\d[\d_]*)?(?:[eE][+-]?\d{1,3})?(?![\w.:-])/y,
        'a quoted string, a number, or a list of numbers',
      );
      if (take(/,\d/y)) fail(`${NO_COMMAS}, and put an interval in brackets`);
      return Number(number.replaceAll('_', ''));
    }
    const items = [];
    for (;;) {
      skipTrivia();
      if (take(/\]/y)) return items;
      items.push(string() ?? expect(/[^,[\]#"\n]+/y, 'a number').trim());
      // No number starts like the 000 of 1,000 or the 05 of 0,05.
      if (take(/,0\d/y)) fail(NO_COMMAS);
      skipTrivia();
      if (!take(/,/y) && text[pos] !== ']') fail(`expected “,” or “]”, but ${found()}`);
    }
  };
  for (;;) {
    skipTrivia();
    if (pos >= text.length) return entries;
    if (take(/\[/y)) {
      table = name() + '.';
      expect(/\]/y, '“]”');
    } else {
      const key = table + name();
      expect(/=/y, '“=”');
      skipSpaces();
      if (entries.has(key)) fail(`${key} is defined twice`);
      const start = pos;
      entries.set(key, value());
      if (text.slice(start, pos).includes('\ufffd'))
        fail('“\ufffd” marks a corrupted character; retype that character');
    }
    skipSpaces();
    take(/#[^\n]*/y);
    if (pos < text.length && !take(/\n/y)) fail(`unexpected “${peek()}” after the value; remove it`);
  }
}
