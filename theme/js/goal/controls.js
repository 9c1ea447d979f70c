// A goal's sliders, switches and menus. They look like the full lab's, but offer only the goal's stops.
import { make } from '../common/make.js';
import { quantity } from '../common/typed.js';
import { formatNumber, tickRow } from '../lab/knob.js';

/** About how many characters of tick labels fit under a slider. */
const TICK_CHARACTERS = 32;

/** @typedef {{parts: HTMLElement[], show: (index: number) => void}} Input */
/** @typedef {(control: GoalControl, id: string, choose: (index: number) => void) => Input} Builder */

/** Labels every stop if there is room, and otherwise the ends and the middle. @param {string[]} labels */
function ticks(labels) {
  const last = labels.length - 1;
  const fits = (/** @type {number} */ count) => labels.every(({ length }) => (length + 1) * count <= TICK_CHARACTERS);
  const sparse = fits(3) ? [0, Math.floor(last / 2), last] : [0, last];
  return tickRow(labels.map((label, index) => [index / last, fits(last + 1) || sparse.includes(index) ? label : '']));
}

/** @type {Builder} */
function slider({ label, unit, stops }, id, choose) {
  const input = make('input', { type: 'range', id, min: 0, max: stops.length - 1, 'aria-describedby': `${id}-help` });
  input.oninput = () => choose(input.valueAsNumber);
  const current = make('b', { className: 'goal-setting', ariaHidden: 'true' });
  const labels = stops.map(({ value, name }) => name ?? formatNumber(value));
  return {
    parts: [make('label', { htmlFor: id }, label), current, input, ticks(labels)],
    show(index) {
      input.valueAsNumber = index;
      current.textContent = stops[index].name ?? quantity(labels[index], unit);
      input.setAttribute('aria-valuetext', current.textContent);
    },
  };
}

/** @type {Builder} */
function checkbox({ label, stops }, id, choose) {
  const on = stops.findIndex(({ value }) => value === 1);
  const input = make('input', { type: 'checkbox', id, 'aria-describedby': `${id}-help` });
  input.onchange = () => choose(input.checked ? on : 1 - on);
  return {
    parts: [make('label', {}, input, label)],
    show(index) {
      input.checked = index === on;
    },
  };
}

/** @type {Builder} */
function menu({ label, stops }, id, choose) {
  const radios = stops.map((_, index) => make('input', { type: 'radio', name: id, onchange: () => choose(index) }));
  const choices = stops.map(({ name }, index) =>
    make('label', { className: 'choice' }, radios[index], make('span', {}, name ?? '')),
  );
  const group = { className: 'choices', role: 'radiogroup', 'aria-label': label, 'aria-describedby': `${id}-help` };
  return {
    parts: [make('span', { className: 'knob-name' }, label), make('div', group, ...choices)],
    show(index) {
      radios[index].checked = true;
    },
  };
}

/**
 * @param {GoalControl} control
 * @param {string} id
 * @param {(value: number) => void} onChange
 */
export function createControl(control, id, onChange) {
  const { kind, stops, help } = control;
  const build = { slider, switch: checkbox, menu }[kind];
  const { parts, show } = build(control, id, index => onChange(stops[index].value));
  const description = make('p', { className: 'knob-help', id: `${id}-help` }, help);
  return {
    el: make('div', { className: kind === 'switch' ? 'knob switch' : 'knob' }, ...parts, description),
    show: (/** @type {GoalSettings} */ settings) =>
      show(stops.findIndex(({ value }) => value === settings[control.knob])),
  };
}
