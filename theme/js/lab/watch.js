// A lab's "Watch it happen" panel and its projector view. The playback time appears as a cursor on the lab's time
// series, and clicking one of them seeks to that time.
import { button, make } from '../common/make.js';
import { setText } from '../common/set-text.js';
import { getEngine } from '../engine.js';
import { createPlayer } from '../player/player.js';
import { keyLine, projectorDialog } from './projector-dialog.js';

/** Debounces parameter changes, so that dragging a slider doesn't start a run for every value. */
const RELOAD_DELAY_MS = 500;

const KEY_HELP = [
  ['→ or Page Down', 'reveal the outcome, then next scenario'],
  ['← or Page Up', 'previous scenario'],
  ['S or .', 'play or pause'],
  ['+', 'faster'],
  ['-', 'slower'],
  ['Esc', 'close'],
];

/**
 * @typedef {object} TimeAxis
 * @property {SVGGElement} group holds the cursor
 * @property {number[]} seconds the start and end of the axis
 * @property {number[]} pixels the plot's left, right, top and bottom
 * @property {number[]} faultWindow the start and end of the shaded fault, or empty
 */

export class WatchPanel {
  /** @param {any} lab */
  constructor(lab) {
    this.lab = lab;
    this.content = make('div');
    this.presentButton = make(
      'button',
      { type: 'button', className: 'btn quiet player-large', onclick: () => this.#openProjector() },
      'Present',
    );
    this.el = make(
      'details',
      { className: 'lab-watch', ontoggle: () => this.#onToggle() },
      make('summary', {}, 'Watch it happen'),
      this.content,
    );
    this.el.dataset.play = lab.number;
    lab.addEventListener('click', (/** @type {MouseEvent} */ event) => this.#seekToClick(event));
    lab.addEventListener('dsr:picture', () => this.#onResults());
  }

  /** New results replace the figures, cursors included, and may extend the playable range. */
  async #onResults() {
    this.#showCurrentTime();
    if (this.el.open && this.player) this.player.extendTo((await this.#fetchLength()).end);
  }

  /** How far the lab's plotted run has progressed. */
  #fetchLength() {
    return query(this.lab.engine, { op: 'length', run: this.lab.shown });
  }

  #onToggle() {
    if (!this.el.open) return this.player?.pause();
    if (!this.player) void this.#loadPlayer();
  }

  /** Reloads the player after a parameter change. Keeps the playback time, except in the projector view. */
  turned() {
    clearTimeout(this.reloadTimer);
    if (!this.player) return;
    this.player.pause();
    const time = this.player.now;
    this.reloadTimer = setTimeout(() => this.#loadPlayer(this.updateProjector ? undefined : time), RELOAD_DELAY_MS);
  }

  /** Presents the scenarios in order, playing each automatically. */
  #openProjector() {
    const { lab } = this;
    /** @type {HTMLButtonElement[]} */
    const scenarios = lab.front.scenarioButtons;
    const title = make('p', { className: 'lab-projector-number' });
    const outcome = make('p', { className: 'lab-projector-outcome' });
    const playerSlot = make('div', { className: 'lab-projector-run' });
    const activeIndex = () => scenarios.findIndex(scenario => scenario.getAttribute('aria-pressed') === 'true');
    // The outcome starts hidden so that the audience can predict it.
    let revealed = false;
    const navigate = (/** @type {number} */ step) => {
      const target = activeIndex() + step;
      const reveals = step > 0 && !revealed;
      if (!reveals && (target < 0 || target >= scenarios.length)) return;
      revealed = reveals;
      if (!reveals) scenarios[target].click();
      this.updateProjector?.();
    };
    const next = button('Next', () => navigate(1));
    const view = make(
      'div',
      { className: 'lab-projector-stage' },
      make('div', { className: 'lab-projector-head' }, title),
      playerSlot,
      outcome,
      make(
        'p',
        { className: 'lab-projector-tools' },
        button('Previous', () => navigate(-1)),
        next,
        button('Close', () => dialog.close()),
      ),
      keyLine(KEY_HELP),
    );
    const toggle = () => this.player?.toggle();
    const changeSpeed = (/** @type {number} */ step) => () => this.player?.changeSpeed(step);
    const keys = {
      ArrowRight: () => navigate(1),
      PageDown: () => navigate(1),
      ArrowLeft: () => navigate(-1),
      PageUp: () => navigate(-1),
      s: toggle,
      '.': toggle,
      '+': changeSpeed(1),
      '=': changeSpeed(1),
      '-': changeSpeed(-1),
    };
    const dialog = projectorDialog(view, { 'aria-label': 'Projector view of the simulation' }, keys, () => {
      this.updateProjector = undefined;
      this.player?.pause();
      this.el.append(this.content);
      dialog.remove();
    });
    /** Defined only while the projector view is open. */
    this.updateProjector = () => {
      setText(title, scenarios[activeIndex()]?.textContent ?? 'Custom settings');
      setText(outcome, revealed ? lab.front.outcome.textContent : 'What do you think will happen?');
      this.player?.stages.forEach((/** @type {any} */ stage, /** @type {number} */ i) => {
        const { value, caption } = lab.front.sides[i];
        setText(stage.result, revealed ? `: ${value.textContent} ${caption.textContent}` : '');
      });
    };
    dialog.show(next);
    playerSlot.append(this.content);
    this.updateProjector();
    this.player?.draw();
    this.player?.toggle();
  }

  /** @returns {TimeAxis[]} */
  #timeAxes() {
    const numbers = (/** @type {string | undefined} */ text) => (text ?? '').split(' ').filter(Boolean).map(Number);
    return [...this.lab.querySelectorAll('.f-moments')].map(group => ({
      group,
      seconds: numbers(group.dataset.seconds),
      pixels: numbers(group.dataset.pixels),
      faultWindow: numbers(group.dataset.shade),
    }));
  }

  /** @param {number} [startTime] */
  async #loadPlayer(startTime) {
    const { lab } = this;
    const loadId = (this.loadId = (this.loadId ?? 0) + 1);
    const faultWindow = this.#timeAxes().find(axis => axis.faultWindow.length)?.faultWindow;
    const { diagram, policies = {} } = JSON.parse(lab.box.dataset.animation ?? '{}');
    const sides = sidesOf(lab, policies);
    const player = createPlayer(
      liveSource(lab, () => this.#fetchLength()),
      sides.map(side => side.name),
      () => this.#showCurrentTime(),
      diagram,
    );
    sides.forEach(({ explanation }, i) => explanation && player.stages[i].explain(explanation));
    try {
      await player.begin(faultWindow, startTime);
    } catch (error) {
      this.content.replaceChildren(make('p', {}, `Could not play this run: ${/** @type {Error} */ (error).message}.`));
      return;
    }
    if (loadId !== this.loadId) return void player.source.close?.();
    this.player?.source.close?.();
    this.player = player;
    // Moving the button drops its focus, which it has if the projector view closed during loading.
    const focused = document.activeElement === this.presentButton;
    player.speedBar.append(this.presentButton);
    this.content.replaceChildren(player.el);
    if (focused) this.presentButton.focus({ preventScroll: true });
    // The canvas has no size until it is in the document.
    player.draw();
    if (this.updateProjector) player.toggle();
  }

  /** Refreshes the projector view's text and moves the cursor on each time series. */
  #showCurrentTime() {
    this.updateProjector?.();
    const now = this.player?.now;
    for (const {
      group,
      seconds: [from, to],
      pixels: [left, right, top, bottom],
    } of this.#timeAxes()) {
      const line =
        group.firstChild ?? group.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'line'));
      if (now === undefined || now < from || now > to) {
        line.remove();
        continue;
      }
      const x = left + ((right - left) * (now - from)) / (to - from);
      const coordinates = /** @type {Record<string, number>} */ ({ x1: x, x2: x, y1: top, y2: bottom });
      for (const [name, value] of Object.entries(coordinates))
        /** @type {Element} */ (line).setAttribute(name, String(value));
    }
  }

  /** @param {MouseEvent} event */
  #seekToClick(event) {
    const svg = /** @type {Element} */ (event.target).closest?.('svg');
    const axis = svg && this.player && this.#timeAxes().find(candidate => svg.contains(candidate.group));
    if (!axis) return;
    const {
      seconds: [from, to],
      pixels: [left, right],
    } = axis;
    const bounds = svg.getBoundingClientRect();
    const x = ((event.clientX - bounds.left) * /** @type {any} */ (svg).viewBox.baseVal.width) / bounds.width;
    this.player?.seek(from + (to - from) * Math.min(1, Math.max(0, (x - left) / (right - left))));
  }
}

