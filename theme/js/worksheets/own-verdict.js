// Shows the reader's free-text verdict beside the debrief's model answers, in the `.own-verdict` that `{{own
// NN.FIELD}}` writes.
import { store } from '../common/store.js';

function setUp() {
  const fields = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.own-verdict'));
  if (!fields.length) return;
  const key = `dsr.worksheet.${fields[0].dataset.worksheet}`;

  /** @returns {Record<string, unknown>} */
  function savedVerdict() {
    try {
      return JSON.parse(store.get(key) ?? '').verdict ?? {};
    } catch {
      return {}; // Nothing is saved, or the Predict page will report the damage.
    }
  }

  function show() {
    const verdict = savedVerdict();
    for (const field of fields) {
      const saved = verdict[field.dataset.field ?? ''];
      const text = typeof saved === 'string' ? saved.trim() : '';
      field.textContent = text || 'No answer saved in this browser.';
      field.classList.toggle('blank', !text);
    }
  }

  show();
  addEventListener('storage', event => {
    if (event.key === null || event.key === key) show();
  });
}

setUp();
