// What the room's three pages share: asking the room, following it, the clock, and the book's prompts.
import * as files from '../../../theme/js/common/files.js';
import * as DebateSlides from '../../../theme/js/discuss/slides.js';

/**
 * @typedef {{ step: string, question?: string, number?: number, phase?: string }} Step
 * @typedef {{ answered: number, of: number, what: string, joined: number, seats: number }} Count
 * @typedef {{ id: string, axis: string, text: string, unit: string, percentage: boolean, interval: string?, reason: string?, result: { holds: boolean, words: string }? }} Question
 * @typedef {{ design: string, title: string, groups: boolean }} Home
 * @typedef {{ id: number, name: string, removed: boolean, code?: string, label?: string?, first?: string? }} Entry
 * @typedef {object} View
 * @property {string} version
 * @property {{ folder: string, number: string, title: string, step: string }} design
 * @property {Step} at
 * @property {boolean} groups
 * @property {{ open?: string?, own?: Record<string, string?>, voted?: number, totals?: number[][], gained?: number[] }?} debate
 * @property {{ left: number, runs: boolean }?} clock
 * @property {{ name: string, code: string, removed: boolean, reopened: boolean, group: { of: string, code: string }?, questions: Question[], longest: number, committed: boolean, late: boolean, letter: string?, home: Home[] }} phone
 * @property {{ count: Count, address: string, code: string?, scan: string?, board: string? }} wall
 * @property {{ count: Count, designs: { folder: string, title: string }[], questions: { id: string, text: string, differ: string, truth: string?, prompt: number? }[], names: boolean, late: { sheets: number, counted: boolean }, wall: string, people: Entry[], worksheets: Entry[] }} lead
 */

/** @template {Element} [T=HTMLElement] @param {string} selector @returns {T} */
export const one = selector => /** @type {T} */ (document.querySelector(selector));

/**
 * Makes an element. Text among its children stays text.
 * @template {keyof HTMLElementTagNameMap} K @param {K} name @param {Partial<HTMLElementTagNameMap[K]>} properties @param {...(Node | string)} children
 */
export function make(name, properties = {}, ...children) {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
}

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap();

/** Fills an element anew only if what it shows has changed, so that focus stays and a screen reader repeats nothing.
 * @param {Element} element @param {unknown} shows @param {() => (Node | string)[]} children */
export function fill(element, shows, children) {
  if (drawn.get(element) === JSON.stringify(shows)) return;
  drawn.set(element, JSON.stringify(shows));
  const focused = element.contains(document.activeElement) && document.activeElement?.id;
  element.replaceChildren(...children());
  if (focused) document.getElementById(focused)?.focus();
}

/** @param {string} selector @param {string} text */
export const say = (selector, text) => fill(one(selector), text, () => [text]);

/** Values that local storage rejected. The history entry carries them across a reload. @type {Map<string, string>} */
const unsaved = new Map(history.state?.unsaved);

function saveInHistory() {
  try {
    history.replaceState({ unsaved: [...unsaved] }, '');
  } catch {
    /* Safari rate-limits this; the next call catches up. */
  }
}

/** Local storage, read afresh every time because another tab may have written to it. */
export const kept = {
  /** @param {string} name */
  get(name) {
    try {
      return JSON.parse(unsaved.get(name) ?? localStorage.getItem(`dsr.room.${name}`) ?? 'null');
    } catch {
      return null;
    }
  },
  /** @param {string} name @param {unknown} value */
  set(name, value) {
    try {
      localStorage.setItem(`dsr.room.${name}`, JSON.stringify(value));
      if (unsaved.delete(name)) saveInHistory();
    } catch {
      unsaved.set(name, JSON.stringify(value));
      saveInHistory();
    }
    document.querySelector('#no-storage')?.toggleAttribute('hidden', !unsaved.size);
  },
};

/** Returns the URL's fragment and removes it from the address bar, where others could read it. */
export function fromAddress() {
  const key = location.hash.slice(1);
  history.replaceState(history.state, '', location.pathname);
  // Scanning a code into the same tab starts a new history entry without loading the page.
  addEventListener('hashchange', () => {
    saveInHistory();
    location.reload();
  });
  return key;
}

/** The room said no, and to ask again would not help. */
export class Refusal extends Error {
  /** @param {number} status @param {{ why?: string, questions?: Record<string, string> }} said */
  constructor(status, said) {
    super(
      said.why ??
        (status === 413
          ? 'Your text is too long. Shorten it and try again.'
          : 'The server could not process that request. Please reload the page.'),
    );
    this.status = status;
    this.questions = said.questions ?? {};
  }
}

const AWAY = 'The server is not responding. This page will keep retrying, and nothing you typed will be lost.';
let away = false;

