// DOM and storage helpers for the phone's page and the slides' driver.
import * as files from '../../../../theme/js/common/files.js';

/** @template {Element} [T=HTMLElement] @param {string} selector @returns {T} */
export const one = selector => /** @type {T} */ (document.querySelector(selector));

/**
 * Makes an element. Text among its children stays text.
 * @template {keyof HTMLElementTagNameMap} K @param {K} name @param {Partial<HTMLElementTagNameMap[K]>} properties @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function make(name, properties = {}, ...children) {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
}

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap();

/** Redraws an element only if what it shows has changed, so that focus stays and a screen reader repeats nothing.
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

/** The names under which each role's access key is stored. */
export const ACCESS_KEY_NAMES = { instructor: 'lead', projector: 'wall' };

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
  history.replaceState(history.state, '', location.pathname + location.search);
  // Scanning a code into the same tab starts a new history entry without loading the page.
  addEventListener('hashchange', () => {
    saveInHistory();
    location.reload();
  });
  return key;
}

/** Parses HTML from the book. Its links are dropped, because they are relative to another page. @param {string} html */
export function bookText(html) {
  // Tables align their columns with inline styles, which this page's policy forbids.
  const { content } = make('template', { innerHTML: html.replace(/ style="[^"]*"/g, '') });
  for (const link of content.querySelectorAll('a')) link.replaceWith(...link.childNodes);
  return content;
}

/** Downloads a text file and returns the name it was given. @type {(name: string, text: string) => string} */
export const save = (name, text) => files.save(name, text, 'application/octet-stream');
