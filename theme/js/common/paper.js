// Printing a page that the reader has answered. Their answers are included, unless they ask for a handout.
import { button, make } from './make.js';

/** Holds answers as plain text, because a form's fields clip or lose theirs on paper. It is hidden on screen. */
export const printedAnswer = () => make('div', { className: 'printed-answer' });

/** A line for `printedAnswer`, or nothing if there is no answer. @param {string} label @param {string | undefined} text */
export const answerLine = (label, text) => (text ? make('p', {}, make('b', {}, `${label}: `), text) : '');

/** Prints the page without the reader's answers. @param {string} label */
export const handoutButton = label =>
  button(
    label,
    () => {
      const { classList } = document.documentElement;
      classList.add('print-handout');
      addEventListener('afterprint', () => classList.remove('print-handout'), { once: true });
      print();
    },
    'link',
  );
