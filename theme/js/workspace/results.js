// The tabs that show a run, and the checklist that leads into them.
//
// A failure is shown while its later tests run. The Result tab is in order of arrival, so that nothing moves the verdict.
import { button, make } from '../common/make.js';
import { shortView } from '../short-version/view.js';
import { Checklist } from './checklist.js';
import * as Dom from './dom.js';
import { ExampleFinder } from './example-finder.js';
import { ExamplePanel } from './example.js';
import { redraw } from './later-result.js';
import { PendingWork, finishedSoFar } from './pending-work.js';
import * as Replay from './replay.js';
import * as Runner from './runner.js';
import * as Scorecard from './scorecard.js';
import { Tabs } from './tabs.js';
import * as Verdict from './verdict.js';
/** @import { PageError } from '../answers/downloads.js' */

export class Results {
  /** @type {StepRun | undefined} */
  run;
  /** The last other code that was tested. @type {StepRun | undefined} */
  #previous;
  /** The test in the Details tab. @type {string | undefined} */
  #chosen;
  /** The tests with a replay that the latest failing run failed. @type {string[]} */
  #lastFailed = [];
  /** @type {ExampleFinder | undefined} */
  #finder;
  /** What the Details tab is showing. @type {TestOutcome | undefined} */
  #detailed;
  #isOpen = true;
  #pendingWork;
  #verdict = make('div');
  #extras = make('div');
  #details = make('div');
  #scorecard = make('div', { className: 'workspace-scorecard', tabIndex: -1 });

