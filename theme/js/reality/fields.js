// The controls for one of a reality check's questions, and the line that marks it.
import { MAX_ANSWER_CHARS } from '../answers/reality.js';
import { make } from '../common/make.js';
import { printedAnswer } from '../common/paper.js';
import { ENDS } from './marking.js';
/** @import { Mark, Question } from './marking.js' */

/** @param {Question} question */
function controls(question) {
  if ('choices' in question)
    return question.choices.map(value =>
      make('label', { className: 'answer-option' }, make('input', { type: 'radio', name: question.id, value }), value),
    );
  const [low, high] = ENDS.map(end =>
    make('input', {
      type: 'text',
      name: `${question.id}.${end}`,
      inputMode: 'decimal',
      maxLength: MAX_ANSWER_CHARS,
      'aria-label': question.unit ? `${end}, in ${question.unit}` : end,
    }),
  );
  return [low, 'to', high, question.unit];
}

/** The answer on paper, with a blank for whatever is missing. @param {Question} question @param {Record<string, string>} answers */
function inWriting(question, answers) {
  /** @param {string} name */
  const written = name => (answers[name] ? make('b', {}, answers[name]) : make('span', { className: 'blank' }));
  if ('choices' in question) return [written(question.id)];
  const [low, high] = ENDS.map(end => written(`${question.id}.${end}`));
  return [low, ' to ', high, ` ${question.unit}`];
}

/** @param {Question} question @param {Element} heading The question in the printed table. @param {string} check */
export function createField(question, heading, check) {
  const note = make('p', { className: 'reality-mark', id: `mark-${check}-${question.id}` });
  const legend = make('legend', {}, ...heading.cloneNode(true).childNodes);
  const printed = printedAnswer();
  const element = make(
    'fieldset',
    {},
    legend,
    make('div', { className: 'answer-actions' }, ...controls(question)),
    printed,
    note,
  );
  const inputs = [...element.querySelectorAll('input')];
  for (const input of inputs) input.setAttribute('aria-describedby', note.id);
  return {
    element,
    focus: () => inputs[0].focus(),
    /** @param {Record<string, string>} answers @param {boolean} isFrozen @param {Mark} [mark] */
    show(answers, isFrozen, mark) {
      for (const input of inputs) {
        const text = answers[input.name] ?? '';
        if (input.type === 'radio') {
          input.checked = input.value === text;
          input.disabled = isFrozen && !input.checked;
        } else {
          if (input.value !== text) input.value = text;
          input.readOnly = isFrozen;
          input.setAttribute('aria-invalid', String(mark?.state === 'invalid'));
        }
      }
      printed.replaceChildren(...(Object.keys(answers).length ? inWriting(question, answers) : []));
      note.textContent = mark?.text ?? '';
      note.dataset.state = mark?.state ?? '';
    },
  };
}
