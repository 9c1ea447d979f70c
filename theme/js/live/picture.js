// Shows a picture that is redrawn on every frame, without undoing a browser's translation of its labels.

export class Picture {
  #name = '';
  #markup = '';
  /** The labels on show, by their original words. @type {Map<string, Element[]>} */
  #labels = new Map();

  /** @param {HTMLElement} box */
  constructor(box) {
    this.box = box;
  }

  /** @param {string} name Its accessible name. */
  name(name) {
    if (name !== this.#name) this.box.setAttribute('aria-label', name);
    this.#name = name;
  }

  /** @param {string} markup An SVG element. */
  show(markup) {
    if (markup === this.#markup) return;
    const previous = this.#labels;
    [this.#markup, this.#labels] = [markup, new Map()];
    this.box.innerHTML = markup;
    for (const label of this.box.querySelectorAll('text')) {
      const words = label.innerHTML;
      const translated = previous.get(words)?.shift();
      if (translated) label.replaceChildren(...translated.childNodes);
      this.#labels.set(words, [...(this.#labels.get(words) ?? []), label]);
    }
  }
}
