// The workspace of one coding step: connects its editor, draft, runner and results.
//
// Its `data-state` is `ready`, `running`, `cancelled`, `not-judged`, `rejected`, `not-written`, `fails` or `passes`. A
// `PageError`, such as a failed download or a wall-clock timeout, is `not-judged` and records nothing. Neither does a
// run of the scratch copy.
//
// The state is `fails` as soon as the failure is certain. The workspace then has `data-pending` until the later tests
// and the diagnosis have finished or stopped. An edit lets them finish, because they still explain the verdict.
import * as Designs from '../answers/designs.js';
import { PageError } from '../answers/downloads.js';
import * as Drafts from '../answers/drafts.js';
import * as Recent from '../answers/recent.js';
import * as Records from '../answers/records.js';
import * as Scratch from '../answers/scratch.js';
import * as Status from '../answers/status.js';
import { button, make } from '../common/make.js';
import { onSaveKey } from '../common/save-key.js';
import * as Dom from './dom.js';
import { Editors, MODIFIER } from './editors.js';
import { Experiment } from './experiment.js';
import * as FileActions from './file-actions.js';
import { FollowUp } from './follow-up.js';
import * as Help from './help.js';
import { placeResults } from './layout.js';
import { Results } from './results.js';
import * as Runner from './runner.js';
import * as Simulator from './simulator.js';
import { Tabs } from './tabs.js';
import { withoutTask } from './task-comment.js';
import * as Verdict from './verdict.js';
import * as Versions from './versions.js';

/** @param {StepResult} result */
const hasVerdict = ({ state }) => state === 'passes' || state === 'fails';