/** Asks the room, again and again until it answers. With `once` it is not repeated, and waited for as long as it takes.
 * @param {string} path @param {string} key @param {unknown} [body] @param {boolean} [once] @returns {Promise<any>} */
export async function ask(path, key, body, once = false) {
  for (;;) {
    const stop = new AbortController();
    // The room answers within 20 s. A phone that was asleep does not wait for that.
    const timer = setTimeout(() => once || stop.abort('silence'), body === undefined ? 30_000 : 10_000);
    const awake = () => once || document.hidden || stop.abort();
    document.addEventListener('visibilitychange', awake);
    try {
      const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' };
      const post = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
      const answer = await fetch(`/api/${path}`, { ...post, headers, cache: 'no-store', signal: stop.signal });
      const said = answer.ok ? await answer.json() : await answer.json().catch(() => ({}));
      if (away) say('#trouble', '');
      away = false;
      if (answer.ok) return said;
      if (once || (answer.status < 500 && answer.status !== 429)) throw new Refusal(answer.status, said);
      away = true;
      say('#trouble', said.why ?? AWAY);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      if (once)
        throw new Refusal(0, { why: 'The server is not responding. Check that “cargo room” is still running.' });
      away ||= !stop.signal.aborted || stop.signal.reason === 'silence';
      if (away) say('#trouble', AWAY);
    } finally {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', awake);
    }
    // Not all phones in the same instant.
    await new Promise(done => setTimeout(done, 500 + 1500 * Math.random()));
  }
}

/** Says why something could not be done. @param {unknown} error */
export function complain(error) {
  if (!(error instanceof Refusal)) throw error;
  say('#trouble', error.message);
}

let ends = () => '';
setInterval(() => say('#clock', ends()), 250);

/** Shows each view as it comes, until the key is refused. @param {string} key @param {(view: View) => void} show */
export async function follow(key, show) {
  for (let path = 'view'; ;) {
    /** @type {View} */
    const view = await ask(path, key);
    const { clock } = view,
      since = Date.now();
    ends = () => {
      if (!clock) return '';
      const left = Math.ceil(Math.max(0, clock.left - (clock.runs ? Date.now() - since : 0)) / 1000);
      return left
        ? `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}${clock.runs ? '' : ' paused'}`
        : 'Time is up';
    };
    show(view);
    path = `view?seen=${view.version}`;
  }
}

/** The address of one of a design's pages in the book. @param {View} view @param {string} name */
export const page = (view, name) => `/book/designs/${view.design.folder}/${name}`;

/** @type {Map<string, Promise<Element[]>>} */
const pages = new Map();

/** A design's debate and prompts as the book has laid them out; none while it cannot be reached. @param {View} view */
function discussion(view) {
  const address = page(view, 'discuss.html');
  const read = async () => {
    const answer = await fetch(address, { signal: AbortSignal.timeout(10_000) });
    if (!answer.ok) throw new Error(answer.statusText);
    // The rest of that page has styles and scripts that are not wanted here.
    const sections = (await answer.text()).match(/<section class="(?:prompt|debate)[^]*?<\/section>/g) ?? [];
    const all = make('template', { innerHTML: sections.join('') }).content;
    all.querySelectorAll('a').forEach(link => link.replaceWith(...link.childNodes));
    all.querySelectorAll('.prompt .spoiler').forEach(answer => answer.remove());
    return [...all.children];
  };
  const known = pages.get(address) ?? read().catch(() => (pages.delete(address), []));
  pages.set(address, known);
  return known;
}

/** @param {View} view */
export const prompts = async view => (await discussion(view)).filter(section => section.matches('.prompt'));

/** A design's debate, and the slide that is on the projector. @param {View} view */
export async function debateOf(view) {
  const section = (await discussion(view)).find(each => each.matches('.debate'));
  const { sides, slides } = section ? DebateSlides.of(section) : { sides: [], slides: [] };
  return { sides, slides, slide: slides.find(({ phase }) => phase === view.at.phase)?.section };
}

/** "12 of 30 phones have committed". @param {Count} count */
export const committed = ({ answered, of, what }) =>
  `${answered} of ${of} ${of === 1 ? what.slice(0, -1) : what} ${answered === 1 ? 'has' : 'have'} committed`;

/** "30 phones have joined". @param {Count} count */
export const present = ({ joined, seats }) =>
  seats
    ? `${joined} of ${seats} ${seats === 1 ? 'seat' : 'seats'} taken`
    : joined === 1
      ? '1 phone has joined'
      : `${joined} phones have joined`;

/** Downloads a text file and returns the name it was given. @type {(name: string, text: string) => string} */
export const save = (name, text) => files.save(name, text, 'application/octet-stream');
