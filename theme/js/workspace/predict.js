// The predict step is solved on the Predict page. Its workspace has the status, the hints and a link there.
import * as Status from '../answers/status.js';
import { make } from '../common/make.js';
import { isCommitted } from '../worksheets/gates.js';
import * as Dom from './dom.js';
import * as Help from './help.js';
import { Tabs } from './tabs.js';
import * as Versions from './versions.js';

/** @param {ExerciseStep} step */
function panel(step) {
  const { number } = step.design;
  const [text, link] = [make('p'), make('a', { className: 'btn' })];
  Dom.live(() => {
    const [hasCommitted, isSolved] = [isCommitted(number), Status.of(step) === 'solved'];
    text.textContent = isSolved
      ? '✓ You have solved this step.'
      : 'Finishing the Predict page solves this step. The other steps don’t depend on it.';
    text.classList.toggle('answer-pass', isSolved);
    link.textContent = hasCommitted ? 'Show my results' : 'Make your predictions';
    link.href = `evaluate.html#${hasCommitted ? 'results' : `worksheet-${number}`}`;
    link.classList.toggle('quiet', isSolved);
  });
  return make('div', { className: 'answer-panel predict-step' }, text, link);
}

/** @param {StepSection} section @param {ExerciseStep} step @param {HTMLElement} nextLink */
export function mount({ panes, task }, step, nextLink) {
  const help = new Tabs('predict-help', 'Task and help', [{ name: 'Task', element: task }, Help.hintsTab(step)]);
  const badge = make('span', { className: 'workspace-badge' });
  Dom.live(() => {
    badge.dataset.status = Status.of(step);
    badge.textContent = Status.label(step);
    nextLink.hidden = badge.dataset.status !== 'solved';
  });
  panes.replaceChildren(
    make('div', { className: 'workspace-brief' }, help.bar, help.panels),
    make(
      'div',
      { className: 'workspace-work' },
      make(
        'div',
        { className: 'workspace-header' },
        make('b', {}, 'Your worksheet'),
        badge,
        make('span', { className: 'workspace-file-actions' }, Versions.opener(step)),
      ),
      make('div', { className: 'workspace-predictions' }, panel(step), nextLink),
    ),
  );
}
