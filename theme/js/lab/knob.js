// A lab's parameter controls. Each upgrades a plain form field, `.knob`, to a slider with a text input, a checkbox, a
// radio group or a policy drop-down.
//
// The field's data attributes define the parameter, and their numbers have no digit grouping. `data-words` has
// `value=word` pairs separated by `|`, and `data-names` has the options' labels where they differ from those words.
// `data-shelf` is `rule` for a parameter in its policy's header, and `front` for one below the result. The others are
// collapsed.
import { make } from '../common/make.js';
import {
  bare as formatForInput,
  quantity,
  read as parseNumber,
  forDisplay as formatForProse,
} from '../common/typed.js';

export const formatNumber = (/** @type {number} */ n) => n.toLocaleString('en-GB', { maximumFractionDigits: 6 });
const formatWithUnit = (/** @type {number} */ n, /** @type {string} */ unit) => quantity(formatNumber(n), unit);
/**
 * Describes a range for validation messages: "from 0.5 to 1200 ms".
 * @param {number} min
 * @param {number} max
 * @param {string} unit
 */
export const describeRange = (min, max, unit) =>
  `from ${formatForProse(min)} to ${quantity(formatForProse(max), unit)}`;

/** The marks under a slider. @param {[number, string][]} marks Each one's position from 0 to 1, and its label. */
export function tickRow(marks) {
  const ticks = marks.map(([position, label]) => {
    const tick = make('span', { className: position === 0 ? 'first' : position === 1 ? 'last' : '' }, label);
    tick.style.setProperty('--at', String(position));
    return tick;
  });
  return make('div', { className: 'ticks', ariaHidden: 'true' }, ...ticks);
}

export class Knob {
  error = make('p', { className: 'knob-wrong', hidden: true });

  /**
   * @param {HTMLElement} el
   * @param {() => void} onChange
   */
  constructor(el, onChange) {
    const data = /** @type {Record<string, string>} */ (el.dataset);
    this.el = el;
    this.onChange = onChange;
    this.name = data.knob;
    this.unit = data.unit;
    this.min = Number(data.min);
    this.max = Number(data.max);
    this.step = Number(data.step);
    this.default = Number(data.default);
    this.value = this.default;
    this.keywords = data.words
      .split('|')
      .filter(Boolean)
      .map(
        entry =>
          /** @type {[number, string]} */ ([
            Number(entry.slice(0, entry.indexOf('='))),
            entry.slice(entry.indexOf('=') + 1),
          ]),
      );
    this.decimals = (data.step.split('.')[1] ?? '').length;
    /** Updates the control to match the value. Each kind of control supplies its own. */
    this.render = () => {};
    this.input = /** @type {HTMLInputElement} */ (el.querySelector('input'));
    const [label, help] = [el.querySelector('label'), el.querySelector('.knob-help')].map(
      part => /** @type {HTMLElement} */ (part),
    );
    this.label = (label.textContent ?? '').trim();
    // The control shows its own range, so the help text needn't repeat it.
    help.textContent = (help.textContent ?? '').replace(/\s*(Range|Options): [^;]*; default: [^;]*\.$/, '');
    this.help = help;
    const valueCount = Math.round((this.max - this.min) / this.step) + 1;
    /** The option labels, or null unless every value has a name. */
    this.optionNames =
      data.names?.split('|') ??
      (this.keywords.length === valueCount ? this.keywords.map(([, keyword]) => keyword.replaceAll('-', ' ')) : null);
    const { optionNames } = this;
    if (this.min === 0 && this.max === 1 && this.step === 1) this.#buildCheckbox(label);
    else if (data.shelf === 'rule' && optionNames) this.#buildSelect(label, optionNames);
    else if (optionNames) this.#buildRadioGroup(label, optionNames);
    else this.#buildSlider();
    this.set(this.default);
  }

