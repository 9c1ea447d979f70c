// Leads the reader through a worksheet, one screen at a time. The fields and their storage remain the worksheet's.
//
// Committing a question sets its `first`. Committing the last one also sets the worksheet's `committed`, which opens
// the lab and the debrief. The predict step passes when every interval is within the limits and every miss has its
// right mechanism. In a short version, the guide has only one screen, and the path leads on from it.
import * as Designs from '../answers/designs.js';
import * as Records from '../answers/records.js';
import { button, make } from '../common/make.js';
import { printedAnswer } from '../common/paper.js';
import { shortView } from '../short-version/view.js';
import { announce, hasPredicted, recordShortPrediction } from '../worksheets/gates.js';
import * as worksheetToml from '../worksheets/worksheet-toml.js';
import { Prediction } from './prediction.js';
import * as PredictionResults from './results.js';
import * as Verdict from './verdict.js';

export class WorksheetGuide {
  /** These two screens follow the questions, whose screens are named by their IDs. */
  static SCORE = ':score';
  static VERDICT = ':verdict';

  #steps = make('div', { className: 'guide-steps', role: 'group', 'aria-label': 'Worksheet steps' });
  #notes = make('ul', { className: 'guide-notes' });
  #picture = make('div', { className: 'guide-picture' });
  #body = make('div', { className: 'guide-body' });
  #screen = '';
  /** Questions whose results the reader has yet to see. @type {Set<string>} */
  #unseen = new Set();
  /** Whether the results are waiting for the verdict. */
  #isHeld = false;
  /** Whether the reader has asked for our verdict. */
  #wantsOurs = false;

  /** @param {WorksheetElement} worksheet @param {Record<string, QuestionResult>} results */
  constructor(worksheet, results) {
    this.worksheet = worksheet;
    this.results = results;
    worksheet.addEventListener('dsr:sheet', () => this.isOpen && this.#render());
    worksheet.form.addEventListener('keydown', event => {
      const current = this.#find(this.#screen);
      if (!this.isOpen || !current || event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
      // With an input method, this Enter only confirms the digits. Safari shows that by its key code alone.
      if (event.isComposing || event.keyCode === 229) return;
      event.preventDefault();
      if (event.target === current.fields.inputs.low) current.fields.inputs.high.focus();
      else this.#commit(current.id);
    });
  }

  get isOpen() {
    return this.worksheet.classList.contains('is-guided');
  }

  get #predictions() {
    return [...this.worksheet.questions.keys()].map(id => new Prediction(this.worksheet, id, this.results[id]));
  }

  /** @param {string} id */
  #find(id) {
    return this.#predictions.find(prediction => prediction.id === id);
  }

