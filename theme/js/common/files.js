// Reads and downloads files, and parses the subset of TOML that worksheet.toml needs. Worksheets use this parser
// instead of the vendored one because it preserves numbers as they were typed.
import { BLANK } from './typed.js';

const formatSize = (/** @type {number} */ bytes) =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1024)} KB` : `${Math.ceil((bytes / 1024 ** 2) * 10) / 10} MB`;

/**
 * Decodes UTF-8, or UTF-16 with a BOM, and normalises line endings. Guessing other encodings could corrupt text.
 * @param {Blob} file
 * @param {number} maxBytes
 * @param {string} kind Such as "a worksheet".
 */
export async function textOf(file, maxBytes, kind) {
  if (file.size > maxBytes)
    throw new Error(`it is ${formatSize(file.size)}, and the limit for ${kind} is ${formatSize(maxBytes)}`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const bom = bytes[0] * 256 + bytes[1];
  const encoding = bom === 0xfffe ? 'utf-16le' : bom === 0xfeff ? 'utf-16be' : 'utf-8';
  let text = '\0';
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    /* reported below */
  }
  if (text.includes('\0')) throw new Error('its text encoding is not supported. Save it as UTF-8 and try again');
  return text.replace(/\r\n?/g, '\n');
}

/**
 * Downloads a file and returns the name it was given.
 * @param {string} name
 * @param {BlobPart} text
 * @param {string} type
 */
export function save(name, text, type) {
  // Over plain HTTP, as in a classroom, Chrome blocks downloads unless their extension is on a short list.
  if (!isSecureContext) [name, type] = [`${name}.txt`, 'text/plain'];
  const link = Object.assign(document.createElement('a'), {
    href: URL.createObjectURL(new Blob([text], { type })),
    download: name,
  });
  document.body.append(link);
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return name;
}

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
export function fromToml(text) {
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
