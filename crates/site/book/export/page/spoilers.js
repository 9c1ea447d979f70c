// A static book cannot lock anything, so results start on a new page, after a warning.
import { all, element, link, one, unwrap } from './dom.js';

/** What the reader writes before each kind of gate. */
const ANSWERS = { '.drill-debrief': 'diagnosis', '.review-key': 'comments' };

/** Starts a new section at `start`, which is a new page in the PDF and a new file in the EPUB. @param {Element} start @param {string} warning */
const breakBefore = (start, warning) =>
  start.before(element('p', 'stop', element('b', '', 'Stop here. '), warning), element('hr', 'section-break'));

/** @param {HTMLElement} note */
function gateWarning(note) {
  const design = note.dataset.design;
  if (note.closest('.ledger'))
    return `The following entries could give away an answer in design ${design}. Skip them until you have completed its worksheet.`;
  if (note.closest('main')?.querySelector('.gate[data-essay]'))
    return `This essay gives away the exercise. If you plan to solve design ${design}, do that first.`;
  return `This debrief contains the answers. Complete the worksheet and the exercise of design ${design} first.`;
}

/** @param {HTMLElement} main */
export function replaceGates(main) {
  for (const lab of all(main, '.worksheet-frame ~ .lab-frame')) {
    // The lab's introduction moves with it.
    let start = lab;
    while (!start.matches('h2') && start.previousElementSibling?.matches(':not(.worksheet-frame)'))
      start = /** @type {HTMLElement} */ (start.previousElementSibling);
    breakBefore(start, 'Complete the worksheet before you turn the page, because the lab shows some of the answers.');
  }
  for (const note of all(main, '.gate-note')) {
    note.textContent = gateWarning(note);
    note.className = 'stop';
  }
  for (const gate of all(main, 'details.gate')) {
    const answer = Object.entries(ANSWERS).find(([kind]) => gate.matches(kind))?.[1] ?? 'predictions';
    if (!gate.dataset.design) breakBefore(gate, `Write down your ${answer} before you turn the page.`);
    gate.querySelector('summary')?.remove();
    unwrap(gate);
  }
}

/** Moves the spoiler sections to a new page at the end of the chapter, and links to them. @param {HTMLElement} main */
export function moveSpoilers(main) {
  const answers = all(main, '.spoiler:not(.spoiler *)').map((spoiler, index) => {
    const label = `Answer ${index + 1}`;
    const topic = all(main, ':is(h1, h2, h3):not(.spoiler *, .interactive *, .calculator-still *)').findLast(
      heading => heading.compareDocumentPosition(spoiler) & Node.DOCUMENT_POSITION_FOLLOWING,
    );
    const summary = one(spoiler, 'summary');
    spoiler.id = `spoiler-${index + 1}`;
    const reference = link(`#${spoiler.id}`, label.toLowerCase());
    spoiler.replaceWith(element('p', 'given-note', `${summary.textContent}: see `, reference, '.'));
    // A step's heading starts with its number, which would read as part of the answer's.
    summary.textContent = `${label}. ${topic?.textContent?.replace(/^(?=\d+ · )/, 'Step ') ?? ''}`;
    return spoiler;
  });
  if (!answers.length) return;
  main.append(...answers, ...all(main, ':scope > :is(.sources, .as-of)'));
  breakBefore(answers[0], 'Our answers follow. Write down yours before you turn the page.');
}

/** Splits a page at the breaks that `breakBefore` made. @param {HTMLElement} main */
export function splitSections(main) {
  const sections = [element('section', 'chapter')];
  for (const node of Array.from(main.childNodes)) {
    if (node instanceof Element && node.matches('.section-break')) sections.push(element('section', 'chapter results'));
    else sections.at(-1)?.append(node);
  }
  if (sections.some(section => section.querySelector('.section-break')))
    throw new Error('a spoiler gate is inside another element, so it cannot start a new page');
  return sections;
}
