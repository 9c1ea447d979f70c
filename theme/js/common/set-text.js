// Updates text that is set far more often than it changes.

/** @type {WeakMap<Element, string>} */
const written = new WeakMap();

/**
 * Leaves unchanged text alone, or a screen reader would announce it again. It compares with the words last written,
 * because a browser may have translated those in the page.
 * @param {Element} element @param {string} words
 */
export function setText(element, words) {
  if (written.get(element) === words) return;
  written.set(element, words);
  element.textContent = words;
}
