// Decides when a figure moves. Once it is in view, it plays up to its question and waits. It goes on when the reader
// answers or presses Play, or has seen the question and scrolls on. With reduced motion, it jumps between those two
// moments instead.
import { Clock } from './clock.js';

/** Once a figure's top is this far above the window, its question is out of sight. */
const SCROLLED_ON = -24;
/** With fewer pixels to spare for the page's header and some text, a reader scrolls just to see the whole figure. */
const SPARE_HEIGHT = 120;
/** The visible fractions of a figure, or of as much of it as fits, at which it starts and at which it can count as seen. */
const [IN_VIEW, IN_FULL_VIEW] = [0.85, 0.95];
/** A jump to a link or to the end of the page may be animated, and passes each figure in less time than this. */
const SEEN_MILLISECONDS = 750;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

export class Playback {
  /** The figure acts by itself until the reader uses a control. */
  #isAutomatic = true;
  /** The time that it is playing towards. It is null when paused, but not when it is merely out of view. @type {number | null} */
  #target = null;
  #frame = 0;
  #isSeen = false;
  #seenTimer = 0;

  /**
   * @param {Element} figure
   * @param {LiveData} data Without times, there is only a before and an after.
   * @param {() => void} onChange
   */
  constructor(figure, { time: times, system }, onChange) {
    this.times = times ?? { from: 0, pause: 0, until: 1 };
    this.clock = new Clock(this.times, system?.speeds);
    this.hasMotion = times !== null;
    this.onChange = onChange;
    this.time = this.isStill ? this.times.pause : this.times.from;
    const threshold = Array.from({ length: 21 }, (_, index) => index / 20);
    new IntersectionObserver(() => this.#onView(figure), { threshold }).observe(figure);
    addEventListener('scroll', () => this.#onView(figure), { passive: true });
    reducedMotion.addEventListener('change', () => (this.#target === null ? onChange() : this.#playTo(this.#target)));
  }

  get isStill() {
    return !this.hasMotion || reducedMotion.matches;
  }

  get isPlaying() {
    return this.#target !== null;
  }

  get isOver() {
    return this.time >= this.times.until;
  }

  /** Pauses at a time. @param {number} time */
  seek(time) {
    this.#isAutomatic = false;
    this.#stopAt(time);
  }

  /** Plays to the end. */
  finish() {
    this.#isAutomatic = false;
    this.#playTo(this.times.until);
  }

  /** What the figure's button does. */
  toggle() {
    if (this.isPlaying) return this.seek(this.time);
    if (this.isOver && this.isStill) return this.seek(this.times.pause);
    if (this.isOver) this.time = this.times.from;
    this.finish();
  }

  /** @param {number} time */
  #stopAt(time) {
    cancelAnimationFrame(this.#frame);
    [this.time, this.#target, this.#frame] = [time, null, 0];
    this.onChange();
  }

  /** @param {number} target */
  #playTo(target) {
    if (this.isStill || this.time >= target) return this.#stopAt(target);
    cancelAnimationFrame(this.#frame);
    this.#target = target;
    /** @type {number | undefined} */
    let previous;
    const tick = (/** @type {number} */ now) => {
      // The cap stops a tab that was in the background from skipping the run.
      const seconds = Math.min(now - (previous ?? now), 200) / 1000;
      previous = now;
      this.time = this.clock.timeAfter(this.clock.secondsTo(this.time) + seconds);
      if (this.time >= target) return this.#stopAt(target);
      this.#frame = requestAnimationFrame(tick);
      this.onChange();
    };
    this.#frame = requestAnimationFrame(tick);
    this.onChange();
  }

  /** @param {Element} figure */
  #onView(figure) {
    const { top, bottom, height } = figure.getBoundingClientRect();
    // It has no height inside a closed fold or gate.
    const fitting = Math.min(height, Math.max(innerHeight - SPARE_HEIGHT, innerHeight / 2));
    const visible = height ? (Math.min(bottom, innerHeight) - Math.max(top, 0)) / fitting : 0;
    // Page Down can leave half a figure in view while the reader is still on the paragraph above it.
    this.#watchQuestion(top >= SCROLLED_ON && visible > IN_FULL_VIEW);
    const hasScrolledOn = this.#isAutomatic && this.#isSeen && top < SCROLLED_ON;
    if (visible <= 0) {
      cancelAnimationFrame(this.#frame);
      this.#frame = 0;
      // A reader who scrolls back up finds the result.
      const isFinishing = this.#target === this.times.until;
      if (hasScrolledOn || (isFinishing && top < 0)) this.seek(this.times.until);
    } else if (hasScrolledOn && height + SPARE_HEIGHT <= innerHeight) {
      this.finish();
    } else if (this.#target !== null) {
      if (!this.#frame) this.#playTo(this.#target);
    } else if (this.#isAutomatic && visible > IN_VIEW && this.time < this.times.pause) {
      this.#playTo(this.times.pause);
    }
  }

  /** @param {boolean} isShowing Whether the question and the picture are in the window. */
  #watchQuestion(isShowing) {
    if (isShowing) {
      this.#seenTimer ||= window.setTimeout(() => (this.#isSeen = true), SEEN_MILLISECONDS);
    } else {
      clearTimeout(this.#seenTimer);
      this.#seenTimer = 0;
    }
  }
}
