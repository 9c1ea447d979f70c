// Runs a step's scenarios on a library's model, with the reader's settings in place of its constants.
import * as Designs from '../answers/designs.js';
import { PageError } from '../answers/downloads.js';
import { button, capitalise, count, make } from '../common/make.js';
import { read } from '../common/typed.js';
import * as Dom from '../workspace/dom.js';
import * as Runner from '../workspace/runner.js';
import * as Simulator from '../workspace/simulator.js';

/** @typedef {{field: HTMLInputElement, value: number}} Setting */

/** @param {HTMLInputElement} field @returns {{value?: number, why?: string}} */
function parse({ value: text, dataset: { unit, min, max, range, whole } }) {
  const advice = `Enter a ${whole === undefined ? '' : 'whole '}number from ${range}.`;
  if (!text.trim()) return { why: advice };
  const { value, why } = read(text, unit, Number(max));
  if (value === undefined) return { why };
  const isValid = value >= Number(min) && value <= Number(max) && (whole === undefined || Number.isInteger(value));
  return isValid ? { value } : { why: advice };
}

/** @param {string} model @param {Setting} setting */
function withConstant(model, { field: { dataset }, value }) {
  const literal = dataset.whole === undefined && Number.isInteger(value) ? `${value}.0` : String(value);
  return model.replace(new RegExp(`(?<=^const ${dataset.constant}: \\w+ = ).*(?=;$)`, 'm'), literal);
}

export class SettingsTest {
  /** @type {AbortController | undefined} */
  #running;
  /** The tests that the last run failed, or at first those that the defaults fail. @type {string[]} */
  #failed;

  /** @param {HTMLElement} element What `{{libraries NN test}}` writes. */
  constructor(element) {
    this.element = element;
    this.stepId = element.dataset.step ?? '';
    this.fields = [...element.querySelectorAll('input')];
    this.scenarios = [...element.querySelectorAll('tbody')];
    this.outcome = /** @type {HTMLElement} */ (element.querySelector('.library-outcome'));
    this.#failed = this.scenarios.filter(each => each.querySelector('.missed')).map(each => each.dataset.test ?? '');
    this.progress = make('div');
    this.outcome.before(this.progress);

    const form = /** @type {HTMLFormElement} */ (element.querySelector('form'));
    const reset = button('Back to the defaults', () => {
      form.reset();
      this.#validate();
      this.#changed();
      this.#setAddress([]);
    });
    const run = make('button', { className: 'btn' }, 'Run the scenarios');
    form.append(make('p', { className: 'library-actions' }, run, reset));
    form.addEventListener('input', () => this.#changed());
    form.addEventListener('submit', event => {
      event.preventDefault();
      void this.#run();
    });
  }

  /** Fills the form from the address, and returns whether that had any settings. */
  restore() {
    const query = new URLSearchParams(location.search);
    const given = this.fields.filter(({ name }) => query.has(name));
    for (const field of given) field.value = query.get(field.name) ?? '';
    this.#validate();
    return given.length > 0;
  }

  /** Keeps the rest of the query, such as `short`, as it was written. @param {Setting[]} settings */
  #setAddress(settings) {
    const others = location.search.slice(1).split('&');
    const query = [
      ...others.filter(part => part && this.fields.every(({ name }) => name !== part.split('=')[0])),
      ...settings.map(({ field, value }) => `${field.name}=${value}`),
    ].join('&');
    history.replaceState(history.state, '', `${location.pathname}${query && `?${query}`}#${this.element.id}`);
  }

