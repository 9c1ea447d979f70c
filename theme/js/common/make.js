// DOM and label helpers.
(() => {
  /**
   * @param {string} tag
   * @param {Record<string, any>} [props]
   * @param {...(Node | string)} children
   * @returns {any}
   */
  const make = (tag, props = {}, ...children) => {
    const el = /** @type {any} */ (document.createElement(tag));
    for (const [key, value] of Object.entries(props)) {
      if (key in el) el[key] = value;
      else el.setAttribute(key, value);
    }
    el.append(...children);
    return el;
  };

  /**
   * @param {string} label
   * @param {(event: MouseEvent) => unknown} onclick
   */
  const button = (label, onclick, className = 'btn quiet') =>
    make('button', { type: 'button', className, onclick }, label);

  /**
   * A number with its noun, as in "1,200 requests".
   * @param {number} n
   * @param {string} one
   */
  const count = (n, one, many = `${one}s`) => `${n.toLocaleString('en-GB')} ${n === 1 ? one : many}`;

  window.dsr = Object.assign(window.dsr ?? {}, { make, button, count });
})();
