// DOM helpers for the modules in this folder, which run in a page of the book.

/** @param {string} tag @param {string} className @param {...(Node | string)} children */
export function element(tag, className, ...children) {
  const result = document.createElement(tag);
  if (className) result.className = className;
  result.append(...children);
  return result;
}

/** @param {string} href @param {string} text */
export const link = (href, text) => Object.assign(element('a', '', text), { href });

/** @param {ParentNode} root @param {string} selector */
export const all = (root, selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);

/** @param {ParentNode} root @param {string} selector */
export function one(root, selector) {
  const found = root.querySelector(selector);
  if (!found)
    throw new Error(`expected an element that matches “${selector}”; update crates/site/book/export to the new markup`);
  return /** @type {HTMLElement} */ (found);
}

/** @param {Element} target */
export const unwrap = target => target.replaceWith(...target.childNodes);

/** Replaces an element with one of another type, keeping its id and contents. @param {Element} target @param {string} tag */
export function retag(target, tag, className = target.className) {
  const result = element(tag, className, ...target.childNodes);
  if (target.id) result.id = target.id;
  target.replaceWith(result);
  return result;
}

/** Only a broken page takes this long, even on a busy machine. */
const TIMEOUT_MS = 180_000;

/** @param {string} what @param {() => unknown} isDone */
export async function waitFor(what, isDone) {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!isDone()) {
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${what}`);
    await new Promise(resume => {
      setTimeout(resume, 25);
    });
  }
}
