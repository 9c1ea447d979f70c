// A step's other versions, and warnings about work that may not be saved.
import * as Drafts from '../answers/drafts.js';
import * as Status from '../answers/status.js';
import { browse } from '../answers/versions-dialog.js';
import { ofScratchCopy, ofStep } from '../answers/versions.js';
import { lossWarning } from '../common/loss-warning.js';
import { button, make } from '../common/make.js';
import { setText } from '../common/set-text.js';
import * as Dom from './dom.js';
/** @import { Experiment } from './experiment.js' */

/**
 * A version is restored into whichever text the editor holds.
 * @param {ExerciseStep} step @param {Experiment} [experiment] @param {() => void} [onRestore]
 */
export function opener(step, experiment, onRestore) {
  const versions = () => (experiment?.goal ? ofScratchCopy(step, experiment.copy) : ofStep(step));
  const element = button(
    '',
    async () => (await browse(versions(), Boolean(experiment?.goal))) && onRestore?.(),
    'link',
  );
  Dom.live(() => {
    const { length } = versions();
    element.hidden = !length;
    element.textContent = `Other versions (${length})`;
  });
  return element;
}

/** @param {ExerciseStep} step @param {...Draft} drafts */
export function notice(step, ...drafts) {
  const element = make('p', { className: 'workspace-notice', role: 'status' });
  function message() {
    if (drafts.some(({ conflicted }) => conflicted))
      return 'You also edited this step in another tab: see “Other versions”.';
    return Status.of(step) === 'untouched' ? '' : lossWarning('export your answers to keep them');
  }
  Dom.live(() => {
    const text = Drafts.storageWarning() || message();
    // Rewriting a live region would announce it on every keystroke.
    setText(element, text);
  });
  return element;
}