  /** Shows each field's problem. @returns {Setting[]} The valid ones. */
  #validate() {
    return this.fields.flatMap(field => {
      const { value, why = '' } = parse(field);
      field.setAttribute('aria-invalid', String(value === undefined));
      field.closest('.library-setting')?.querySelector('.problem')?.replaceChildren(why);
      return value === undefined ? [] : { field, value };
    });
  }

  /** Results must not seem to belong to settings that haven't been run. */
  #changed() {
    const hasResults = this.#running !== undefined;
    this.#running?.abort();
    this.#running = undefined;
    this.progress.replaceChildren();
    if (!hasResults) return;
    this.element.dataset.state = 'outdated';
    this.outcome.replaceChildren(make('p', {}, 'The settings have changed, so run the scenarios again.'));
  }

  async #run() {
    const settings = this.#validate();
    const invalid = this.fields.find(field => settings.every(setting => setting.field !== field));
    if (invalid) return invalid.focus();
    this.#setAddress(settings);
    this.#running?.abort();
    const { signal } = (this.#running = new AbortController());
    const progress = Dom.progress();
    this.element.dataset.state = 'running';
    this.progress.replaceChildren(progress.element);
    this.outcome.replaceChildren();
    this.#showRows([]);
    try {
      const { state, content } = await this.#judge(settings, progress, signal);
      signal.throwIfAborted();
      this.outcome.replaceChildren(...content);
      this.element.dataset.state = state;
    } catch (error) {
      if (signal.aborted) return;
      this.outcome.replaceChildren(make('p', {}, PageError.from(error).message));
      this.element.dataset.state = 'error';
    }
    this.progress.replaceChildren();
  }

  /** @param {Setting[]} settings @param {ReturnType<typeof Dom.progress>} progress @param {AbortSignal} signal */
  async #judge(settings, progress, signal) {
    const [design] = await Promise.all([
      Designs.load(this.stepId),
      Simulator.load({ signal, onProgress: progress.downloading }),
    ]);
    const step = design.steps.find(({ id }) => id === this.stepId);
    const model = step?.libraries?.models.find(({ isTested }) => isTested);
    if (!step?.libraries || !model) throw new PageError('outdated', 'The book has been updated. Reload the page.');
    const { rejected, outcomes, tests, state } = await Runner.judge(
      Runner.submission(step, settings.reduce(withConstant, model.source)),
      {
        signal,
        onProgress: (done, all) => {
          progress.set(`Finished ${done.length} of ${all.length} scenarios…`, { done: done.length, total: all.length });
          this.#showRows(done);
        },
      },
    );
    if (rejected) throw new PageError('internal', rejected.message);
    const reports = outcomes.map(({ verdict }) => verdict);
    const previous = this.#failed;
    this.#failed = reports.filter(({ passed }) => !passed).map(({ test }) => test);
    if (state !== 'passes') return { state: 'fails', content: this.#failures(reports, tests, previous) };

    const { price, defaults, syntax } = step.libraries;
    const request = { reports, declared: step.scorecard, price, alternatives: [defaults] };
    const card = await Simulator.send('scorecard', request, signal);
    const filled = settings.reduce(
      (text, { field, value }) => text.replace(`{${field.dataset.constant}}`, String(value)),
      syntax,
    );
    const content = [
      make('p', {}, make('b', {}, `All ${tests} scenarios pass.`), ' ', card.price ?? ''),
      Dom.listing('The settings that passed', [filled]),
    ];
    return { state, content };
  }

  /** @param {TestReport[]} reports @param {number} tests @param {string[]} previous The tests that failed before. */
  #failures(reports, tests, previous) {
    const failures = reports.filter(({ passed }) => !passed);
    /** @param {TestReport} report */
    const item = ({ test, scenario, objectives = [], observed }) => {
      const missed = objectives.filter(({ met }) => !met);
      // A rule has no measurement that would say what went wrong.
      const isMeasured = missed.length && missed.every(({ key }) => key !== 'violations');
      const what = isMeasured ? missed.map(({ name, value_text }) => `${name} ${value_text}`).join('; ') : observed;
      return make(
        'li',
        {},
        ...Dom.withCode(`${capitalise(scenario?.description ?? test)}: ${what.replace(/\.$/, '')}.`),
        previous.includes(test) ? '' : make('b', {}, ' This passed before.'),
      );
    };
    const summary = `${failures.length} of ${count(tests, 'scenario')} ${failures.length === 1 ? 'fails' : 'fail'}.`;
    return [make('p', {}, make('b', {}, summary)), make('ul', {}, ...failures.map(item))];
  }

  /** @param {TestOutcome[]} outcomes */
  #showRows(outcomes) {
    for (const scenario of this.scenarios) {
      const report = outcomes.find(({ verdict }) => verdict.test === scenario.dataset.test)?.verdict;
      for (const cell of scenario.querySelectorAll('.yours')) {
        const result = report?.objectives?.find(({ key }) => key === cell.parentElement?.dataset.objective);
        const isMissed = result?.met === false;
        const cross = make('span', { role: 'img', 'aria-label': 'Misses the limit:' }, '✗');
        cell.classList.toggle('missed', isMissed);
        cell.replaceChildren(...(isMissed ? [cross, ' '] : []), result?.value_text ?? '–');
      }
    }
  }
}
