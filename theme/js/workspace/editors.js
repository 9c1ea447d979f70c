// Shows one of a step's texts: the graded answer or the scratch copy. Each has an editor of its own, so that Undo can't
// carry one into the other.
import * as Recent from '../answers/recent.js';
import { make } from '../common/make.js';
import * as Editor from './editor.js';

export const MODIFIER = /Mac|iP/.test(navigator.platform) ? 'Cmd' : 'Ctrl';

export class Editors {
  element = make('div', { className: 'workspace-editor' });
  /** @type {Map<Draft, ReturnType<typeof Editor.create>>} */
  #byDraft = new Map();

  /** @param {ExerciseStep} step @param {() => void} onRun */
  constructor(step, onRun) {
    this.step = step;
    this.onRun = onRun;
  }

  /** Returns the editor that is now showing. @param {Draft} draft @param {boolean} isScratch */
  show(draft, isScratch) {
    const { id, name, starter, api } = this.step;
    const editor =
      this.#byDraft.get(draft) ??
      Editor.create({
        text: draft.text,
        starter,
        api,
        label: `${isScratch ? 'Scratch copy of ' : ''}${name}.rs. Press ${MODIFIER} Enter to run, or Tab to leave the editor.`,
        onEdit(text) {
          // Text from an import or another tab is already in the draft.
          if (text !== draft.text) Recent.touch(id);
          draft.save(text);
        },
        onRun: this.onRun,
      });
    this.#byDraft.set(draft, editor);
    this.element.replaceChildren(editor.element);
    return editor;
  }
}
