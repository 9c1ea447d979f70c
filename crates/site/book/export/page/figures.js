// Turns the book's SVG figures, which the site's CSS styles, into self-contained SVG.
import { all } from './dom.js';

/** @typedef {{description: string, wide: string, narrow: string}} Figure */

/** Properties that children inherit, so they are written only where they change. */
const INHERITED = [
  'fill',
  'fill-opacity',
  'fill-rule',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font-family',
  'font-size',
  'font-style',
  'font-weight',
  'text-anchor',
  'visibility',
];

const canvas = /** @type {OffscreenCanvasRenderingContext2D} */ (
  new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
);

/** Converts a computed value to SVG 1.1, which has no colour spaces such as oklab. @param {string} value */
function portable(value) {
  if (value.startsWith('url(')) return value.replaceAll('"', '');
  if (value === 'rgba(0, 0, 0, 0)') return 'none';
  if (!/^(ok|color\(|rgba)/.test(value)) return value.replace(/(?<=\d)px/g, '');
  // Translucent colours are blended with the paper.
  for (const colour of ['white', value]) {
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
  }
  return `rgb(${canvas.getImageData(0, 0, 1, 1).data.slice(0, 3).join(', ')})`;
}

/** @param {Element} source @param {Record<string, string>} inherited @returns {Element[]} */
function styledCopy(source, inherited) {
  const style = getComputedStyle(source);
  const copy = /** @type {Element} */ (source.cloneNode());
  for (const name of copy.getAttributeNames()) {
    if (/^(class|style|role|tabindex|aria-.*|data-.*)$/.test(name) || INHERITED.includes(name))
      copy.removeAttribute(name);
  }
  const values = Object.fromEntries(INHERITED.map(name => [name, portable(style.getPropertyValue(name))]));
  for (const name of INHERITED) if (values[name] !== inherited[name]) copy.setAttribute(name, values[name]);
  if (style.opacity !== '1') copy.setAttribute('opacity', style.opacity);
  for (const child of source.childNodes) {
    if (!(child instanceof Element)) copy.append(child.cloneNode());
    else if (
      !child.matches('title, desc') &&
      !(
        child instanceof SVGGraphicsElement &&
        !child.matches('defs, symbol') &&
        getComputedStyle(child).display === 'none'
      )
    ) {
      copy.append(...styledCopy(child, values));
    }
  }
  if (!source.matches('text') || values.stroke === 'none') return [copy];
  // Not every e-reader supports `paint-order`, so a label's halo is a second copy underneath it.
  const halo = /** @type {Element} */ (copy.cloneNode(true));
  for (const part of [copy, ...copy.children]) part.setAttribute('stroke', 'none');
  halo.removeAttribute('id');
  return [halo, copy];
}

/** @param {Element} svg An element in the document. @param {string} prefix Makes its ids unique in the book. */
function standalone(svg, prefix) {
  const [copy] = styledCopy(svg, {});
  const { width, height } = /** @type {SVGSVGElement} */ (svg).viewBox.baseVal;
  if (!copy.hasAttribute('width')) copy.setAttribute('width', String(width));
  if (!copy.hasAttribute('height')) copy.setAttribute('height', String(height));
  // Keeps the figure legible in an e-reader's dark theme.
  copy.insertAdjacentHTML('afterbegin', '<rect width="100%" height="100%" fill="#fff" stroke="none"/>');
  return new XMLSerializer().serializeToString(copy).replace(/( id="|url\(#|href="#)(?=[^<>]*>)/g, `$1${prefix}-`);
}

/** @param {Element} svg */
const describe = svg =>
  svg.getAttribute('aria-label') ??
  all(svg, ':scope > :is(title, desc)')
    .map(part => part.textContent.trim().replace(/\.?$/, '.'))
    .join(' ');

/**
 * Replaces each figure with a `<!--figure N-->` placeholder. Most are drawn twice: wide for the PDF, and narrow for
 * the EPUB.
 * @param {HTMLElement} main @param {string} prefix @returns {Figure[]}
 */
export function extractFigures(main, prefix) {
  const drawings = all(main, 'svg').filter(svg => !svg.parentElement?.closest('svg, .wide + .narrow'));
  const figures = drawings.map((svg, index) => {
    const narrow = svg.closest('.wide')?.parentElement?.querySelector('.narrow svg') ?? svg;
    return {
      description: describe(svg),
      wide: standalone(svg, `${prefix}-${index}`),
      narrow: standalone(narrow, 'figure'),
    };
  });
  drawings.forEach((svg, index) => svg.replaceWith(new Comment(`figure ${index}`)));
  for (const narrow of all(main, '.wide + .narrow')) narrow.remove();
  return figures;
}