  /** @param {HTMLElement} label */
  #buildCheckbox(label) {
    const checkbox = make('input', {
      type: 'checkbox',
      id: this.input.id,
      onchange: () => this.turn(checkbox.checked ? 1 : 0),
    });
    checkbox.setAttribute('aria-describedby', this.help.id);
    this.input.closest('.field')?.remove();
    label.prepend(checkbox);
    this.el.classList.add('switch');
    this.render = () => {
      checkbox.checked = this.value === 1;
    };
  }

  /**
   * A select can't wrap a long policy name, so a span shows the name and an invisible select covers it.
   * @param {HTMLElement} label
   * @param {string[]} optionNames
   */
  #buildSelect(label, optionNames) {
    const select = make(
      'select',
      { id: this.input.id, onchange: () => this.turn(Number(select.value)) },
      ...optionNames.map((name, i) => make('option', { value: this.min + i * this.step }, name)),
    );
    const name = make('span', { className: 'rule-name', ariaHidden: 'true' });
    label.className = 'sr';
    this.input.closest('.field')?.replaceWith(name, select);
    this.help.hidden = true;
    this.render = () => {
      select.value = String(this.value);
      name.textContent = optionNames[Math.round((this.value - this.min) / this.step)];
    };
  }

  /**
   * @param {HTMLElement} label
   * @param {string[]} optionNames
   */
  #buildRadioGroup(label, optionNames) {
    const radios = optionNames.map((name, i) => {
      const value = this.min + i * this.step;
      const radio = make('input', { type: 'radio', name: this.input.id, value, onchange: () => this.turn(value) });
      return [radio, make('label', { className: 'choice' }, radio, make('span', {}, name))];
    });
    const group = make('div', { className: 'choices', role: 'radiogroup' }, ...radios.map(([, el]) => el));
    group.setAttribute('aria-label', this.label);
    group.setAttribute('aria-describedby', this.help.id);
    label.replaceWith(make('span', { className: 'knob-name' }, this.label));
    this.input.closest('.field')?.replaceWith(group);
    this.el.classList.add('named');
    this.render = () =>
      radios.forEach(([radio], i) => {
        /** @type {HTMLInputElement} */ (radio).checked = i === Math.round((this.value - this.min) / this.step);
      });
  }

  #buildSlider() {
    const { input, help } = this;
    const unit = this.el.querySelector('.unit');
    const longest = Math.max(
      ...this.keywords.map(([, keyword]) => keyword.length),
      formatForInput(this.max).length,
      formatForInput(this.min + this.step).length,
    );
    input.style.width = `calc(${Math.max(longest, 4)}ch + 1.6rem)`;
    Object.assign(input, {
      disabled: false,
      autocomplete: 'off',
      onchange: () => this.#commitInput(),
      onkeydown: (/** @type {KeyboardEvent} */ event) => this.#onKeyDown(event),
    });
    const slider = make('input', {
      type: 'range',
      min: this.min,
      max: this.max,
      step: this.step,
      oninput: () => this.turn(Number(slider.value)),
    });
    slider.setAttribute('aria-label', this.label);
    slider.setAttribute('aria-describedby', help.id);
    this.error.id = input.id + '-wrong';
    input.setAttribute('aria-describedby', `${this.error.id} ${help.id}`);
    input.closest('.field')?.after(slider, this.#buildTicks(), this.error);
    this.render = () => {
      slider.value = String(this.value);
      slider.setAttribute('aria-valuetext', this.text());
      input.value = this.keyword() ?? formatForInput(this.value);
      input.removeAttribute('aria-invalid');
      this.error.hidden = true;
      // Words such as "off" carry no unit.
      unit?.toggleAttribute('hidden', this.keyword() !== undefined);
    };
  }

  keyword() {
    return this.keywords.find(([value]) => value === this.value)?.[1];
  }

  text() {
    return (
      this.optionNames?.[Math.round((this.value - this.min) / this.step)] ??
      this.keyword() ??
      formatWithUnit(this.value, this.unit)
    );
  }

  /**
   * Parses a URL parameter. URLs always use a decimal point, so 1.125 isn't ambiguous here.
   * @param {string} text
   */
  of(text) {
    return (
      this.keywords.find(([, keyword]) => keyword === text)?.[0] ??
      (/^-?\d+(\.\d+)?$/.test(text) ? Number(text) : parseNumber(text, this.unit).value)
    );
  }

  /**
   * Clamps a value to the range and rounds it to the nearest step.
   * @param {number} value
   */
  snap(value) {
    const steps = Math.round((Math.min(this.max, Math.max(this.min, value)) - this.min) / this.step);
    return Math.min(this.max, Number((this.min + steps * this.step).toFixed(this.decimals)));
  }

  /**
   * Sets the value without calling `onChange`.
   * @param {number} value
   */
  set(value) {
    this.value = this.snap(value);
    this.el.dataset.value = String(this.value);
    this.render();
  }

  /**
   * Sets the value as user input does, calling `onChange` if it changed.
   * @param {number} value
   */
  turn(value) {
    const before = this.value;
    this.set(value);
    if (this.value !== before) this.onChange();
  }

  #commitInput() {
    const text = this.input.value.trim();
    const match = this.keywords.find(([, keyword]) => keyword.toLowerCase() === text.toLowerCase());
    const { value = NaN, why: parseError } = match
      ? { value: match[0], why: undefined }
      : parseNumber(text, this.unit, this.max);
    const nearest = this.snap(value);
    if (value >= this.min && value <= this.max && Math.abs(nearest - value) <= this.step * 1e-6) {
      this.turn(value);
      return;
    }
    this.input.setAttribute('aria-invalid', 'true');
    this.error.hidden = false;
    if (value >= this.min && value <= this.max) {
      this.error.textContent = `This parameter changes in steps of ${formatWithUnit(this.step, this.unit)}. The nearest valid value is ${formatWithUnit(nearest, this.unit)}.`;
      return;
    }
    const keywords = this.keywords.map(([, keyword]) => `“${keyword}”`).join(' or ');
    this.error.textContent = `${parseError ? parseError + ' ' : ''}The value must be ${keywords ? keywords + ' or ' : ''}a number ${describeRange(this.min, this.max, this.unit)}.`;
  }

  /**
   * Gives the text input the keys of a spin button.
   * @param {KeyboardEvent} event
   */
  #onKeyDown(event) {
    const steps = /** @type {Record<string, number>} */ ({ ArrowUp: 1, ArrowDown: -1, PageUp: 10, PageDown: -10 })[
      event.key
    ];
    if (!steps) return;
    event.preventDefault();
    this.turn(this.value + steps * this.step);
  }

  /** Labels the minimum, maximum, default and a round midpoint, skipping any that would overlap. */
  #buildTicks() {
    const position = (/** @type {number} */ value) => (value - this.min) / (this.max - this.min);
    /** @type {number[]} */
    const values = [];
    const midpoint = Number(((this.min + this.max) / 2).toPrecision(1));
    for (const value of [this.min, this.max, this.default, this.snap(midpoint)]) {
      if (values.every(other => Math.abs(position(other) - position(value)) > 0.24)) values.push(value);
    }
    const keywords = new Map(this.keywords);
    return tickRow(values.map(value => [position(value), keywords.get(value) ?? formatNumber(value)]));
  }
}
