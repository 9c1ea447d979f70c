// Loads exercise data and third-party bundles on demand. A failed download is tried afresh by the next call.
import { make } from '../common/make.js';

/** A failure of the page, the network or the device, and never of the learner's answer. */
export class PageError extends Error {
  /** @param {PageErrorKind} kind @param {string} message */
  constructor(kind, message) {
    super(message);
    this.kind = kind;
  }

  /** @param {unknown} error */
  static from(error) {
    if (error instanceof PageError) return error;
    return new PageError('internal', error instanceof Error ? error.message : String(error));
  }
}

const { root = '', exercises: version = '' } = document.documentElement.dataset;
const STALL_MS = 60_000;
/** @type {Map<string, Promise<void>>} */
const pending = new Map();
let retrySuffix = '';

/** @param {string} what */
export const failure = what =>
  new PageError('download', `${what} could not be loaded. Check your connection and try again, or reload the page.`);

/** Resolves whether or not the script loads. @param {string} path @returns {Promise<void>} */
const inject = path =>
  new Promise(resolve => {
    const timer = setTimeout(finish, STALL_MS);
    function finish() {
      clearTimeout(timer);
      pending.delete(path);
      resolve();
    }
    const src = `${root}assets/${path}?${version}${retrySuffix}`;
    document.head.append(make('script', { src, onload: finish, onerror: finish }));
  });

/**
 * Returns what a script defines. A sign-in page in its place loads without an error, but defines nothing.
 * @template T @param {string} path Below assets/. @param {string} what @param {() => T | undefined} defined
 * @returns {Promise<T>}
 */
export async function script(path, what, defined) {
  if (!defined() && !pending.has(path)) pending.set(path, inject(path));
  await pending.get(path);
  const value = defined();
  if (value) return value;
  // The browser may have cached the bad response.
  retrySuffix = `&retry=${Date.now()}`;
  throw failure(what);
}

/**
 * Fetches a large file. This needs a server.
 * @param {string} path Below assets/. @param {string} what
 * @param {{signal: AbortSignal, cache: RequestCache, onProgress: (progress: Progress) => void}} options
 */
export async function text(path, what, { signal, cache, onProgress }) {
  const controller = new AbortController();
  const abort = () => controller.abort();
  signal.addEventListener('abort', abort);
  let timer = setTimeout(abort, STALL_MS);
  try {
    const { ok, body, headers } = await fetch(`${root}assets/${path}`, { signal: controller.signal, cache });
    if (!ok || !body) throw failure(what);
    // A compressed response doesn't say how many bytes it will unpack to.
    const total = headers.has('Content-Encoding') ? 0 : Number(headers.get('Content-Length'));
    const [reader, chunks] = [body.getReader(), /** @type {BlobPart[]} */ ([])];
    for (let done = 0, chunk; (chunk = (await reader.read()).value);) {
      clearTimeout(timer);
      timer = setTimeout(abort, STALL_MS);
      chunks.push(chunk);
      done += chunk.length;
      onProgress({ done, total });
    }
    return await new Blob(chunks).text();
  } catch {
    throw failure(what);
  } finally {
    clearTimeout(timer);
  }
}

export const archive = () => script('vendor/archive.js', 'The zip library', () => dsr.archive);

/** @param {string} number */
export const exercise = number => script(`exercises/${number}.js`, `Exercise ${number}`, () => dsr.exercises?.[number]);
