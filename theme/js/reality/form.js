// Takes a reality check's predictions, marks them and opens the measurements. Until there are any, paper gets the table of blanks.
//
// The build writes that table in `.reality-predictions`, directly before the gate. The questions and measurements are
// JSON after the gate's summary.
import * as Reality from '../answers/reality.js';
import * as Recent from '../answers/recent.js';
import { lossWarning } from '../common/loss-warning.js';
import { count, make } from '../common/make.js';
import { onSaveKey } from '../common/save-key.js';
import { setText } from '../common/set-text.js';
import { store } from '../common/store.js';
import { createField } from './fields.js';
import { mark } from './marking.js';

/** @param {string} check @param {boolean} isCommitted */
function storageNote(check, isCommitted) {
  if (store.isUnsaved(Reality.keyOf(check)))
    return `${store.saveError()}. Your predictions will be lost when you leave this page.`;
  const sentences = [
    'Predictions are saved in this browser.',
    !isCommitted && 'You can’t change them once they are checked.',
    Reality.read(check) && lossWarning(),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** @param {Element} container */
function setUp(container) {
  const check = container.getAttribute('data-check') ?? '';
  const gate = /** @type {HTMLDetailsElement} */ (container.nextElementSibling);
  const [summary, data] = gate.children;
  /** @type {import('./marking.js').Question[]} */
  const questions = JSON.parse(data.textContent);
  const headings = container.querySelectorAll('tbody th');
  const fields = questions.map((question, index) => createField(question, headings[index], check));
  const instructions = container.querySelector('caption')?.textContent ?? '';
  const title = make('p', { className: 'reality-title', tabIndex: -1 });
  const submit = make('button', { className: 'btn' }, 'Check my predictions');
  const status = make('p', { className: 'answer-note', role: 'status' });
  const form = make(
    'form',
    { className: 'answer-panel', autocomplete: 'off' },
    title,
    ...fields.map(({ element }) => element),
    submit,
    status,
  );
  let showsProblems = false;

  function current() {
    const { answers = {}, committed } = Reality.read(check) ?? {};
    const marks = questions.map(question => mark(question, answers));
    const [hits, misses] = ['hit', 'miss'].map(wanted => marks.filter(({ state }) => state === wanted).length);
    return { answers, isCommitted: Boolean(committed), marks, hits, misses };
  }

  function show() {
    const { answers, isCommitted, marks, hits, misses } = current();
    marks.forEach((each, index) => {
      // A question that was added after the commit stays unmarked.
      const isShown = each.state === 'invalid' ? showsProblems && !isCommitted : isCommitted;
      fields[index].show(answers, isCommitted, isShown ? each : undefined);
    });
    title.textContent = isCommitted ? `You got ${hits} of ${count(hits + misses, 'prediction')} right` : instructions;
    submit.hidden = isCommitted;
    container.classList.toggle('is-answered', Object.keys(answers).length > 0);
    const note = storageNote(check, isCommitted);
    setText(status, note);
    summary.textContent = isCommitted ? 'All the measurements' : 'Show the measurements without predicting';
    if (isCommitted) gate.open = true;
  }

  function saveAgain() {
    const saveError = Reality.update(check, {});
    show();
    return { subject: 'Your predictions are', saveError, rescue: 'Print them before you leave this page.' };
  }

  form.addEventListener('input', ({ target }) => {
    const { name, value } = /** @type {HTMLInputElement} */ (target);
    const { answers, isCommitted } = current();
    // Another tab may have committed first.
    if (!isCommitted) {
      if (value) answers[name] = value.slice(0, Reality.MAX_ANSWER_CHARS);
      else delete answers[name];
      Reality.update(check, { answers });
      Recent.touch(`reality/${check}`);
    }
    show();
  });

  form.addEventListener('submit', event => {
    event.preventDefault();
    const { isCommitted, marks, misses } = current();
    const problem = fields.find((_, index) => marks[index].state === 'invalid');
    if (!isCommitted && !problem) Reality.update(check, { committed: new Date().toISOString(), misses });
    showsProblems = true;
    show();
    if (problem) return problem.focus();
    title.focus({ preventScroll: true });
    container.scrollIntoView();
  });

  onSaveKey(form, () =>
    Reality.read(check) ? saveAgain() : { note: 'There is nothing to save yet. Predictions are saved as you type.' },
  );

  // A later release may have new measurements.
  const { isCommitted, misses } = current();
  if (isCommitted && misses !== Reality.read(check)?.misses) Reality.update(check, { misses });
  container.append(form);
  show();
  // A page's second check is inside the first one's gate, which a reader with answers here has opened before.
  if (location.hash === `#${container.id}` && Reality.read(check)) {
    container.closest('details')?.setAttribute('open', '');
    container.scrollIntoView();
  }
  addEventListener('storage', ({ key }) => [null, Reality.keyOf(check)].includes(key) && show());
}

document.querySelectorAll('.reality-predictions').forEach(setUp);
