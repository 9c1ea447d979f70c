// Reads the reader's files, and downloads ours.

const formatSize = (/** @type {number} */ bytes) =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1024)} KB` : `${Math.ceil((bytes / 1024 ** 2) * 10) / 10} MB`;

/** By a file's first two bytes. `TextDecoder` removes the mark itself. @type {Record<string, string>} */
const UTF_16_MARKS = { '255,254': 'utf-16le', '254,255': 'utf-16be' };
const SAVE_AS_UTF_8 = 'Save it as UTF-8 and try again';

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and normalises line endings. Guessing other encodings could corrupt
 * text. An error gives the cause and the remedy, and the caller adds the file's name.
 * @param {Uint8Array} bytes
 */
export function decodeText(bytes) {
  const encoding = UTF_16_MARKS[bytes.subarray(0, 2).join()] ?? 'utf-8';
  let text;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    const problem = `it is not valid ${encoding.toUpperCase()}, so it has another text encoding or is damaged`;
    throw new Error(`${problem}. ${SAVE_AS_UTF_8}`, { cause });
  }
  // UTF-32 and unmarked UTF-16 can decode without an error, but not without these.
  if (text.includes('\0'))
    throw new Error(`it contains NUL characters, so it is not text or has an unsupported encoding. ${SAVE_AS_UTF_8}`);
  return text.replace(/\r\n?/g, '\n');
}

/**
 * @param {Blob} file
 * @param {number} maxBytes
 * @param {string} kind Such as "a worksheet".
 */
export async function textOf(file, maxBytes, kind) {
  if (file.size > maxBytes)
    throw new Error(`it is ${formatSize(file.size)}, and the limit for ${kind} is ${formatSize(maxBytes)}`);
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

/** Whether a file starts as a zip file does. @param {Blob} file */
export const isZip = async file => new Uint8Array(await file.slice(0, 4).arrayBuffer()).join() === '80,75,3,4';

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
