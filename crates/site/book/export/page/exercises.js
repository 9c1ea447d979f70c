// Prints each step's starter code where the website has its editor.
import * as Downloads from '../../../../../theme/js/answers/downloads.js';
import { withoutTask } from '../../../../../theme/js/workspace/task-comment.js';
import { all, element } from './dom.js';

/** The elements from a step's facts to the next heading. @param {Element} facts */
function taskOf(facts) {
  const task = [facts];
  for (
    let next = facts.nextElementSibling;
    next && !next.matches('h2, h3, .sources, .as-of');
    next = next.nextElementSibling
  )
    task.push(next);
  return task;
}

/** @param {HTMLElement} main */
export async function addStarters(main) {
  for (const notice of all(main, '.exercise-setup .without-script')) {
    notice.replaceWith(
      element(
        'p',
        '',
        'Each coding step is printed with its starter code. To have your answer checked, use the editors on this page in the web edition, or the Rust toolchain.',
      ),
    );
  }
  for (const facts of all(main, '.step-facts:not([data-step=predict])')) {
    const { steps } = await Downloads.exercise(facts.dataset.design?.slice(0, 2) ?? '');
    const [{ file, starter }] = steps.filter(step => step.kind === facts.dataset.step);
    const code = withoutTask(starter);
    taskOf(facts)
      .at(-1)
      ?.after(
        element('p', 'starter-title', 'Starter code: ', element('code', '', file)),
        element('pre', 'starter', element('code', 'language-rust', code.trimEnd())),
      );
  }
}
