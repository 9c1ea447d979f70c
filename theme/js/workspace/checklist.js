// The list of a step's scenarios, which turns red and green as they are judged.
import { withoutBackticks } from '../common/code-spans.js';
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';
import * as Verdict from './verdict.js';

export class Checklist {
  #tally = make('span');
  #list = make('ul');
  #namesButton = button(
    '',
    () => this.#setCompact(!this.element.classList.contains('compact')),
    'link checklist-names',
  );
  /** @type {Map<string, HTMLButtonElement>} */
  #rows = new Map();

  /** @param {ExerciseStep} step @param {(test: string) => void} onChoose */
  constructor(step, onChoose) {
    this.step = step;
    this.onChoose = onChoose;
    this.element = make(
      'div',
      { className: 'checklist' },
      make('h4', {}, step.kind === 'calculate' ? 'Checks' : 'Scenarios', ' ', this.#tally),
      this.#list,
      this.#namesButton,
    );
    // A calculation's task and verdict are short, and leave room for the names.
    this.#setCompact(step.kind !== 'calculate');
    this.#setTests(step.checks?.map(({ test }) => test) ?? []);
    this.show([]);
  }

  /** @param {boolean} isCompact Whether to shrink to a row of marks while sharing a pane with the task or a verdict. */
  #setCompact(isCompact) {
    this.element.classList.toggle('compact', isCompact);
    this.#namesButton.textContent = isCompact ? 'Show names' : 'Hide names';
  }

  /** @param {string[]} tests */
  #setTests(tests) {
    this.element.hidden = !tests.length;
    if (tests.join() === [...this.#rows.keys()].join()) return;
    this.#rows = new Map(tests.map(test => [test, button('', () => this.onChoose(test), '')]));
    this.#list.replaceChildren(...[...this.#rows.values()].map(row => make('li', {}, row)));
  }

  /**
   * @param {TestOutcome[]} outcomes
   * @param {{tests?: string[], previous?: StepRun}} options `tests` are the simulator's, which replace the page's during a run.
   */
  show(outcomes, { tests, previous } = {}) {
    if (tests) this.#setTests(tests);
    for (const [test, row] of this.#rows) {
      const [passed, before] = [outcomes, previous?.outcomes].map(list => Verdict.passedIn(list, test));
      const change = passed === undefined || before !== !passed ? '' : passed ? 'fixed' : 'now fails';
      const { title, about } = Verdict.checkOf(this.step, test);
      row.title = [title, withoutBackticks(about)].filter(Boolean).join('\n');
      row.dataset.tone = Dom.toneOf(passed);
      row.replaceChildren(Dom.mark(passed), make('span', {}, title), make('small', {}, change));
    }
    const passing = outcomes.filter(({ verdict }) => verdict.passed).length;
    this.#tally.textContent = outcomes.length
      ? `${passing} of ${this.#rows.size} passed`
      : tests
        ? 'running'
        : 'not run yet';
  }

  /** @param {string} [chosen] */
  highlight(chosen) {
    for (const [test, row] of this.#rows) row.setAttribute('aria-current', String(test === chosen));
  }
}
