// Hides the labels inside pictures from screen readers, which get each picture's description instead. ARIA says that an
// image's children are presentational, but Firefox still offers every label as a line to read. The build, the labs and
// page scripts all draw such pictures, so this watches the page.
const LABELS = '[role=img] :is(text, span):not([aria-hidden])';

/** @param {Element} root */
function hideLabels(root) {
  for (const label of root.querySelectorAll(LABELS)) label.setAttribute('aria-hidden', 'true');
}

hideLabels(document.body);
new MutationObserver(records => {
  for (const parent of new Set(records.map(({ target }) => target))) hideLabels(/** @type {Element} */ (parent));
}).observe(document.body, { childList: true, subtree: true });