  /** @param {ExerciseStep} step @param {HTMLElement} followUp Goes directly below the verdict. @param {ResultActions} actions */
  constructor(step, followUp, actions) {
    this.step = step;
    this.actions = actions;
    this.#pendingWork = new PendingWork(step, actions.cancel);
    this.replay = Replay.panel(step);
    this.example = new ExamplePanel(step);
    this.detailsExample = new ExamplePanel(step);
    this.checklist = new Checklist(step, test => this.#choose(test));
    this.tabs = new Tabs(`${step.kind}-results`, 'Results', [
      {
        name: 'Result',
        element: make('div', { className: 'workspace-result' }, this.#verdict, followUp, this.#extras),
        // The learner may have opened the spoiler gate in the other tab.
        onShow: () => this.#showExamples(),
      },
      {
        name: 'Details',
        element: make('div', {}, this.#details, this.replay.element),
        onShow: () => this.#drawDetails(),
        onHide: () => {
          this.replay.clear();
          this.checklist.highlight();
          this.#detailed = undefined;
          this.#finder?.abandon(this.run?.failure?.verdict.test);
        },
      },
      ...(step.scorecard ? [{ name: 'Scorecard', element: this.#scorecard, onShow: () => this.#drawScorecard() }] : []),
    ]);
  }

  /** Shows something other than a verdict. @param {HTMLElement} message */
  showMessage(message) {
    if (this.run?.outcomes.length) this.#previous = this.run;
    this.run = undefined;
    this.#abandonExamples();
    this.#finder = undefined;
    this.#verdict.replaceChildren(message);
    this.#extras.replaceChildren();
    this.checklist.show([]);
  }

  /** Shows a message, and compares no later run with an earlier one. @param {HTMLElement} message */
  startAgain(message) {
    this.showMessage(message);
    this.#previous = undefined;
    this.#lastFailed = [];
    this.tabs.redraw();
  }

  /** Shows a run, or more of the one that is showing. If it has pending work, `end` must follow. @param {StepRun} run */
  show(run) {
    const earlier = this.run;
    const { failure, outcomes } = (this.run = run);
    const failed = outcomes.filter(outcome => !outcome.verdict.passed && this.#hasReplay(outcome));
    if (run.state === 'fails') this.#lastFailed = failed.map(({ verdict }) => verdict.test);
    if (!earlier) this.#begin(run);
    // Drawing a part again would lose the reader's selection or focus in it.
    if (!earlier || failure !== earlier.failure)
      this.#verdict.replaceChildren(Verdict.render(this.step, run, this.#changedVerdicts(run), this.actions));
    // Drawing the Details tab would also restart its replay.
    const areDetailsCurrent = earlier?.card && this.#detailed && outcomes.includes(this.#detailed);
    if (!areDetailsCurrent) this.tabs.redraw();
    if (run.pending) this.#pendingWork.showRunning(run);
    else this.end();
  }

  /** Adds what needs every test, or says why it is missing. @param {PageError} [error] What stopped the pending work. */
  end(error) {
    const { run } = this;
    if (!run) return;
    const { failure, outcomes, pending } = run;
    this.checklist.show(outcomes, { previous: this.#previous });
    if (pending) this.#pendingWork.showStopped(run, error);
    else this.#pendingWork.clear();
    if (pending === 'tests') return;
    this.#extras.append(
      run.state === 'fails' ? this.#changedVerdicts(run) : '',
      ...Verdict.output(failure?.output ? '' : outcomes.map(({ output }) => output).join('')),
      failure?.verdict.example_pending ? this.example.element : '',
      ...Scorecard.changes(run, this.#previous),
    );
    this.#showExamples();
  }

  /** Draws the parts that later tests can't change. @param {StepRun} run */
  #begin(run) {
    const { source, failure, outcomes } = run;
    if (this.#previous?.source === source) this.#previous = undefined;
    this.#chosen = (failure ?? this.#fixedIn(run))?.verdict.test ?? this.#chosen;
    this.#finder = new ExampleFinder(Runner.submission(this.step, source));
    const lessons = failure ? [] : outcomes.map(({ verdict }) => verdict.observed).filter(Boolean);
    this.#extras.replaceChildren(
      this.#suggestions(run),
      ...lessons.map(text => make('p', {}, ...Dom.withCode(Dom.capitalise(text)))),
      ...Verdict.output(failure?.output),
      this.#pendingWork.element,
    );
  }

  /** Examples are requested only while the step is open. @param {boolean} isOpen */
  setOpen(isOpen) {
    if (isOpen === this.#isOpen) return;
    this.#isOpen = isOpen;
    if (isOpen) this.#showExamples();
    else this.#abandonExamples();
  }

  #abandonExamples() {
    this.#finder?.abandon();
    this.example.clear();
    this.detailsExample.clear();
  }

  #showExamples() {
    if (!this.#finder || !this.#isOpen) return;
    const verdict = this.run?.failure?.verdict;
    if (verdict?.example_pending && !this.run?.pending) void this.example.show(this.#finder, verdict.test);
    const detailed = this.#detailed?.verdict;
    if (detailed?.example_pending) void this.detailsExample.show(this.#finder, detailed.test);
  }

  /** @param {StepRun} run */
  #changedVerdicts({ outcomes }) {
    // A run that was stopped has no result for some tests, so the counts would be wrong.
    if (this.#previous?.pending === 'tests') return '';
    const parts = [true, false].flatMap(passed => {
      const titles = outcomes
        .map(({ verdict }) => verdict.test)
        .filter(
          test =>
            Verdict.passedIn(outcomes, test) === passed && Verdict.passedIn(this.#previous?.outcomes, test) === !passed,
        )
        .map(test => `“${Verdict.checkOf(this.step, test).title}”`);
      const names = titles.length > 2 ? `${titles.length} of ${outcomes.length}` : titles.join(' and ');
      return titles.length ? `${passed ? 'fixed' : 'broke'} ${names}` : [];
    });
    return parts.length && outcomes.length > 1 ? Dom.note(`Since the previous run, you ${parts.join(', but ')}.`) : '';
  }

  /** @param {StepRun} run */
  #suggestions(run) {
    const { state, failure, card } = run;
    if (!['passes', 'fails'].includes(state) || failure?.fault) return '';
    /** @param {string} label @param {() => void} action */
    const link = (label, action) => button(label, action, 'link');
    const { showHelp } = this.actions;
    const outcome = failure ?? this.#fixedIn(run) ?? run.outcomes[0];
    const showReplay = () => {
      this.#choose(outcome.verdict.test);
      // Waits for the example above the replay to be drawn.
      requestAnimationFrame(() => this.replay.element.scrollIntoView());
    };
    return make(
      'p',
      { className: 'workspace-suggestions' },
      // A short version opens on this result, so the reader hasn't seen the task.
      shortView && run.isStarter ? button('Read your task', () => showHelp('Task'), 'btn') : '',
      this.#hasReplay(outcome) ? link('Watch the replay', showReplay) : '',
      card?.rivals.length ? link('All results', () => this.tabs.select('Scorecard', true)) : '',
      failure ? link('Get a hint', () => showHelp('Hints')) : link('Our solution', () => showHelp('Solution')),
    );
  }

  /** What a pass has fixed: a test that the reader's code failed, or else one that the naive answer fails. @param {StepRun} run */
  #fixedIn({ outcomes }) {
    const featured = this.step.featuredTest ?? '';
    const test = this.#lastFailed.includes(featured) ? featured : (this.#lastFailed.at(0) ?? featured);
    return outcomes.find(({ verdict }) => verdict.test === test);
  }

  /** @param {TestOutcome} outcome */
  #hasReplay({ verdict, fault }) {
    // `ObjectiveResult::rule` marks a check that stops at its first violation, and so has no run.
    const isRule = verdict.objectives?.some(({ key }) => key === 'violations');
    return this.step.kind !== 'calculate' && !fault && !isRule;
  }

  /** @param {string} test */
  #outcomeOf(test) {
    return this.run?.outcomes.find(({ verdict }) => verdict.test === test);
  }

  /** @param {string} test */
  #choose(test) {
    this.#chosen = test;
    this.tabs.select('Details', true);
  }

  #drawDetails() {
    const { step, run } = this;
    const test = this.#chosen ?? run?.outcomes[0]?.verdict.test ?? step.checks?.[0]?.test ?? '';
    const { title, about, limits } = Verdict.checkOf(step, test);
    const passed = Verdict.passedIn(run?.outcomes, test);
    const outcome = (this.#detailed = this.#outcomeOf(test));
    const box = Verdict.box(passed, title || 'No results yet', about && Dom.note(...Dom.withCode(about)));
    this.#details.replaceChildren(box);
    this.checklist.highlight(test);
    this.replay.clear();
    this.#showExamples();
    if (run && outcome && passed !== undefined) {
      box.append(
        Scorecard.ofTest(test, run.card, this.#previous?.card),
        ...Verdict.findings(step, outcome, this.actions),
        outcome.verdict.example_pending ? this.detailsExample.element : '',
      );
      if (this.#hasReplay(outcome)) this.replay.show(run.source, test);
    } else {
      const advice = run?.pending === 'tests' ? 'This has not finished.' : 'Run your code to see how it does.';
      box.append(limits.length ? Dom.list(limits) : '', Dom.note(advice));
    }
  }

  #drawScorecard() {
    const { step, run } = this;
    if (!run?.card?.rows.length) return redraw(this.#scorecard, ...this.#allLimits());
    const caveat = run.pending === 'tests' ? Dom.note(`This covers only ${finishedSoFar(step, run)}.`) : '';
    redraw(this.#scorecard, ...Scorecard.render(run.card, run.isScratch), caveat);
  }

  #allLimits() {
    return (this.step.checks ?? []).flatMap(({ test }) => {
      const { title, about, limits } = Verdict.checkOf(this.step, test);
      return [make('h4', {}, title), Dom.note(...Dom.withCode(about)), limits.length ? Dom.list(limits) : ''];
    });
  }
}
