// A row of buttons that shows one panel at a time.
import { button, make } from '../common/make.js';

export class SystemTabs {
  selected = '';
  bar = make('div', { className: 'lab-scenarios' });
  #tabs;
  #onSelect;

  /**
   * @param {Record<string, HTMLElement>} panels By label.
   * @param {() => void} onSelect
   */
  constructor(panels, onSelect) {
    this.#onSelect = onSelect;
    this.#tabs = Object.entries(panels).map(([label, panel]) => ({
      label,
      panel,
      button: button(label, () => this.select(label), 'lab-scenario'),
    }));
    this.bar.append(...this.#tabs.map(tab => tab.button));
    this.element = make('div', { className: 'own-main' }, this.bar, ...Object.values(panels));
  }

  /** @param {string} label */
  select(label) {
    this.selected = label;
    for (const tab of this.#tabs) {
      tab.panel.hidden = tab.label !== label;
      tab.button.ariaPressed = String(tab.label === label);
    }
    this.#onSelect();
  }
}
