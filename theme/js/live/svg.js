// Builds SVG as text. Marks that look alike share one path, so that a frame with a thousand marks stays cheap.

/** The height of a strip, in CSS pixels. */
export const STRIP_HEIGHT = 30;

/** @param {number} value */
export const round = value => Math.round(value * 10) / 10;
/** @param {number} value */
export const clamp = (value, low = 0, high = 1) => Math.min(high, Math.max(low, value));
/** @param {string} words */
const escape = words => words.replace(/[&<"]/g, character => `&#${character.charCodeAt(0)};`);

/** An upper estimate of a label's width, so that drawing needs no layout. @param {string} words */
export const widthOf = words => words.length * 6.7;

/** @param {number} x @param {number} y @param {string} words */
export const text = (x, y, words, classes = '') =>
  `<text x="${round(x)}" y="${round(y)}" class="${classes}">${escape(words)}</text>`;

/** @param {string} outline @param {string} classes */
export const path = (outline, classes) => (outline ? `<path d="${outline}" class="${classes}"/>` : '');

/** @param {number} x @param {number} y @param {number} width @param {number} height */
export const box = (x, y, width, height) =>
  width > 0 && height > 0 ? `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${-round(width)}z` : '';

/** @param {number} x @param {number} y @param {number} size */
export const square = (x, y, size) => box(x - size / 2, y - size / 2, size, size);

/** @param {number} x @param {number} y @param {number} size */
export function disc(x, y, size) {
  const r = round(size / 2);
  return `M${round(x - r)} ${round(y)}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
}

/** @param {number} x @param {number} y @param {number} size */
export function cross(x, y, size) {
  const side = round(size);
  return `M${round(x - side / 2)} ${round(y - side / 2)}l${side} ${side}m0 ${-side}l${-side} ${side}`;
}

/** @param {number} x @param {number} y */
export const tick = (x, y) => `M${round(x - 4)} ${round(y)}l3 3.5l5.5-7.5`;

/** @param {number} x @param {number} y @param {string} body */
export const moved = (x, y, body) => `<g transform="translate(${round(x)} ${round(y)})">${body}</g>`;

/** Collects outlines by class. Later classes are drawn on top. */
export class Layers {
  /** @param {string[]} classes */
  constructor(classes) {
    this.outlines = new Map(classes.map(name => [name, '']));
  }

  /** @param {string} name @param {string} outline */
  add(name, outline) {
    this.outlines.set(name, this.outlines.get(name) + outline);
  }

  toString() {
    return [...this.outlines].map(([name, outline]) => path(outline, name)).join('');
  }
}

/** Without a label, the picture is decorative. @param {Sketch} sketch @param {number} width */
export function svg({ body, height }, width, label = '', className = 'live-svg') {
  const role = label ? `role="img" aria-label="${escape(label)}"` : 'aria-hidden="true"';
  const [w, h] = [Math.floor(width), Math.ceil(height)];
  return `<svg class="${className}" viewBox="0 0 ${w} ${h}" width="${w}" height="${h}" ${role}>${body}</svg>`;
}
