// The goal that a lab opens on: its targets, controls, chart and feedback. widgets.js swaps it with the full lab.
import * as Goals from '../answers/goals.js';
import * as Recent from '../answers/recent.js';
import { late } from '../common/late.js';
import { lossWarning } from '../common/loss-warning.js';
import { button, make } from '../common/make.js';
import { onSaveKey } from '../common/save-key.js';
import { setText } from '../common/set-text.js';
import { store } from '../common/store.js';
import { GoalChart } from './chart.js';
import { createControl } from './controls.js';
import { SEED, isSame, judge, runsOf } from './judge.js';
import { GoalRunner } from './runner.js';
import { createCard, describeResults } from './targets.js';

/** A screen reader hears only the result at which the reader pauses. */
const ANNOUNCE_AFTER_MS = 700;

/** The build renders a goal's prose, so it is trusted. @param {string} innerHTML */
const prose = innerHTML => make('span', { innerHTML });

export class GoalPanel {
  #status = make('div', { className: 'goal-status' });
  #announcement = make('p', { className: 'sr', role: 'status' });
  #reachedMark = make('span', { className: 'goal-reached' }, '✓ Reached');
  #announcing = 0;
  #changedAt = 0;
  #number;
  #goal;
  #settings;
  #cards;
  #controls;
  #chart;
  #runner;

