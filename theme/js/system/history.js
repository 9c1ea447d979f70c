// Undo and redo, as snapshots of the text. Consecutive edits from one control form a group that is undone in one step.

export class SystemHistory {
  static #TYPING_PAUSE_MS = 700;

  /** @type {{undo: string[], redo: string[]}} */
  #stacks = { undo: [], redo: [] };
  /** @type {Element | undefined} */
  #groupSource;
  #lastKeystroke = 0;

  clear() {
    this.#stacks = { undo: [], redo: [] };
    this.endGroup();
  }

  endGroup() {
    this.#groupSource = undefined;
  }

  /** Ends the group if this keystroke follows a pause. */
  noteKeystroke() {
    if (Date.now() - this.#lastKeystroke > SystemHistory.#TYPING_PAUSE_MS) this.endGroup();
    this.#lastKeystroke = Date.now();
  }

  /** The text before the current group, if an edit from this control continues it. @param {Element} [source] */
  textBeforeGroup(source) {
    return this.#continuesGroup(source) ? this.#stacks.undo.at(-1) : undefined;
  }

  /**
   * @param {string} previousText
   * @param {Element} [source] The control that made the edit.
   */
  record(previousText, source) {
    if (!this.#continuesGroup(source)) this.#stacks.undo.push(previousText);
    this.#stacks.redo = [];
    this.#groupSource = source;
  }

  /** @param {'undo' | 'redo'} direction */
  can(direction) {
    return this.#stacks[direction].length > 0;
  }

  /**
   * Returns the text to restore, if there is one.
   * @param {'undo' | 'redo'} direction
   * @param {string} currentText
   */
  step(direction, currentText) {
    if (!this.can(direction)) return undefined;
    this.endGroup();
    this.#stacks[direction === 'undo' ? 'redo' : 'undo'].push(currentText);
    return this.#stacks[direction].pop();
  }

  /** @param {Element} [source] */
  #continuesGroup(source) {
    return source !== undefined && source === this.#groupSource;
  }
}
