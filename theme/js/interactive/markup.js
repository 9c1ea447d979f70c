// Writes the toys' HTML and SVG as text. None of it comes from the reader.

/** @typedef {Record<string, string | number | boolean>} Attributes */
/** @typedef {[x: number, y: number]} Point */

/** @param {number} value */
export const round = value => Math.round(value * 10) / 10;

/** @param {string} name @param {Attributes} attributes @param {...string} children */
export function tag(name, attributes, ...children) {
  const written = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? round(value) : String(value).replaceAll('"', '&quot;')}"`,
  );
  return `<${name}${written.join('')}>${children.join('\n')}</${name}>`;
}

/** A button that merges `change` into the toy's state. @param {string} label @param {object} change @param {Attributes} attributes */
export const action = (label, change, attributes) =>
  tag('button', { type: 'button', value: JSON.stringify(change), ...attributes }, label);

/** @param {string} label @param {...string} children */
export const segments = (label, ...children) =>
  tag('div', { class: 'figure-segments', role: 'group', 'aria-label': label }, ...children);

/** @param {string} tone @param {string} words */
export const toned = (tone, words) => tag('b', { class: `tone-${tone}` }, words);

/** @param {string} tone @param {...string} shapes */
export const group = (tone, ...shapes) => tag('g', { class: `tone-${tone}` }, ...shapes);

/** Text centred on a point. @param {string} style @param {Point} centre @param {string} words */
export const text = (style, [x, y], words) =>
  tag('text', { class: style, x, y: y + 4.2, 'text-anchor': 'middle' }, words);

/** @param {string} style @param {Point} centre @param {number} r */
export const circle = (style, [cx, cy], r) => tag('circle', { class: style, cx, cy, r });

/** @param {string} style @param {Point} centre @param {Point} size @param {number} rx */
export const box = (style, [x, y], [width, height], rx) =>
  tag('rect', { class: style, x: x - width / 2, y: y - height / 2, width, height, rx });

/** @param {Point} from @param {Point} to */
export function arrow([x1, y1], [x2, y2], style = 'f-flow') {
  const degrees = round((Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI);
  const transform = `translate(${round(x2)} ${round(y2)}) rotate(${degrees})`;
  return (
    tag('line', { class: style, x1, y1, x2, y2 }) + tag('path', { class: 'f-head', d: 'M2 0L-6 3.6V-3.6Z', transform })
  );
}
