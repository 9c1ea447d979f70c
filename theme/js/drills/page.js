// Takes the reader through a drill: diagnosis, repair and debrief. The stored answer decides what is unlocked.
//
// The changes are not in the HTML: they arrive with the verdict on a correct diagnosis. A diagnosis is saved when it is
// committed, and a repair on every change. After a pass, nothing replaces the answer until the reader presses "Start
// again".
import { PageError } from '../answers/downloads.js';
import * as Drafts from '../answers/drafts.js';
import * as Recent from '../answers/recent.js';
import * as Records from '../answers/records.js';
import * as Status from '../answers/status.js';
import { onSaveKey } from '../common/save-key.js';
import * as Dom from '../workspace/dom.js';
import * as DrillFile from './answer.js';
import { DrillMenuForm } from './menu.js';
import { DrillResult } from './result.js';

export class DrillPage {
  static #MAX_PLOT_WIDTH = 720;
  #diagnosisResult = new DrillResult();
  #repairResult = new DrillResult();
  #menu = new DrillMenuForm();
  #lockedNote = DrillPage.#find('.drill-repair .drill-note');
  /** The answer that the forms show. */
  #text = '';
  /** The stored answer when this page last read or wrote it. */
  #stored = '';
  /** Whether the stored answer was written somewhere other than this page. */
  #isRestored = false;
  /** The verdict on the committed diagnosis. @type {DrillResponse | undefined} */
  #diagnosis;
  /** Counts requests and edits, so that a verdict on an earlier answer is dropped. */
  #turn = 0;

