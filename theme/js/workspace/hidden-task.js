// A task that gives away another step is in a spoiler section, whose label names that step, as in "step 3".
import * as Records from '../answers/records.js';
import * as Dom from './dom.js';

/** Shows the task plainly once that step is solved. @param {StepSection} section @param {StepSection[]} sections */
export function revealWhenSolved({ task }, sections) {
  const fold = task.querySelector(':scope > .spoiler');
  const number = /\bstep (\d+)/.exec(fold?.querySelector('summary')?.textContent ?? '')?.[1];
  const spoiled = sections[Number(number) - 1];
  const text = fold?.querySelector('.step-task');
  if (!fold || !text || !spoiled) return;
  Dom.live(() => {
    if (!task.contains(fold) || !Records.wasSolved(`${spoiled.design}/${spoiled.kind}`)) return;
    // The task comes from the starter file, which carries its own warning for the terminal.
    for (const paragraph of text.querySelectorAll('p'))
      if (paragraph.textContent.startsWith(`Finish step ${number} first`)) paragraph.remove();
    // The line above the fold stood in for the task's first sentence.
    const lead = fold.previousElementSibling;
    if (lead?.textContent === text.firstElementChild?.textContent) lead?.remove();
    fold.replaceWith(text);
  });
}
