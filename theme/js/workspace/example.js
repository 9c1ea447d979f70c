// Shows one real case of a failure, as a story or a chart, below the diagnosis.
import { button, make } from '../common/make.js';
import * as Dom from './dom.js';
import * as WorksheetGate from './worksheet-gate.js';
/** @import { ExampleFinder } from './example-finder.js' */

/** A symbol and its name for screen readers, so that colour is never the only cue. */
const MARKS = {
  plain: ['', ''],
  fault: ['!', 'Fault'],
  decision: ['>', 'Your code'],
  failure: ['✗', 'Failure'],
  repeat: ['⋮', 'Repeated'],
};

/** @param {ExampleEvent} event */
function eventItem({ time, mark, text, table }) {
  const [symbol, name] = MARKS[mark];
  const [first, ...rest] = text.split('\n');
  return make(
    'li',
    { 'data-mark': mark },
    make('span', { className: 'example-time' }, time),
    make('span', { className: 'example-mark', ...(name && { role: 'img', 'aria-label': name }) }, symbol),
    make('div', {}, ...(mark === 'decision' ? [make('code', { translate: false }, first)] : Dom.withCode(first))),
    table ? make('table', { 'aria-label': `State at ${time}` }, ...Dom.tableSections(table.header, table.rows)) : '',
    ...rest.map(line => make('div', {}, ...Dom.withCode(line))),
  );
}

export class ExamplePanel {
  #status = make('p', { role: 'status' });
  #header = make('div', { className: 'example-header' });
  #body = make('div', { className: 'example-body' });
  #drawing = make('div', { className: 'example-drawing' });
  #events = make('ol', { className: 'example-events', role: 'list' });
  #textButton = button('', () => this.#toggleText(), 'link');
  #hideButton = button('', () => this.#toggleHidden(), 'link');
  element = make(
    'div',
    { className: 'example', role: 'group', 'aria-label': 'Example' },
    this.#status,
    this.#header,
    this.#body,
  );

  // The learner's two choices apply to later examples too.
  #isText = false;
  #isHidden = false;
  /** @type {Promise<FailureExample | undefined> | undefined} */
  #request;
  /** @type {FailureExample | undefined} */
  #example;
  /** @type {FailureExample['drawings'][number] | undefined} */
  #drawn;

  /** @param {ExerciseStep} step */
  constructor(step) {
    this.design = step.design.number;
    // Redrawing changes the observed size, which an observer may not do within its own callback.
    new ResizeObserver(() => requestAnimationFrame(() => this.#fitDrawing())).observe(this.#body);
  }

  /** Reserves space for a test's example, and fills it when the example arrives. @param {ExampleFinder} finder @param {string} test */
  async show(finder, test) {
    const request = finder.find(test);
    if (request !== this.#request) {
      this.clear();
      this.#request = request;
      this.#setState('waiting', 'Looking for an example…');
    }
    const example = await request;
    if (request !== this.#request || this.element.dataset.state === 'shown') return;
    if (!example) this.#setState('none');
    else if (example.is_spoiler && WorksheetGate.isClosed(this.design)) this.#gate(example);
    else this.#draw(example);
  }

  /** Also ignores an example that is still to arrive. */
  clear() {
    this.#request = this.#example = this.#drawn = undefined;
    this.#header.replaceChildren();
    this.#body.replaceChildren();
    this.#setState('none');
  }

  /** @param {'none' | 'waiting' | 'gated' | 'shown'} state */
  #setState(state, status = '') {
    this.element.dataset.state = state;
    this.#status.className = state === 'waiting' ? 'workspace-note' : 'sr';
    this.#status.replaceChildren(...Dom.withCode(status));
  }

  /** @param {FailureExample} example */
  #gate(example) {
    WorksheetGate.ask(this.#body, this.design, 'example', () => this.#draw(example));
    this.#setState('gated', 'An example is ready.');
  }

  /** @param {FailureExample} example */
  #draw(example) {
    const { title, basis, kind, events } = (this.#example = example);
    this.#header.replaceChildren(
      make('p', {}, make('b', {}, ...Dom.withCode(title)), ' ', make('span', {}, ...Dom.withCode(basis))),
      kind === 'story' ? this.#textButton : '',
      this.#hideButton,
    );
    this.#events.replaceChildren(...events.map(eventItem));
    this.#body.replaceChildren(this.#drawing, events.length ? this.#events : '');
    this.element.dataset.kind = kind;
    this.#setState('shown', `Example: ${title}`);
    this.#applyChoices();
  }

  #toggleText() {
    this.#isText = !this.#isText;
    this.#applyChoices();
  }

  #toggleHidden() {
    this.#isHidden = !this.#isHidden;
    this.#applyChoices();
  }

  #applyChoices() {
    const isStory = this.#example?.kind === 'story';
    this.element.classList.toggle('collapsed', this.#isHidden);
    this.#hideButton.textContent = this.#isHidden ? 'Show example' : 'Hide example';
    this.#textButton.textContent = this.#isText ? 'Show as diagram' : 'Show as text';
    this.#textButton.hidden = this.#isHidden;
    this.#drawing.hidden = isStory && this.#isText;
    // A story's list and diagram have the same events, so a screen reader always gets just the list.
    this.#drawing.setAttribute('aria-hidden', String(isStory));
    this.#events.classList.toggle('sr', isStory && !this.#isText);
    this.#fitDrawing();
  }

  /** Uses the widest drawing that fits, or else the narrowest. */
  #fitDrawing() {
    const available = this.#body.clientWidth;
    if (!this.#example || !available) return;
    const drawings = [...this.#example.drawings].sort((a, b) => b.width - a.width);
    const drawing = drawings.find(({ width }) => width <= available) ?? drawings.at(-1);
    if (drawing === this.#drawn) return;
    this.#drawn = drawing;
    this.#drawing.innerHTML = Dom.withUniqueIds(drawing?.svg ?? '');
  }
}
