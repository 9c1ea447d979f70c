// The projector view: a full-screen dialog for a keyboard or clicker. It shows lab runs.
import { make } from '../common/make.js';

/**
 * Creates the dialog. `show()` opens it; Escape or leaving full screen closes it.
 * @param {HTMLElement} stage
 * @param {Record<string, string>} label An `aria-label` or `aria-labelledby` attribute.
 * @param {Record<string, () => void>} keys Handlers by key, with letters in lower case.
 * @param {() => void} onClose
 */
export function projectorDialog(stage, label, keys, onClose) {
  /** @type {HTMLElement | null} */
  let opener = null;
  const restoreFocus = () => opener?.focus();
  const dialog = make('dialog', { className: 'lab-projector', ...label }, stage);
  document.body.append(dialog);
  dialog.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement && dialog.open) dialog.close();
  });
  dialog.addEventListener('close', () => {
    onClose();
    // Nothing outside a full-screen element can take the focus.
    if (document.fullscreenElement) document.exitFullscreen().then(restoreFocus, restoreFocus);
    else restoreFocus();
  });
  dialog.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => {
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    const key = e.key.length === 1 ? e.key.toLowerCase() : e.key;
    const handler = key === 'Escape' ? () => dialog.close() : keys[key];
    if (handler && !(e.repeat && key.length === 1)) {
      e.preventDefault();
      handler();
    } else if (key === 'Tab') {
      // Trap the focus.
      const tabStops = [...dialog.querySelectorAll('button, input, a[href], [tabindex="0"]')].filter(
        el => el.getClientRects().length,
      );
      const edge = e.shiftKey ? tabStops[0] : tabStops.at(-1);
      if (document.activeElement === edge || !dialog.contains(document.activeElement)) {
        e.preventDefault();
        /** @type {HTMLElement} */ (e.shiftKey ? tabStops.at(-1) : tabStops[0]).focus();
      }
    }
  });
  return Object.assign(dialog, {
    /** @param {HTMLElement} target */
    show(target) {
      if (dialog.open) return;
      opener = /** @type {HTMLElement | null} */ (document.activeElement);
      dialog.showModal();
      // Full screen needs a user gesture and may be denied. The dialog still fills the window.
      if (navigator.userActivation?.isActive !== false)
        stage
          .requestFullscreen?.()
          .then(() => (dialog.open ? undefined : document.exitFullscreen().then(restoreFocus)))
          .catch(() => {});
      target.focus();
    },
  });
}

/** Lists the shortcuts: `→ or Page Down next · …`. @param {string[][]} keys */
export const keyLine = keys =>
  make(
    'p',
    { className: 'lab-projector-keys' },
    'Keys: ',
    ...keys.flatMap(([key, action], i) => [
      i ? ' · ' : '',
      ...key.split(' or ').flatMap((k, j) => [j ? ' or ' : '', make('kbd', {}, k)]),
      ` ${action}`,
    ]),
  );
