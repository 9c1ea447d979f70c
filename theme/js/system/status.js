// The status line below the editor's toolbar.
import { writeClipboard } from '../common/clipboard.js';
import { withCode } from '../common/code-spans.js';
import { make } from '../common/make.js';

export class SystemStatusLine {
  element = make('p', { className: 'own-status', role: 'status' });

  /** @param {...(Node | string)} content */
  show(...content) {
    this.element.replaceChildren(...content);
  }

  clear() {
    this.element.replaceChildren();
  }

  /**
   * @param {string} summary
   * @param {unknown} error
   */
  showError(summary, error) {
    this.show(`${summary}: `, ...withCode(`${/** @type {Error} */ (error).message}.`));
  }

  /**
   * Copies text and confirms it, or offers the text in a field if the browser blocks the clipboard.
   * @param {string | Promise<string>} text
   * @param {string} label
   * @param {Element} button
   * @param {() => Promise<void>} [write] Replaces the plain-text copy.
   */
  async copyToClipboard(text, label, button, write = () => writeClipboard(text)) {
    try {
      await write();
      this.show(`${label} is on the clipboard.`);
      button.classList.add('is-copied');
      setTimeout(() => button.classList.remove('is-copied'), 2000);
    } catch {
      const field = make('textarea', { readOnly: true, rows: 3, value: await text, ariaLabel: label });
      this.show('The browser blocked access to the clipboard. Copy the text from here:', field);
      field.focus();
      field.select();
    }
  }
}
