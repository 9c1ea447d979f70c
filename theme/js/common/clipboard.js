// Copies text that is too long to show in a message.
import { make } from './make.js';

/**
 * Confirms the copy in a live region, or offers the text there if the browser blocks the clipboard.
 * @param {string} value
 * @param {Element} status
 * @param {string} confirmation
 */
export async function copyText(value, status, confirmation) {
  // A screen reader announces only a change, so a second copy needs an empty region too.
  status.replaceChildren();
  try {
    await navigator.clipboard.writeText(value);
    status.textContent = confirmation;
  } catch {
    const field = make('textarea', { value, rows: 8, readOnly: true });
    status.replaceChildren(make('label', {}, 'The browser blocked the clipboard, so copy this text yourself:', field));
    field.select();
  }
}
