// Links that carry a system description in their fragment: "#system=1." and the text, compressed with zlib and
// encoded as base64url. crates/analyser/system-analyser/src/cli/link.rs writes the same format.
import { decodeText } from '../common/files.js';

const PREFIX = '#system=';
const VERSION = '1';
/** The longest encoded description, in characters. */
const MAX_LENGTH = 60_000;
const DAMAGED =
  'it is incomplete or damaged. Chat and email programs often cut long links, so ask for the file instead';

/** A link to this page with a description. @param {string} text */
export async function encode(text) {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer());
  const data = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
  if (data.length > MAX_LENGTH)
    throw new Error(
      'a link holds up to 60,000 characters after compression, so save this description as a file instead',
    );
  return `${location.href.split(/[?#]/)[0]}${PREFIX}${VERSION}.${data}`;
}

/**
 * Decompresses a link's data, and gives up with `null` as soon as it exceeds the limit.
 * @param {string} data
 * @param {number} maxBytes
 */
async function inflate(data, maxBytes) {
  const bytes = Uint8Array.from(atob(data.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
  const chunks = [];
  let size = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    size += chunk.value.length;
    if (size > maxBytes) return reader.cancel().then(() => null);
    chunks.push(chunk.value);
  }
  return decodeText(new Uint8Array(await new Blob(chunks).arrayBuffer()));
}

/**
 * The description in a fragment, or `null` if it has none. Throws the reason if it is unreadable.
 * @param {string} fragment
 * @param {number} maxBytes
 */
export async function decode(fragment, maxBytes) {
  if (!fragment.startsWith(PREFIX)) return null;
  const [, version, data] = /^(\d+)\.([\w-]+)$/.exec(fragment.slice(PREFIX.length)) ?? [];
  if (!data) throw new Error(DAMAGED);
  if (version !== VERSION)
    throw new Error('it was made by a newer edition of this book. Update the book, or ask for the file');
  if (data.length > MAX_LENGTH) throw new Error('it is longer than the limit of 60,000 characters');
  const text = await inflate(data, maxBytes).catch(() => {
    throw new Error(DAMAGED);
  });
  if (text === null) throw new Error('the description in it is larger than the limit of 1 MB');
  return text;
}
