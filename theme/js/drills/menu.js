// The form in which the reader chooses changes and types their numbers.
import { make } from '../common/make.js';
import { answerLine, printedAnswer } from '../common/paper.js';
import { setText } from '../common/set-text.js';
import * as Dom from '../workspace/dom.js';
import * as DrillFile from './answer.js';

export class DrillMenuForm {
  static #MAX_NUMBER_LENGTH = 30;
  /** @type {HTMLFormElement} */
  element = make('form', { className: 'drill-form', hidden: true });
  printed = printedAnswer();
  /** @type {DrillMenuRow[]} */
  #rows = [];

  constructor() {
    this.element.addEventListener('input', () => this.#update());
  }

  /** The chosen changes, as the answer file has them. */
  get changes() {
    return this.#chosen()
      .map(({ offer, field }) => (field ? `${offer.id} = ${field.value.trim()}` : offer.id))
      .sort();
  }

  /** Lists the changes, or hides the form. @param {DrillMenu | null} menu @param {string[]} changes */
  show(menu, changes) {
    this.element.hidden = !menu;
    this.element.replaceChildren();
    this.printed.replaceChildren();
    if (!menu) return;
    const numbers = new Map(changes.map(change => DrillFile.splitChange(change, menu.aliases)));
    this.#rows = menu.changes.map(offer => DrillMenuForm.#row(offer, numbers.get(offer.id)));
    /** @param {string} legend @param {boolean} temporary */
    const group = (legend, temporary) => {
      const rows = this.#rows.filter(({ offer }) => offer.temporary === temporary).map(row => row.element);
      return rows.length ? make('fieldset', {}, make('legend', {}, legend), ...rows) : '';
    };
    this.element.append(
      make('p', {}, ...Dom.withCode(menu.goal)),
      group('Temporary changes, undone after a day', true),
      group('Lasting changes', false),
      make('p', { className: 'answer-actions' }, make('button', { className: 'btn' }, 'Replay')),
    );
    this.#update();
  }

  #chosen() {
    return this.#rows.filter(({ box }) => box.checked);
  }

  #update() {
    this.#showProblems();
    this.printed.replaceChildren(answerLine('Your repair', this.changes.join(', ')));
  }

  #showProblems() {
    for (const { offer, box, field, conflict } of this.#rows) {
      const other = box.checked && this.#chosen().find(row => offer.conflicts.includes(row.offer.id));
      const message = other ? `This alters the same setting as “${other.offer.id}”. Keep one of them.` : '';
      setText(conflict, message);
      if (field) field.required = box.checked;
    }
  }

  /** @param {DrillOffer} offer @param {string | undefined} typed Undefined unless it is chosen. @returns {DrillMenuRow} */
  static #row(offer, typed) {
    const { id, label, cost, drawback, range } = offer;
    const box = make('input', { type: 'checkbox', name: 'changes', value: id, checked: typed !== undefined });
    const conflict = make('span', { className: 'answer-error', 'aria-live': 'polite' });
    const description = make(
      'span',
      { className: 'drill-change' },
      make('span', {}, make('b', {}, `${id}: `), ...Dom.withCode(label)),
      make('small', {}, make('span', { className: 'drill-price' }, `${cost}. `), ...Dom.withCode(drawback)),
      conflict,
    );
    const element = make('div', { className: 'answer-option drill-offer' }, make('label', {}, box, description));
    if (!range) return { offer, element, box, conflict };
    const field = make('input', {
      type: 'text',
      name: `number-${id}`,
      value: typed ?? '',
      inputMode: 'decimal',
      autocomplete: 'off',
      maxLength: DrillMenuForm.#MAX_NUMBER_LENGTH,
      'aria-label': `N for ${id}, ${range}`,
      oninput: () => (box.checked = Boolean(field.value.trim())),
    });
    element.append(make('label', { className: 'drill-number' }, 'N =', field, make('small', {}, range)));
    return { offer, element, box, field, conflict };
  }
}
