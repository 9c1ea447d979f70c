// Gives a dashboard one cursor across all of its panels, which follows the pointer or a slider.
//
// `Dashboard::html` in `drill-kit` renders every dashboard. Each line's `data-values` are its values at the times
// `data-start` + index × `data-step`, in seconds.
import { button, make } from '../common/make.js';

/** Returns a function that shows one point of a chart, or its summary. @param {Element} chart */
function readout(chart) {
  const panel = /** @type {HTMLElement} */ (chart.parentElement);
  const label = /** @type {HTMLElement} */ (panel.querySelector('.panel-value'));
  const [summary, unit] = [label.textContent, panel.dataset.unit ?? ''];
  const lines = valuesOf(chart);
  const cursor = document.createElementNS('http://www.w3.org/2000/svg', 'line');
  cursor.setAttribute('class', 'panel-cursor');
  cursor.setAttribute('y2', '100%');
  /** @param {string} value */
  const withUnit = value => {
    if (value === '–') return 'no data';
    return { $: `$${value}`, '%': `${value}%` }[unit] ?? `${value}\u202f${unit}`;
  };

  return (/** @type {number | undefined} */ index) => {
    if (index === undefined) {
      label.textContent = summary;
      label.style.minHeight = '';
      cursor.remove();
      return;
    }
    // A summary can take more lines than a value, and the chart must not move under the pointer.
    label.style.minHeight ||= `${label.getBoundingClientRect().height}px`;
    label.textContent = lines.map(values => withUnit(values[index] ?? '–')).join(' · ');
    for (const end of ['x1', 'x2']) cursor.setAttribute(end, `${(100 * index) / (lines[0].length - 1)}%`);
    chart.append(cursor);
  };
}

/** @param {Element} chart */
function valuesOf(chart) {
  return [...chart.querySelectorAll('g')].map(line => line.dataset.values?.split(' ') ?? []);
}

/** @param {HTMLElement} dashboard */
export function addCursor(dashboard) {
  const charts = /** @type {SVGElement[]} */ ([...dashboard.querySelectorAll('.panel-chart')]);
  if (charts.length < 2) return;
  const readouts = charts.map(readout);
  const max = valuesOf(charts[0])[0].length - 1;
  const time = make('span');
  const slider = make('input', { type: 'range', max, 'aria-label': 'Time at which to read every panel' });
  const clear = button('Clear', () => pin(undefined), 'link');
  /** The slider's point, which the cursor returns to. @type {number | undefined} */
  let pinned;

  /** @param {number | undefined} index */
  function show(index) {
    const seconds = Number(dashboard.dataset.start) + (index ?? 0) * Number(dashboard.dataset.step);
    const text = `${seconds.toLocaleString('en-GB', { maximumFractionDigits: 1 }).replace('-', '−')} s`;
    time.textContent = index === undefined ? 'Read values at…' : `Values at ${text}`;
    slider.value = String(index ?? 0);
    slider.ariaValueText = text;
    for (const each of readouts) each(index);
  }

  /** @param {number | undefined} index */
  function pin(index) {
    pinned = index;
    if (document.activeElement === clear) slider.focus();
    clear.style.visibility = index === undefined ? 'hidden' : '';
    show(index);
  }

  slider.addEventListener('input', () => pin(slider.valueAsNumber));
  for (const chart of charts) {
    chart.addEventListener('pointermove', event => {
      const { left, width } = chart.getBoundingClientRect();
      const share = (event.clientX - left) / width;
      show(Math.round(max * Math.min(1, Math.max(0, share))));
    });
    chart.addEventListener('pointerleave', () => show(pinned));
  }
  dashboard.addEventListener('dsr:clear-cursor', () => pin(undefined));
  dashboard.prepend(make('div', { className: 'dashboard-time' }, time, slider, clear));
  pin(undefined);
}

/** @param {string} html A dashboard that the simulator has rendered and escaped. */
export function fromHtml(html) {
  const dashboard = /** @type {HTMLElement} */ (make('div', { innerHTML: html }).firstElementChild);
  addCursor(dashboard);
  return dashboard;
}

addEventListener('beforeprint', () => {
  for (const each of document.querySelectorAll('.dashboard')) each.dispatchEvent(new Event('dsr:clear-cursor'));
});
