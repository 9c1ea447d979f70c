// Replaces form controls with blanks to write in.
import { all, element, one, retag } from './dom.js';

/** A blank, which the PDF turns into a form field. @param {string} description @param {number} lines 0 for a blank within a line. */
function blank(description, lines) {
  const rules = Array.from({ length: lines }, () => element('span', 'rule', '\u00a0'));
  const result = lines ? element('span', 'field lines', ...rules) : element('span', 'field blank', '\u00a0');
  result.title = description.replace(/\s+/g, ' ').trim();
  return result;
}

/** @param {HTMLElement} main */
export function replaceForms(main) {
  for (const extra of all(main, '.worksheet .lines, .worksheet-note')) extra.remove();
  for (const control of all(main, '.worksheet :is(input, textarea)')) {
    const question = control.closest('.question')?.querySelector('legend')?.textContent ?? '';
    control.replaceWith(
      blank(`${question} ${control.closest('label')?.textContent}`, control.matches('input') ? 0 : 3),
    );
  }
  for (const title of all(main, '.worksheet-title')) retag(one(title, 'span'), 'span', 'instructions');
  for (const guess of all(main, '.guess .blank'))
    guess.replaceWith(blank(guess.closest('tr')?.querySelector('th')?.textContent ?? '', 0));
  for (const verdict of all(main, '.own-verdict'))
    verdict.replaceWith(blank(verdict.parentElement?.textContent ?? '', 3));
  for (const select of all(main, '.drill-evidence select')) select.replaceWith(blank('Your evidence', 1));
  for (const box of all(main, 'li input[type=checkbox]')) box.replaceWith(box.hasAttribute('checked') ? '☑' : '☐');
  for (const group of all(main, 'fieldset'))
    retag(group, 'div', `${group.className} ${group.dataset.axis ?? ''}`.trim());
  for (const legend of all(main, 'legend')) retag(legend, 'p', 'legend');
  for (const label of all(main, 'label')) retag(label, 'span', `label ${label.className}`.trim());
  for (const form of all(main, 'form')) retag(form, 'div');
}