  /** @param {string} selector */
  static #find(selector) {
    return /** @type {HTMLElement} */ (document.querySelector(selector));
  }

  /** @param {HTMLFormElement} form @param {ExerciseStep} step */
  constructor(form, step) {
    this.form = form;
    this.step = step;
    this.draft = Drafts.open(step);
    form.after(this.#diagnosisResult.element);
    form.append(this.#diagnosisResult.printed, this.#menu.printed, this.#repairResult.printed);
    this.#lockedNote.after(this.#menu.element, this.#repairResult.element);
    form.addEventListener('submit', () => this.#commit());
    // A failed download is reported when the answer is committed.
    form.addEventListener('change', () => DrillFile.prepare(step).catch(() => {}), { once: true });
    form.addEventListener('change', () => this.#changeDiagnosis());
    this.#menu.element.addEventListener('input', () => this.#changeRepair());
    this.#menu.element.addEventListener('submit', event => {
      event.preventDefault();
      // A repair is judged with the committed diagnosis, so the form has to show that one.
      if (!this.#isCommitted()) this.#select(DrillFile.parse(this.#text));
      this.#replay().then(() => this.#repairResult.scrollIntoView());
    });
    onSaveKey(DrillPage.#find('main'), () => this.#saveAgain());
    this.#text = this.#stored = step.starter;
    const uncommitted = history.state?.diagnosis;
    Dom.live(() => {
      if (this.draft.text !== this.#stored) this.#restore();
    });
    if (uncommitted) this.#select(uncommitted);
  }

  /** The diagnosis that the form shows. */
  #selected() {
    return { cause: this.form.cause.value, evidence: this.form.evidence.value };
  }

  /** @param {Omit<DrillAnswer, 'changes'>} diagnosis */
  #select({ cause, evidence }) {
    this.form.reset();
    this.form.cause.value = cause;
    this.form.evidence.value = evidence;
    this.form.dispatchEvent(new Event('change'));
  }

  /** Whether the form shows the answer's diagnosis. */
  #isCommitted() {
    const [selected, { cause, evidence }] = [this.#selected(), DrillFile.parse(this.#text)];
    return selected.cause === cause && selected.evidence === evidence;
  }

  /** The history entry keeps an uncommitted diagnosis through a reload, without making it part of the answer. */
  #remember() {
    history.replaceState({ ...history.state, diagnosis: this.#isCommitted() ? null : this.#selected() }, '');
  }

  /** Shows an answer from an earlier visit, an import or another tab. */
  async #restore() {
    this.#text = this.#stored = this.draft.text;
    this.#isRestored = true;
    this.#select(DrillFile.parse(this.#text));
    await this.#diagnose();
    await this.#replayIfJudged();
  }

  /** @param {Partial<DrillAnswer>} edit */
  #save(edit) {
    const [answer, status] = [DrillFile.parse(this.#text), Status.of(this.step)];
    this.#text = DrillFile.format(this.step, { ...answer, ...edit });
    // Trying other options afterwards must not cost the reader a passing answer.
    if (status === 'solved') return;
    Recent.touch(this.step.id);
    const mayPass = this.#isRestored && status === 'unjudged' && answer.changes.length > 0;
    this.#stored = this.#text;
    this.#isRestored = false;
    if (mayPass) Drafts.replace(this.step, this.#text);
    else DrillFile.save(this.step, this.draft, this.#text);
  }

  /** @returns {import('../common/save-key.js').SaveOutcome} */
  #saveAgain() {
    if (this.draft.text === this.step.starter) return { note: 'Your diagnosis is saved when you commit it.' };
    return {
      subject: this.#text === this.#stored ? 'Your answer is' : 'Your first passing answer is',
      saveError: this.draft.saveAgain(),
      rescue: 'Export it before you leave this page.',
      note: this.#isCommitted() ? '' : 'That doesn’t include the diagnosis that you have yet to commit.',
    };
  }

  async #commit() {
    // A file that the judge could not read is replaced, even if it has the same diagnosis.
    if (!this.#isCommitted() || !this.#diagnosis) this.#save(this.#selected());
    this.#remember();
    await this.#diagnose();
    this.#diagnosisResult.scrollIntoView();
    await this.#replayIfJudged();
  }

  #changeDiagnosis() {
    this.#remember();
    this.#showDiagnosis();
  }

  #changeRepair() {
    this.#turn += 1;
    this.#save({ changes: this.#menu.changes });
    this.#repairResult.outdate('You have changed your repair. Replay it to get a verdict.');
  }

  /** Shows the verdict on the committed diagnosis, unless the form has a different one. */
  #showDiagnosis() {
    if (!this.#diagnosis) return;
    if (this.#isCommitted()) {
      this.#diagnosisResult.show(this.#diagnosis, Boolean(this.#diagnosis.verdict.menu));
      return;
    }
    this.#turn += 1;
    this.#diagnosisResult.outdate('You have changed your diagnosis. Commit it to get a verdict.');
    this.#repairResult.outdate('Your choices have changed. Replay your repair to get a verdict.');
  }

  async #diagnose() {
    this.#diagnosis = undefined;
    this.#offer(null);
    if (this.#text === this.step.starter) {
      this.#turn += 1;
      this.#diagnosisResult.clear();
      return;
    }
    const text = DrillFile.withoutChanges(this.#text);
    const response = await this.#judge(text, this.#diagnosisResult, 'Checking your diagnosis…');
    if (!response) return;
    this.#diagnosis = response;
    this.#showDiagnosis();
    this.#offer(response.verdict.menu);
  }

  /** Replays a repair unasked only if that costs no attempt. */
  async #replayIfJudged() {
    const hasRepair = this.#diagnosis?.verdict.menu && DrillFile.parse(this.#text).changes.length;
    if (hasRepair && this.#isCommitted() && Status.of(this.step) !== 'unjudged') await this.#replay();
  }

  async #replay() {
    const diagnosis = this.#diagnosis?.verdict;
    if (!DrillFile.parse(this.#text).changes.length && diagnosis?.stage !== 'solved') {
      this.#repairResult.say('not-judged', 'Choose at least one change.');
      return;
    }
    const response = await this.#judge(this.#text, this.#repairResult, 'Replaying with your repair…');
    if (!response) return;
    const { verdict } = response;
    verdict.paragraphs = verdict.paragraphs.filter(text => !diagnosis?.paragraphs.includes(text));
    if (this.#text !== this.#stored)
      verdict.paragraphs.push('Your first passing answer is still the one that is saved.');
    this.#repairResult.show(response, verdict.stage === 'solved');
  }

  /** Records and returns a verdict, unless it fails or is overtaken. @param {string} source @param {DrillResult} result @param {string} waiting */
  async #judge(source, result, waiting) {
    const turn = ++this.#turn;
    result.say('running', waiting);
    try {
      const response = await DrillFile.judge(
        this.step,
        source,
        Math.min(this.form.clientWidth, DrillPage.#MAX_PLOT_WIDTH),
      );
      if (turn !== this.#turn) return undefined;
      const { stage, attempted, menu } = response.verdict;
      // A wrong diagnosis fails the whole answer, whatever its changes are.
      const judged = menu ? source : this.#text;
      if (attempted && judged === this.#stored)
        Records.recordVerdict(this.step.id, { passed: stage === 'solved', source: judged });
      return response;
    } catch (error) {
      if (turn === this.#turn) result.say('not-judged', 'Your answer was not judged.', PageError.from(error).message);
      return undefined;
    }
  }

  /** Lists the changes, or locks them. @param {DrillMenu | null} menu */
  #offer(menu) {
    this.#repairResult.clear();
    this.#lockedNote.hidden = Boolean(menu);
    this.#menu.show(menu, DrillFile.parse(this.#text).changes);
  }
}
