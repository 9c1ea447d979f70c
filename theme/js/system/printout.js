// Prints a review on two A4 pages: the results beside the diagram, then the description and its assumptions.
import { make } from '../common/make.js';
import * as SystemAnalyser from './analyser.js';
import * as SystemDescription from './description.js';

export class SystemPrintout {
  static #DIAGRAM_WIDTH = 270;
  element = make('div', { className: 'own-paper' });

  /**
   * @param {string[]} texts One description, or two for a comparison.
   * @param {Element} report
   * @param {string} seed
   */
  async print(texts, report, seed) {
    const width = SystemPrintout.#DIAGRAM_WIDTH;
    const views = await Promise.all(texts.map(text => SystemAnalyser.call('look', { text, width })));
    const diagram = views.length === 1 && views[0].picture;
    this.element.replaceChildren(
      make('h1', {}, texts.map(SystemDescription.nameOf).join(' vs ')),
      ...(diagram ? [make('div', { innerHTML: diagram.svg })] : []),
      make('div', { innerHTML: report.innerHTML }),
      ...views.flatMap(SystemPrintout.#listing),
      make(
        'p',
        {},
        `Seed ${seed}. For the model’s limitations, see “Your own system” in Distributed Systems Reasoning.`,
      ),
    );
    document.documentElement.classList.add('own-printing');
    addEventListener('afterprint', () => this.#clear(), { once: true });
    window.print();
  }

  #clear() {
    document.documentElement.classList.remove('own-printing');
    this.element.replaceChildren();
  }

  /** @param {SystemView} view */
  static #listing(view) {
    const tables = view.text.split(/\n+(?=\s*\[)/).map(table => make('pre', {}, table.trim().replace(/ {2,}#/g, ' #')));
    return [
      make('h2', {}, `System description: ${SystemDescription.nameOf(view.text)}`),
      make('div', { className: 'own-tables' }, ...tables),
      make('p', {}, `Assumptions: ${SystemDescription.assumptions(view).join('; ') || 'none'}.`),
    ];
  }
}
