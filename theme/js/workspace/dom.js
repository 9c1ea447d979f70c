// Elements that the parts of an exercise workspace share. Everything is inserted as text, except the figures' SVG.
import * as Records from '../answers/records.js';
import { withCode, withoutBackticks } from '../common/code-spans.js';
import { button, make } from '../common/make.js';

export { withCode } from '../common/code-spans.js';
export { capitalise } from '../common/make.js';

/** @param {...(Node | string)} children */
export const note = (...children) => make('p', { className: 'workspace-note' }, ...children);
/** @param {string} summary @param {...(Node | string)} children */
export const disclosure = (summary, ...children) =>
  make('details', {}, make('summary', {}, ...withCode(summary)), ...children);
/** @param {string[]} items */
export const list = (items, /** @type {'ul' | 'ol'} */ tag = 'ul') =>
  make(tag, {}, ...items.map(item => make('li', {}, ...withCode(item))));

/** A box that can be scrolled by keyboard. @param {string} label @param {Node} content */
export const scrollable = (label, content) =>
  make('div', { className: 'scroll', tabIndex: 0, role: 'group', 'aria-label': label }, content);

/** @param {string} label @param {(Node | string)[]} content */
export const listing = (label, content) =>
  make(
    'pre',
    { className: 'workspace-listing', tabIndex: 0, role: 'group', 'aria-label': label, translate: false },
    ...content,
  );

/** The parts of a table whose first column names the rows. @param {string[]} head @param {string[][]} rows */
export function tableSections(head, rows) {
  const headers = head.map(text => (text ? make('th', { scope: 'col' }, ...withCode(text)) : make('td')));
  const body = rows.map(([name, ...cells]) =>
    make(
      'tr',
      {},
      make('th', { scope: 'row' }, ...withCode(name || '–')),
      ...cells.map(cell => make('td', {}, ...withCode(cell || '–'))),
    ),
  );
  return [make('thead', {}, make('tr', {}, ...headers)), make('tbody', {}, ...body)];
}

/** @param {WorkspaceTable} data */
export function table({ caption, head, rows }) {
  if (!rows.length) return '';
  return scrollable(
    withoutBackticks(caption),
    make('table', {}, make('caption', {}, ...withCode(caption)), ...tableSections(head, rows)),
  );
}

let figuresDrawn = 0;

/** Two steps can show the same figure, and a reference to an ID in the hidden one would draw nothing. @param {string} svg */
export function withUniqueIds(svg) {
  const prefix = `workspace-figure-${++figuresDrawn}-`;
  return svg
    .replace(/ id="|url\(#|href="#/g, `$&${prefix}`)
    .replace(/(aria-(?:labelled|described)by=")([^"]*)/g, (_, key, ids) => key + ids.replace(/\S+/g, `${prefix}$&`));
}

/** @param {WorkspaceFigure} data */
export function figure(data) {
  return make(
    'figure',
    { className: 'drawing' },
    make('div', { className: 'wide', innerHTML: withUniqueIds(data.wide) }),
    make('div', { className: 'narrow', tabIndex: 0, innerHTML: withUniqueIds(data.narrow) }),
    make('figcaption', {}, ...withCode(data.caption)),
    disclosure(data.events ? 'Sequence of events' : 'Data for this figure', table(data.table)),
  );
}

/**
 * Fills a tab with a warning, and a button that replaces it with the spoiler.
 * @param {HTMLElement} element @param {(Node | string)[]} warning @param {string} label @param {() => void} reveal
 */
export function spoilerGate(element, warning, label, reveal) {
  element.replaceChildren(
    make('p', {}, ...warning),
    make(
      'p',
      {},
      button(label, () => {
        /** @type {HTMLElement | null} */ (element.closest('[role=tabpanel]'))?.focus({ preventScroll: true });
        reveal();
      }),
    ),
  );
}

/** @param {boolean | undefined} passed */
export const toneOf = passed => (passed === undefined ? 'neutral' : passed ? 'good' : 'bad');

/** A tick, a cross or an empty circle. @param {boolean | undefined} passed */
export const mark = passed =>
  make('span', {
    className: 'workspace-mark',
    role: 'img',
    'data-tone': toneOf(passed),
    'aria-label': { good: 'Passed', bad: 'Failed', neutral: 'No verdict' }[toneOf(passed)],
  });

export function progress(initial = 'Running…') {
  const [bar, label] = [make('progress'), make('span', {}, initial)];
  /** @param {string} text @param {Progress} amount */
  function set(text, { done, total }) {
    label.textContent = text;
    if (done && total) Object.assign(bar, { max: total, value: done });
    else bar.removeAttribute('value');
  }
  /** @param {Progress} bytes */
  function downloading(bytes) {
    const megabytes = [bytes.done, bytes.total]
      .filter(Boolean)
      .map(n => (n / 1e6).toFixed(1))
      .join(' of ');
    set(`Downloading the simulator… ${megabytes && `${megabytes} MB`}`, bytes);
  }
  return { element: make('label', { className: 'workspace-progress' }, bar, label), set, downloading };
}

/** Opens a modal dialog. @param {string} title @param {...Node} children @returns {HTMLDialogElement} */
export function dialog(title, ...children) {
  const element = make('dialog', { className: 'answer-dialog', 'aria-label': title });
  element.append(
    button('Close', () => element.close(), 'link dialog-close'),
    make('h2', {}, title),
    ...children,
  );
  element.addEventListener('close', () => element.remove());
  document.body.append(element);
  element.showModal();
  return element;
}

/** Renders now, and again whenever an answer or its record changes. @param {() => void} render */
export function live(render) {
  Records.onChange(render);
  render();
}