export class CodingStep {
  /** @type {AbortController | undefined} */
  #controller;
  #badge = make('span', { className: 'workspace-badge' });
  #runButton = button('Run', () => this.#run(), 'btn');
  #cancelButton = button('Cancel', () => this.#controller?.abort());
  #status = make('p', { className: 'workspace-status', role: 'status' });
  #outdated = make(
    'p',
    { className: 'workspace-outdated' },
    'These results are for earlier code. Press Run to update them.',
  );
  #welcome = Dom.note();
  /** Repeats the welcome beside Run, for when the task covers the Result tab. */
  #prompt = make('span', { className: 'workspace-prompt' });
  /** The graded answer's latest run, to show again after an experiment. @type {StepRun | undefined} */
  #gradedRun;

  /** @param {StepSection} section @param {ExerciseStep} step @param {HTMLElement} nextLink */
  constructor({ element, panes, task }, step, nextLink) {
    this.host = element;
    this.panes = panes;
    this.step = step;
    this.graded = Drafts.open(step);
    this.experiment = new Experiment(step, () => this.#switchEditor());
    this.followUp = new FollowUp(step, this.graded, this.experiment, nextLink);
    task.prepend(button('Go to the code', () => this.editor.goToCode(), 'link workspace-skip'));
    this.help = new Tabs(`${step.kind}-help`, 'Task and help', [
      { name: 'Task', element: task },
      ...Help.tabs(step, { source: () => this.draft.text, isGraded: () => !this.#isScratch }),
    ]);
    this.editors = new Editors(step, () => this.#run());
    this.editor = this.editors.show(this.draft, this.#isScratch);
    /** @type {Results} */
    this.results = new Results(step, this.followUp.element, {
      goTo: problem => this.editor.goTo(problem),
      download: () => this.#say(this.#file.download()),
      retry: () => {
        this.#runButton.focus();
        void this.#run();
      },
      cancel: () => this.#controller?.abort(),
      showHelp: tab => this.help.select(tab, true),
    });
  }

  get #isScratch() {
    return Boolean(this.experiment.goal);
  }

  /** The text in the editor. @returns {Draft} */
  get draft() {
    return this.#isScratch ? this.experiment.copy : this.graded;
  }

  get #file() {
    return (this.#isScratch ? FileActions.ofScratchCopy : FileActions.ofAnswer)(this.step, this.draft);
  }

  mount() {
    const { panes, step, help, editor, results, experiment } = this;
    const header = make(
      'div',
      { className: 'workspace-header' },
      make('code', {}, `${step.name}.rs`),
      this.#badge,
      make(
        'span',
        { className: 'workspace-file-actions' },
        // Restoring the only version hides this button, so the focus can't return to it.
        Versions.opener(step, experiment, () => this.#isScratch && this.editor.goToCode()),
        make('a', { href: '../../rust-you-need.html#rust-in-the-browser' }, 'Runs a subset of Rust'),
        button('Reset', () => this.#say(this.#file.reset()), 'link'),
        button('Download', () => this.#say(this.#file.download()), 'link'),
      ),
    );
    const toolbar = make(
      'div',
      { className: 'workspace-toolbar' },
      this.#runButton,
      this.#cancelButton,
      results.tabs.bar,
      this.#prompt,
      button('Go to the result', () => results.tabs.select('Result', true), 'link workspace-to-result'),
    );
    // CodeMirror draws only the lines that are in view.
    const printed = make('pre', { className: 'workspace-printed' });
    addEventListener('beforeprint', () => {
      printed.textContent = withoutTask(this.draft.text);
    });
    // The status stays with the editor, because a screen reader would not announce it from a hidden tab.
    const work = make(
      'div',
      { className: 'workspace-work' },
      header,
      experiment.banner,
      Versions.notice(step, this.graded, experiment.copy),
      this.editors.element,
      printed,
      toolbar,
      this.#status,
      this.followUp.announcer,
    );
    const output = make('div', { className: 'workspace-output' }, this.#outdated, results.tabs.panels);
    panes.replaceChildren(
      make('div', { className: 'workspace-brief' }, help.bar, help.panels, results.checklist.element),
      work,
    );
    placeResults({ help, results: results.tabs, output, work });
    this.#runButton.title = `${MODIFIER}+Enter`;
    // This is only a warm-up: Run tries again and reports any failure.
    this.editors.element.addEventListener('focusin', () => Simulator.load().catch(() => {}), { once: true });
    onSaveKey(this.host, () => this.#file.saveAgain());
    results.showMessage(this.#welcome);
    this.followUp.show();
    Records.onChange(() => this.#refresh());
    this.#setState('ready');
    editor.showCode();
  }

  /** @param {boolean} isOpen Whether this is the step that the page shows. */
  setOpen(isOpen) {
    this.results.setOpen(isOpen);
    if (!isOpen) {
      // A run without a verdict carries on, because it may pass.
      if (this.results.run?.pending) this.#controller?.abort();
      return;
    }
    // A hidden editor has no size, so it can't be scrolled until now.
    this.editor.showFunction();
    const isLinked = location.hash.endsWith('-claim');
    const isForClaim = isLinked || (Status.isClaimDue(this.step) && !this.#isScratch);
    const opensClaim = isForClaim && Status.of(this.step) === 'solved';
    if (opensClaim || this.#isScratch) this.results.tabs.select('Result');
    if (!opensClaim) return;
    this.followUp.setClaimOpen(true);
    // The page scrolls to the top as a step opens, and a verdict can push the claim out of view.
    if (isLinked || this.results.run)
      requestAnimationFrame(() => this.followUp.claim?.scrollIntoView({ block: 'nearest' }));
  }

  /** Runs the starter, or an answer that has passed. Running any other text would record an attempt. */
  showFirstResult() {
    if (!this.#isScratch && ['untouched', 'solved'].includes(Status.of(this.step))) void this.#run();
  }

  /** Swaps the graded answer and the scratch copy, or changes what the copy is for. */
  #switchEditor() {
    const { results, followUp } = this;
    // This comes first, because a refresh would otherwise put one text in the other's editor, which would save it.
    const editor = (this.editor = this.editors.show(this.draft, this.#isScratch));
    this.#controller?.abort();
    this.#controller = undefined;
    // Showing the graded answer's run first makes it the one that the copy's next run is compared with.
    results.startAgain(this.#welcome);
    if (this.#gradedRun) results.show(this.#gradedRun);
    if (this.#gradedRun?.pending) results.end();
    if (this.#isScratch) results.showMessage(this.#welcome);
    followUp.show();
    followUp.show(results.run);
    followUp.setClaimOpen(false);
    this.#setState(results.run?.state ?? 'ready');
    // The list of other versions and the comparison with our solution depend on the editor's text.
    Records.notify();
    results.tabs.select('Result', !this.#isScratch);
    editor.showCode();
    if (!this.#isScratch) return this.#say('The editor has your graded answer again.');
    editor.goToCode();
    if (Scratch.isEdited(this.step, this.draft))
      this.#say('This is the copy as you left it. “Reset” starts again from your passing answer.');
  }

  #refresh() {
    const {
      step,
      draft,
      results: { run },
    } = this;
    this.editor.setText(draft.text);
    const status = (this.#badge.dataset.status = this.#isScratch ? 'scratch' : Status.of(step));
    this.#badge.textContent = this.#isScratch ? 'Scratch copy' : Status.label(step);
    this.#outdated.hidden = !run || run.source === draft.text;
    this.host.classList.toggle('outdated', !this.#outdated.hidden);
    this.followUp.refresh(this.host.dataset.state === 'running');
    let purpose = 'check your answer. Edits are saved as you type, and `println!` prints under Result';
    if (status === 'scratch') purpose = 'check the scratch copy';
    else if (status === 'solved') purpose = 'see this answer’s results again';
    else if (status === 'untouched' && !step.starter.includes('todo!('))
      purpose = 'see what goes wrong with the starter';
    this.#welcome.replaceChildren(
      'Press Run or ',
      make('kbd', {}, MODIFIER),
      ' + ',
      make('kbd', {}, 'Enter'),
      ...Dom.withCode(` to ${purpose}.`),
    );
    this.#prompt.replaceChildren(...this.#welcome.cloneNode(true).childNodes);
  }

  /** @param {string} state @param {...(Node | string)} message */
  #setState(state, ...message) {
    if (state !== 'running' && document.activeElement === this.#cancelButton) this.#runButton.focus();
    this.#cancelButton.hidden = state !== 'running';
    this.#status.replaceChildren(...message);
    this.host.dataset.state = state;
    delete this.host.dataset.pending;
    this.#refresh();
  }

  /** Shows a message until the next edit. @param {string} message */
  #say(message) {
    const line = make('span', {}, message);
    this.#status.replaceChildren(line);
    document.addEventListener('dsr:answers', () => line.remove(), { once: true });
  }

  async #run() {
    this.#controller?.abort();
    const controller = (this.#controller = new AbortController());
    const { signal } = controller;
    const {
      results,
      draft: { text: source },
    } = this;
    const progress = Dom.progress();
    Drafts.flush();
    this.draft.save(source);
    if (!this.#isScratch) this.#gradedRun = undefined;
    this.followUp.show();
    this.followUp.setClaimOpen(false);
    this.editor.markProblem(null);
    results.showMessage(progress.element);
    results.tabs.select('Result');
    this.#setState('running', make('span', { className: 'sr' }, 'Running…'));
    this.editor.showFunction();
    this.#revealResult();
    try {
      await Simulator.load({ signal, onProgress: progress.downloading });
      const result = await Runner.judge(Runner.submission(this.step, source), {
        signal,
        onProgress(outcomes, tests) {
          progress.set(`Running… ${outcomes.length} of ${tests.length} finished`, {
            done: outcomes.length,
            total: tests.length,
          });
          results.checklist.show(outcomes, { tests });
        },
        onFailure: partial => this.#receive(partial, source, signal),
      });
      await this.#receive(result, source, signal);
    } catch (error) {
      if (controller !== this.#controller) return;
      // A failure stands, whatever becomes of the work that follows it.
      if (results.run?.pending) {
        results.end(signal.aborted ? undefined : PageError.from(error));
        delete this.host.dataset.pending;
        return;
      }
      results.showMessage(
        signal.aborted
          ? Verdict.box(undefined, 'Cancelled')
          : Verdict.notJudged(PageError.from(error), results.actions.retry),
      );
      this.#announce(signal.aborted ? 'cancelled' : 'not-judged');
    }
  }

  /** Adds the scorecard to a result, and shows it. @param {StepResult} result @param {string} source @param {AbortSignal} signal */
  async #receive(result, source, signal) {
    const { step } = this;
    // Switching editors aborts the run, so this is still the editor that the source came from.
    const run = { ...result, source, isStarter: Designs.hasStarterCode(step, source), isScratch: this.#isScratch };
    // The scorecard would compete with the later tests for a core, and the verdict doesn't need it.
    if (result.pending && !this.results.run) this.#show({ ...run, card: null });
    const card = hasVerdict(result) && step.scorecard ? await Runner.scorecard(step, result) : null;
    signal.throwIfAborted();
    this.#show({ ...run, card });
  }

  /** Shows a run, or more of the same one. Only the first time records and announces it. @param {StepRun} run */
  #show(run) {
    const { results } = this;
    const isNew = !results.run;
    if (isNew) this.#record(run);
    if (!run.isScratch) this.#gradedRun = run;
    results.show(run);
    if (isNew) {
      this.followUp.show(run);
      this.#announce(run.state);
      this.#markProblem(run);
    }
    this.host.toggleAttribute('data-pending', Boolean(run.pending));
  }

  /** A failure's record has nothing from its later tests, so it doesn't wait for them. @param {StepRun} run */
  #record(run) {
    const { id, claim } = this.step;
    const { state, source, isStarter, isScratch, card } = run;
    if (isStarter) return;
    Recent.touch(id);
    if (hasVerdict(run) && !isScratch)
      Records.recordVerdict(id, { passed: state === 'passes', source, hasClaim: Boolean(claim), best: card?.best });
  }

  /** @param {StepRun} run */
  #markProblem({ source, state, rejected, failure }) {
    if (source !== this.draft.text || state === 'not-written') return;
    // The Result tab gives the reason.
    const marker = failure?.fault && { ...failure.fault, message: 'Your code stopped here.' };
    this.editor.markProblem(rejected ?? marker ?? null);
  }

  /** Sets the state, and reads the verdict to screen readers. @param {string} state */
  #announce(state) {
    const parts = this.host.querySelectorAll(
      '.workspace-result .workspace-verdict :is(h4, dd, .workspace-problem, .workspace-price)',
    );
    const summary = [...parts]
      .slice(0, 2)
      .map(part => part.textContent)
      .join('. ');
    this.#setState(state, make('span', { className: 'sr' }, summary));
  }

  /** Matters only when the panes are stacked. */
  #revealResult() {
    const reveal = () => this.results.tabs.panels.scrollIntoView({ block: 'nearest' });
    reveal();
    // An editor that was out of view grows once it has measured its wrapped lines.
    requestAnimationFrame(() => requestAnimationFrame(reveal));
  }
}
