// One frame of a system's run: its quantities, and the conditions and labels that depend on them.

/** @typedef {{words: string, tone?: Tone}} Label */

/** @param {number} value */
export const formatted = value => value.toLocaleString('en-GB');

export class Frame {
  /** @param {SystemRecording} recording @param {number} index */
  constructor(recording, index) {
    this.recording = recording;
    this.index = index;
  }

  /** The frame that is current at a time. @param {SystemRecording} recording @param {number} time */
  static at(recording, time) {
    const next = recording.times.findIndex(start => start > time + 1e-6);
    return new Frame(recording, next < 0 ? recording.times.length - 1 : Math.max(0, next - 1));
  }

  /** @param {string | null} name Without one, the value is zero. */
  value(name) {
    return name ? this.recording.series[name][this.index] : 0;
  }

  /** @param {{value: string}[]} amounts */
  total(amounts) {
    return amounts.reduce((sum, { value }) => sum + this.value(value), 0);
  }

  /** Each machine's percentage. @param {string} name */
  levels(name) {
    return this.recording.levels[name].map(machine => machine[this.index]);
  }

  /** Each machine's count. @param {string} name */
  counts(name) {
    return this.recording.counts[name].map(machine => machine[this.index]);
  }

  /** Whether a condition such as `cut !promoted` is true. */
  satisfies(condition = '') {
    const terms = condition.match(/\S+/g) ?? [];
    return terms.every(term => term.startsWith('!') === (this.value(term.replace(/^!+/, '')) === 0));
  }

  /** @param {SystemText} text @returns {Label} */
  label(text) {
    const phrase = typeof text === 'string' ? { text, tone: undefined } : text.find(({ when }) => this.satisfies(when));
    const words = phrase?.text.replace(/\{(.*?)\}/g, (_, name) => formatted(this.value(name))) ?? '';
    return { words, tone: phrase?.tone };
  }
}