/**
 * Each side's name, and its policy's explanation if there is one.
 * @param {any} lab
 * @param {Record<string, string>} policies
 * @returns {{name: string, explanation?: string}[]}
 */
function sidesOf(lab, policies) {
  const selectors = lab.knobs.filter((/** @type {any} */ knob) => knob.el.dataset.shelf === 'rule');
  return lab.picture.table.head.slice(1).map((/** @type {string} */ heading, /** @type {number} */ i) => {
    // Without a selector, the lab's name for a side says more than its column heading: "A: R = 1, W = 1".
    return {
      name: lab.front.sides[i].name?.textContent || heading,
      explanation: policies[selectors[i]?.text() ?? heading],
    };
  });
}

/**
 * @param {any} engine
 * @param {object} request
 */
async function query(engine, request) {
  const response = await engine.ask(request);
  if (response.error) throw new Error(response.error);
  return response;
}

/**
 * Reruns the lab's simulation on demand, in a second worker so that playback and plotting don't block each other.
 * @param {any} lab
 * @param {() => Promise<any>} fetchLength
 */
function liveSource({ number, knobs: controls, seed: { value: seed } }, fetchLength) {
  const engine = getEngine(number, ' watched');
  const knobs = Object.fromEntries(controls.map((/** @type {any} */ knob) => [knob.name, knob.value]));
  let runId = 0;
  let simulatedUntil = Infinity;
  return {
    fetchLength,
    async fetchSegments(/** @type {number} */ from, /** @type {number} */ until) {
      await engine.load();
      if (from < simulatedUntil) {
        // A simulation can't rewind, so seeking backwards restarts it.
        if (runId) await query(engine, { op: 'drop', run: runId });
        ({ run: runId } = await query(engine, { op: 'start', lab: number, knobs, seed: Number(seed) }));
      }
      const { sides } = await query(engine, { op: 'stretch', run: runId, from, until });
      // Simulated time is in whole nanoseconds, so a segment may end just before `until`. Record the actual end,
      // or the next request would look like a backward seek.
      simulatedUntil = sides[0].until;
      return sides;
    },
    close: () => runId && engine.ask({ op: 'drop', run: runId }),
  };
}
