// Keyboard and clicker shortcuts.

/** @type {Record<string, string>} */
const ACTIONS = {
  arrowright: 'next',
  pagedown: 'next',
  ' ': 'next',
  arrowleft: 'back',
  pageup: 'back',
  p: 'pause',
  '+': 'extend',
  '=': 'extend',
};

export function toggleFullScreen() {
  const request = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen?.();
  // If the browser refuses, the slide still fills the window.
  request?.catch(() => {});
}

/** @param {(action: string) => void} act */
export function listenForKeys(act) {
  addEventListener('keydown', event => {
    const key = event.key.toLowerCase();
    const target = /** @type {Element} */ (event.target);
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || document.querySelector('dialog[open]'))
      return;
    // A clicker sends Page Up and Page Down, which must work wherever the focus is.
    if (target.matches('input, select') && !key.startsWith('page')) return;
    if (key === ' ' && target.matches('button, summary')) return;
    if (key === 'f') toggleFullScreen();
    if (!ACTIONS[key]) return;
    event.preventDefault();
    act(ACTIONS[key]);
  });
}