  /** @param {Prediction} prediction */
  #isRevealed({ isCommitted, blockers }) {
    return isCommitted && !blockers.length && !this.#isHeld;
  }

  /** Resumes where the reader stopped, or reviews every result. */
  open({ review = false } = {}) {
    const { worksheet } = this;
    worksheet.classList.add('is-guided');
    worksheet.form.before(this.#steps);
    worksheet.form.after(this.#picture, this.#body);
    this.#isHeld = worksheet.awaitsVerdict();
    // The verdict may have been written in the class view, after the commit, so the lab is still locked.
    if (worksheet.data.assessed && !this.#isHeld) announce(worksheet.number);
    this.#unseen = new Set(this.#predictions.filter(each => review || !this.#isRevealed(each)).map(({ id }) => id));
    this.#screen = this.#nextScreen('');
    this.#render();
  }

  close() {
    this.worksheet.classList.remove('is-guided');
    for (const part of [this.#steps, this.#notes, this.#picture, this.#body]) part.remove();
  }

  /** Shows a screen, and moves the focus to what is new on it. */
  go(screen = this.#screen) {
    const { worksheet } = this;
    this.#screen = screen;
    // The reader has to look through an opened file before deciding whether to undo it.
    if (!worksheet.message.querySelector('button')) worksheet.message.hidden = true;
    this.#render();
    worksheet.scrollIntoView({ behavior: 'instant' });
    const outcome = this.#picture.querySelector('.guide-outcome');
    outcome?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    const score = this.#body.querySelector('.guide-value');
    const target = /** @type {HTMLElement} */ (outcome ?? worksheet.form.querySelector('.current') ?? score);
    target.tabIndex = -1;
    target.focus({ preventScroll: true });
  }

  #nextScreen(from = this.#screen) {
    const all = this.#predictions;
    // An older worksheet may still have the question that this one replaced.
    const only = shortView && all.find(({ id, question }) => [id, question.became].includes(shortView?.question));
    if (only) return only.id;
    const current = this.#find(from);
    const unfinished = all.filter(each => !each.isCommitted || (this.#isRevealed(each) && !each.isSettled));
    const next =
      all.find(each => this.#isRevealed(each) && this.#unseen.has(each.id)) ??
      this.#find(current?.blockers[0] ?? '') ??
      unfinished.find(({ number }) => number > (current?.number ?? 0)) ??
      unfinished.at(0);
    return next?.id ?? (this.#isHeld ? WorksheetGuide.VERDICT : WorksheetGuide.SCORE);
  }

  /** @param {string} id */
  #commit(id) {
    const waiting = this.#predictions.filter(each => !this.#isRevealed(each));
    if (!this.worksheet.commitAnswer(id)) return;
    if (shortView) recordShortPrediction(this.worksheet.number);
    this.worksheet.message.hidden = true;
    // The question's own result comes first, then any that were waiting for it.
    const revealed = waiting.filter(each => this.#isRevealed(each)).map(each => each.id);
    this.go(shortView || revealed.includes(id) ? id : (revealed[0] ?? this.#nextScreen()));
  }

  /** @param {Prediction} prediction @param {string} mechanism */
  #choose({ answer, result }, mechanism) {
    if (![answer.mechanism, result.right].includes(mechanism))
      Records.recordAttempt(`${this.worksheet.number}/predict`);
    answer.mechanism = mechanism;
    this.worksheet.save();
    this.#render();
    this.#body.scrollIntoView({ block: 'nearest' });
    /** @type {HTMLElement} */ (this.#body.querySelector('.guide-feedback')).focus();
  }

  /** Records the verdict on the exercise's predict step. Having misses left to explain is not an attempt. */
  #record() {
    const { number, design, sheet } = this.worksheet;
    const passed = this.#predictions.every(({ passes }) => passes);
    const source = worksheetToml.toToml(
      Designs.formOf(
        design,
        this.#predictions.map(each => each.question),
      ),
      sheet,
    );
    Records.recordVerdict(`${number}/predict`, { passed, source, isAttempt: passed });
  }

  #render() {
    const { worksheet } = this;
    const { SCORE, VERDICT } = WorksheetGuide;
    // An import can replace a question with a former one.
    if (![SCORE, VERDICT, ...worksheet.questions.keys()].includes(this.#screen)) this.#screen = this.#nextScreen();
    const hasScore = Boolean(worksheet.sheet.committed) && !this.#isHeld;
    if (hasScore) this.#record();
    const current = this.#find(this.#screen);
    const shown = this.#screen === VERDICT ? worksheet.form.querySelector('.verdict') : current?.fields.el;
    for (const group of worksheet.form.querySelectorAll('fieldset')) group.classList.toggle('current', group === shown);
    if (shortView && worksheet.sheet.committed) recordShortPrediction(worksheet.number);
    if (current) this.#renderPrediction(current);
    else if (this.#screen === SCORE) this.#renderScore();
    else this.#renderVerdict();
    this.#renderSteps(hasScore);
    this.#renderPrintedMarks();
  }

  /** Paper gets only the results that the reader has seen. */
  #renderPrintedMarks() {
    for (const prediction of this.#predictions) {
      const { el } = prediction.fields;
      const printed = el.querySelector('.printed-answer') ?? el.appendChild(printedAnswer());
      const isSeen = this.#isRevealed(prediction) && !this.#unseen.has(prediction.id);
      printed.replaceChildren(isSeen ? PredictionResults.printedMark(prediction) : '');
    }
  }

  /** @param {boolean} hasScore */
  #renderSteps(hasScore) {
    /** @param {string} screen @param {string} text @param {object} properties */
    const step = (screen, text, properties) =>
      make(
        'button',
        {
          type: 'button',
          'aria-current': screen === this.#screen && 'step',
          onclick: () => this.go(screen),
          ...properties,
        },
        text,
      );
    const questions = this.#predictions.map(prediction => {
      const { id, number, isCommitted, isHit, outcome } = prediction;
      if (this.#isRevealed(prediction) && !this.#unseen.has(id)) {
        const label = `Question ${number}, ${outcome.word}`;
        return step(id, `${number} ${outcome.mark}`, { 'data-state': isHit ? 'hit' : 'miss', 'aria-label': label });
      }
      const [state, mark] = isCommitted ? ['committed', ' ·'] : ['open', ''];
      return step(id, number + mark, { 'data-state': state, 'aria-label': `Question ${number}, ${state}` });
    });
    const endings = [
      step(WorksheetGuide.SCORE, 'Score', { disabled: !hasScore }),
      step(WorksheetGuide.VERDICT, 'Verdict', { disabled: !this.worksheet.sheet.committed }),
    ];
    if (this.worksheet.data.assessed) endings.reverse();
    this.#steps.replaceChildren(...questions, ...endings);
  }

  /** @param {string} label @param {() => void} action @param {...(Node | string)} beside */
  #actions(label, action = () => this.go(this.#nextScreen()), ...beside) {
    // The next screen's button can appear under the pointer, so ignore the rest of a double click.
    const primary = button(label, event => event.detail < 2 && action(), 'btn');
    return make('p', { className: 'answer-actions' }, primary, ...beside);
  }

  /** @param {Prediction} current @param {Node | string} beside */
  #next(current, beside) {
    return shortView ? '' : this.#actions('Next', undefined, this.#returnNote(current), beside);
  }

  /** The one warning that a short version gives. */
  #spoilerNote() {
    const { number } = this.worksheet;
    if (!shortView || hasPredicted(number)) return '';
    return make(
      'p',
      { className: 'answer-note' },
      'The rest of the short version gives away this design’s other predictions. To make them first, ',
      make('a', { className: 'whole-design', href: `evaluate.html#worksheet-${number}` }, 'take the whole design'),
      '.',
    );
  }

  /** For a reader who answered the short version's question in the whole worksheet, and so has had no warning. */
  #consent() {
    const note = this.#spoilerNote();
    const proceed = () => {
      recordShortPrediction(this.worksheet.number);
      this.go();
    };
    return note ? [note, this.#actions('Continue with the short version', proceed)] : [];
  }

  /** Says why “Next” leads to an earlier question, if it does. @param {Prediction} current */
  #returnNote(current) {
    const next = this.#find(this.#nextScreen());
    if (!next || next.number >= current.number) return '';
    let reason = this.#unseen.has(next.id) ? 'whose result is now ready' : 'which you have yet to explain';
    if (!next.isCommitted) reason = 'which you have yet to answer';
    return make('span', { className: 'answer-note' }, `Back to question ${next.number}, ${reason}.`);
  }

  /** Says when the result will appear. @param {Prediction} prediction */
  #waitNote({ blockers }) {
    if (this.#isHeld) return 'This worksheet is assessed, so the results follow your verdict.';
    if (!blockers.length) return '';
    const numbers = new Intl.ListFormat('en-GB').format(blockers.map(id => String(this.#find(id)?.number)));
    return `The result follows question${blockers.length > 1 ? 's' : ''} ${numbers}, which it would give away.`;
  }

  /** @param {Prediction} prediction */
  #renderPrediction(prediction) {
    const { fragment, outcome, explanation, mechanisms } = PredictionResults;
    const { id, question, answer, result, fields } = prediction;
    this.#notes.replaceChildren(...question.notes.map(note => make('li', {}, fragment(note))));

    if (!this.#isRevealed(prediction)) {
      fields.el.querySelector('legend')?.after(this.#notes);
      const wait = this.#waitNote(prediction);
      const note = make('span', { className: 'answer-note' }, wait || 'You can’t change it afterwards.');
      const diagram = fragment(this.worksheet.data.diagrams[question.diagram]);
      this.#picture.replaceChildren(make('div', { className: 'guide-diagram' }, diagram));
      this.#body.replaceChildren(
        ...(prediction.isCommitted
          ? [
              make('p', {}, `You committed ${prediction.intervalText}.`),
              this.#next(prediction, note) || note,
              ...this.#consent(),
            ]
          : [
              this.#spoilerNote(),
              this.#actions(wait ? 'Commit and continue' : 'Commit and see the result', () => this.#commit(id), note),
            ]),
      );
      return;
    }

    this.#unseen.delete(id);
    const labLink = fragment(this.worksheet.sheet.committed && result.link);
    this.#picture.replaceChildren(outcome(prediction), fragment(result.chart));
    this.#body.replaceChildren(
      answer.reason.trim() && make('p', { className: 'answer-note' }, `Your reason: ${answer.reason}`),
      ...(prediction.isSettled
        ? [explanation(prediction), this.#next(prediction, labLink)]
        : [mechanisms(prediction, key => this.#choose(prediction, key))]),
      ...this.#consent(),
      make('details', { hidden: !question.notes.length }, make('summary', {}, 'Numbers and definitions'), this.#notes),
    );
    document.dispatchEvent(new Event('dsr:table'));
  }

  #stepStatus() {
    const failing = this.#predictions.find(({ passes }) => !passes);
    if (!failing) return make('p', { className: 'answer-pass' }, '✓ You have solved step 1 of the exercise.');
    if (!failing.isSettled) return make('p', {}, 'To solve step 1 of the exercise, explain your remaining misses.');
    return make(
      'p',
      { className: 'answer-error' },
      `Step 1 is not solved: the imported interval for question ${failing.number} exceeds the worksheet’s limits. ` +
        'Correct “first” in your worksheet.toml, and check it in a terminal.',
    );
  }

  #renderScore() {
    const { summary, table } = PredictionResults.score(this.#predictions, id => this.go(id));
    const open = this.#predictions.find(({ isSettled }) => !isSettled);
    this.#unseen.clear();
    this.#picture.replaceChildren(table);
    this.#body.replaceChildren(...summary, this.#stepStatus());
    if (open) this.#body.append(this.#actions('Explain the next miss', () => this.go(open.id)));
    else if (this.worksheet.data.assessed)
      this.#body.append(make('p', { className: 'answer-actions' }, this.#labLink()));
    else this.#body.append(this.#actions('Give your verdict', () => this.go(WorksheetGuide.VERDICT)));
  }

  #labLink(className = 'btn') {
    return make('a', { className, href: `#lab-${this.worksheet.number}` }, 'Open the lab');
  }

  #renderComparison() {
    const ours = Verdict.ours();
    const hasDecided = () => this.worksheet.sheet.verdict.decision.trim() !== '';
    const isShown = ours && this.#wantsOurs && hasDecided();
    const note = make('span', { className: 'answer-note', role: 'status' }, 'Ours hints at the exercise’s answers.');
    const compare = () => {
      this.#wantsOurs = hasDecided();
      if (this.#wantsOurs) return this.go();
      note.textContent = 'First write your own verdict. A sentence is enough.';
      /** @type {HTMLElement} */ (this.worksheet.form.querySelector('.verdict textarea')).focus();
    };
    if (isShown) this.#picture.append(ours);
    this.#body.replaceChildren(
      ours && !isShown
        ? this.#actions('Compare with ours', compare, this.#labLink('btn quiet'), note)
        : make('p', { className: 'answer-actions' }, this.#labLink()),
    );
  }

  #renderVerdict() {
    const problem = make('span', { className: 'answer-error', role: 'alert' });
    const release = () => {
      if (this.worksheet.awaitsVerdict()) {
        problem.textContent = 'First write your decision, and what would change your mind.';
        return;
      }
      this.#isHeld = false;
      this.worksheet.save();
      announce(this.worksheet.number);
      this.go(this.#nextScreen());
    };
    this.#picture.replaceChildren();
    if (this.#isHeld) this.#body.replaceChildren(this.#actions('Show the results', release, problem));
    else this.#renderComparison();
  }
}