  /**
   * @param {string} number The design.
   * @param {GoalData} goal
   * @param {() => void} onSkip Opens the full lab.
   */
  constructor(number, goal, onSkip) {
    const id = `goal-${number}`;
    this.#number = number;
    this.#goal = goal;
    this.#settings =
      this.#restore(Goals.read(number)?.settings) ?? this.#restore(Goals.readDraft(number)) ?? goal.start;
    this.#cards = goal.targets.map(createCard);
    this.#controls = goal.controls.map(control =>
      createControl(control, `${id}-${control.knob}`, value => {
        Recent.touch(`${number}/goal`);
        this.#choose({ ...this.#settings, [control.knob]: value });
      }),
    );
    this.#chart = new GoalChart(goal, `${id}-chart-menu`);
    this.#runner = new GoalRunner(number, runsOf(goal, goal.start).length, {
      onPicture: () => this.#showPicture(),
      onError: message => this.#showError(message),
    });
    const targets = make(
      'ul',
      { className: 'goal-targets', 'aria-label': 'Targets' },
      ...this.#cards.map(({ el }) => el),
    );
    this.heading = make('h3', { id: `${id}-title`, tabIndex: -1 }, `Goal: ${goal.title}`);
    this.el = make(
      'section',
      { className: 'goal', 'aria-labelledby': this.heading.id },
      make('header', {}, this.heading, this.#reachedMark, button('Skip to the full lab', onSkip, 'link goal-skip')),
      make('p', { innerHTML: goal.situation }),
      make(
        'div',
        { className: 'goal-bench' },
        targets,
        make('div', { className: 'knobs' }, ...this.#controls.map(({ el }) => el)),
        this.#status,
        this.#chart.el,
      ),
      ...this.#footer(),
      this.#announcement,
    );
    onSaveKey(this.el, () => this.#saveAgain());
    this.#showPending();
    new ResizeObserver(([{ contentRect }]) => {
      if (contentRect.width) this.#runner.resize(Math.round(contentRect.width));
    }).observe(this.#chart.frame);
    // On a phone the targets are sticky, and the style sheet keeps the focus clear of them.
    new ResizeObserver(() => this.el.style.setProperty('--targets-height', `${targets.offsetHeight}px`)).observe(
      targets,
    );
  }

  /** Simulates these settings, in place of any run in progress. @param {GoalSettings} [settings] */
  run(settings = this.#settings) {
    this.#settings = settings;
    this.#changedAt = performance.now();
    this.#showPending();
    void this.#runner.start(runsOf(this.#goal, settings), this.#goal.series ?? undefined);
  }

  close() {
    this.#runner.stop();
    this.el.remove();
  }

  /** Runs the reader's own settings, and keeps them for their next visit. @param {GoalSettings} settings */
  #choose(settings) {
    Goals.saveDraft(this.#number, settings);
    this.run(settings);
  }

  /** A win takes the place of any later settings on the next visit. */
  #saveAgain() {
    const rescue = 'Note down your settings before you leave this page.';
    if (Goals.read(this.#number))
      return { subject: 'Your win is', saveError: Goals.saveWinAgain(this.#number), rescue };
    return { subject: 'Your settings are', saveError: Goals.saveDraft(this.#number, this.#settings), rescue };
  }

  /** Saved settings, unless the goal's controls no longer offer them. @param {GoalSettings} [saved] */
  #restore(saved = {}) {
    const { controls } = this.#goal;
    if (!controls.every(({ knob, stops }) => stops.some(({ value }) => value === saved[knob]))) return undefined;
    return Object.fromEntries(controls.map(({ knob }) => [knob, saved[knob]]));
  }

  #footer() {
    const hint = make('p', { className: 'goal-hint', tabIndex: -1, hidden: true }, make('b', {}, 'Hint. '));
    hint.append(prose(this.#goal.hint));
    const showHint = () => {
      hint.hidden = false;
      hint.focus();
    };
    const showSolution = () => {
      Goals.showSolution(this.#number);
      this.run(this.#goal.winners[0]);
      // On a phone, the controls that this changes are above the screen.
      const bench = this.el.querySelector('.goal-bench');
      if (bench && bench.getBoundingClientRect().top < 0) bench.scrollIntoView();
    };
    const actions = make(
      'p',
      { className: 'goal-actions' },
      button('Show a hint', showHint, 'link'),
      button('Show a solution', showSolution, 'link'),
      button('Start again', () => this.#choose(this.#goal.start), 'link'),
    );
    return [make('footer', {}, make('p', {}, 'Fixed: ', prose(this.#goal.fixedNote)), actions), hint];
  }

  /** @param {'running' | 'complete' | 'error'} state @param {HTMLElement[]} paragraphs */
  #setStatus(state, ...paragraphs) {
    // Keep the height during a run, so that the chart doesn't jump at every change.
    this.#status.style.minHeight = state === 'running' ? `${this.#status.offsetHeight}px` : '';
    this.#status.replaceChildren(...paragraphs);
    this.#reachedMark.hidden = !Goals.read(this.#number);
    this.el.dataset.state = state;
    clearTimeout(this.#announcing);
  }

  /** @param {string} text */
  #announce(text) {
    this.#announcing = window.setTimeout(() => setText(this.#announcement, text), ANNOUNCE_AFTER_MS);
  }

  #showPending() {
    this.#setStatus('running', make('p', {}, 'Running…'));
    for (const control of this.#controls) control.show(this.#settings);
    for (const card of this.#cards) card.show();
  }

  /** @param {string} message */
  #showError(message) {
    const text = `The simulation could not run: ${message}. `;
    const tryAgain = () => {
      // Running removes the button.
      this.heading.focus({ preventScroll: true });
      this.run();
    };
    const retry = button('Try again', tryAgain, 'link');
    const command = make('code', {}, `cargo learn lab ${this.#number}`);
    this.#setStatus('error', make('p', {}, text, retry, ', or use the full lab in a terminal: ', command));
    this.#announce(text);
    late.online(() => this.el.isConnected && this.el.dataset.state === 'error' && this.run());
  }

  #showPicture() {
    const { pictures, finishedRuns } = this.#runner;
    this.#chart.draw(pictures, Boolean(finishedRuns));
    // A finished run is also redrawn when its width changes.
    if (finishedRuns && this.el.dataset.state === 'running') this.#showOutcome(finishedRuns);
    const detail = { ms: performance.now() - this.#changedAt };
    this.el.dispatchEvent(new CustomEvent('dsr:picture', { detail }));
  }

  /** @param {GoalPicture[]} runs */
  #showOutcome(runs) {
    const { results, isWon, feedback } = judge(this.#goal, this.#settings, runs);
    for (const [index, card] of this.#cards.entries()) card.show(results[index]);
    const met = results.filter(({ state }) => state === 'met').length;
    const miss = make('p', {}, make('b', {}, `${met} of ${results.length} targets met. `), prose(feedback));
    this.#setStatus('complete', ...(isWon ? this.#acceptWin(feedback) : [miss, ...this.#earlierWinNote()]));
    this.#announce(`${describeResults(this.#goal.targets, results)} ${this.#status.innerText}`);
  }

  /** Explains “Reached” beside a miss, if the reader won before the goal's controls or targets changed. */
  #earlierWinNote() {
    const win = Goals.read(this.#number);
    if (!win || !isSame(this.#settings, this.#restore(win.settings) ?? this.#goal.start)) return [];
    return [
      make('p', { className: 'goal-note' }, 'This goal has changed since you reached it. Your win still counts.'),
    ];
  }

  /** Saves the win if it is the reader's own, and returns what to say. @param {string} feedback */
  #acceptWin(feedback) {
    const [number, goal, settings] = [this.#number, this.#goal, this.#settings];
    const wasShown = Goals.isSolutionShown(number) && isSame(settings, goal.winners[0]);
    const isOwn = !wasShown || isSame(settings, Goals.read(number)?.settings ?? {});
    if (isOwn) Goals.reach(number, settings);
    const pairs = Object.entries({ lab: number, seed: SEED, ...runsOf(goal, settings)[0] });
    const href = `#${pairs.map(pair => pair.join('=')).join('&')}`;
    // Back then returns to the goal, whatever the address was.
    const onclick = () => history.replaceState(history.state, '', `#lab-${number}`);
    const notes = [
      !isOwn && !Goals.read(number) && 'To reach the goal yourself, find different settings that meet every target.',
      Goals.isUnsaved(number)
        ? `${store.saveError()}, so your result will be lost when you leave this page.`
        : isOwn && lossWarning(),
    ];
    return [
      make('p', {}, make('b', {}, isOwn ? 'Goal reached. ' : 'This is one solution. '), prose(goal.explanation)),
      make('p', {}, prose(feedback), ' ', make('a', { href, onclick }, 'Open these settings in the full lab')),
      ...notes.flatMap(note => (note ? make('p', { className: 'goal-note' }, note) : [])),
    ];
  }
}
