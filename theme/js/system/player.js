// Replays a fault in the diagram, and moves a cursor across the fault's charts.
import { button, make } from '../common/make.js';

export class SystemPlayer {
  static #FRAME_MS = 200;

  #drawFrame;
  /** @type {{fault: SystemFault, charts: Element} | undefined} */
  #replay;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  #title = make('p', { className: 'own-watched' });
  #caption = make('p', { className: 'own-now' });
  #playButton = button('', () => this.#toggle());
  #closeButton = button('Close', () => this.#dismiss(), 'link');
  #slider = make('input', {
    type: 'range',
    min: 0,
    ariaLabel: 'Simulation time',
    oninput: () => this.#setPlaying(false),
  });
  element = make(
    'div',
    { className: 'own-player', hidden: true },
    this.#title,
    make('div', { className: 'own-buttons' }, this.#playButton, this.#slider, this.#closeButton),
    this.#caption,
  );

  /** @param {(frame: SystemFrame | null) => unknown} drawFrame Receives null to return to steady state. */
  constructor(drawFrame) {
    this.#drawFrame = drawFrame;
  }

  get isOpen() {
    return Boolean(this.#replay);
  }

  get #isAtEnd() {
    return this.#slider.value === this.#slider.max;
  }

  /**
   * @param {SystemFault} fault
   * @param {Element} charts
   */
  open(fault, charts) {
    this.close();
    this.#replay = { fault, charts };
    this.#title.textContent = `Fault: ${fault.name}`;
    Object.assign(this.#slider, { max: fault.moments.length - 1, value: 0 });
    this.element.hidden = false;
    this.#playButton.focus({ preventScroll: true });
    // On a narrow screen, the diagram is far above the results.
    const sidebar = /** @type {Element} */ (this.element.parentElement);
    if (getComputedStyle(sidebar).position !== 'sticky') this.element.scrollIntoView();
    this.#setPlaying(!matchMedia('(prefers-reduced-motion: reduce)').matches);
  }

  close() {
    clearInterval(this.#timer);
    this.#replay?.charts.querySelectorAll('.f-moments').forEach(axis => axis.replaceChildren());
    this.#timer = this.#replay = undefined;
    this.element.hidden = true;
  }

  #dismiss() {
    const watchButton = /** @type {HTMLElement | undefined} */ (this.#replay?.charts.nextElementSibling);
    watchButton?.focus();
    this.close();
    this.#drawFrame(null);
  }

  #toggle() {
    if (!this.#timer && this.#isAtEnd) this.#slider.value = '0';
    this.#setPlaying(!this.#timer);
  }

  /** @param {boolean} playing */
  #setPlaying(playing) {
    clearInterval(this.#timer);
    this.#timer = playing ? setInterval(() => this.#advance(), SystemPlayer.#FRAME_MS) : undefined;
    this.#playButton.textContent = playing ? 'Pause' : 'Play';
    this.render();
  }

  #advance() {
    this.#slider.stepUp();
    if (this.#isAtEnd) this.#setPlaying(false);
    else this.render();
  }

  render() {
    const moment = this.#replay?.fault.moments[this.#slider.valueAsNumber];
    if (!this.#replay || !moment) return;
    const { fault, charts } = this.#replay;
    const { seconds, in_time: onTime, parts } = moment;
    const time = SystemPlayer.#describeTime(seconds, fault.lasts);
    this.#slider.ariaValueText = this.#caption.textContent =
      onTime === null ? time : `${time}: ${Math.round(100 * onTime)}% of requests served on time`;
    const isDuringFault = seconds > 0 && seconds <= fault.lasts;
    this.#drawFrame({ parts, struck: isDuringFault ? fault.struck : [] });
    for (const axis of charts.querySelectorAll('.f-moments')) SystemPlayer.#drawCursor(axis, seconds);
  }

  /**
   * @param {number} seconds Since the fault began.
   * @param {number} duration
   */
  static #describeTime(seconds, duration) {
    const format = (/** @type {number} */ value) => `${Math.round(value).toLocaleString('en-GB')} s`;
    if (seconds <= 0) return `${format(Math.abs(seconds))} before the fault`;
    if (seconds <= duration) return `${format(seconds)} into the fault`;
    return `${format(seconds - duration)} after the fault`;
  }

  /**
   * @param {Element} axis
   * @param {number} seconds
   */
  static #drawCursor(axis, seconds) {
    const numbers = (/** @type {string} */ attribute) => (axis.getAttribute(attribute) ?? '').split(' ').map(Number);
    const [from, to] = numbers('data-seconds');
    const [left, right, y1, y2] = numbers('data-pixels');
    const x = left + ((right - left) * (seconds - from)) / (to - from);
    axis.innerHTML = seconds < from || seconds > to ? '' : `<line x1="${x}" x2="${x}" y1="${y1}" y2="${y2}"/>`;
  }
}
