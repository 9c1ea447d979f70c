// Plays both sides of a run in sync, with controls to pause, step, seek and change speed. stage.js draws each side.
import { button, make } from '../common/make.js';
import { setText } from '../common/set-text.js';
import { DiagramStage } from '../lab/diagram-stage.js';
import { Legend } from './captions.js';
import { Stage } from './stage.js';

/**
 * An interval of one side's run, serialised from the Rust `Segment`. Times are simulated seconds.
 * @typedef {object} Segment
 * @property {number} from
 * @property {number} until
 * @property {boolean} over whether the run ends here
 * @property {any[]} places the components
 * @property {any[]} full each component's initial occupancy
 * @property {[time: number, component: number, occupancy: any][]} changes
 * @property {any[]} ways the messages that ended in this interval
 * @property {number} each how many messages each entry of `ways` represents
 */

/**
 * @typedef {object} Source
 * @property {() => Promise<{end: number, fault_start?: number | null}>} fetchLength `fault_start` is the first fault's start
 * @property {(from: number, until: number) => Promise<Segment[]>} fetchSegments returns one segment per side
 * @property {() => void} [close] frees a live simulation
 */

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
/** The shortest time that a message stays on screen, in real seconds. */
const MIN_FLIGHT_SECONDS = 0.35;
/** How much to fetch at a time, in real seconds of playback. */
const BUFFER_SECONDS = 1.2;
/** Limits the initial speed to what a viewer can follow. */
const MAX_EVENTS_PER_SECOND = 4000;
/** Above this, messages are sampled and each dot represents several. */
const MAX_DOTS_PER_SEGMENT = 700;

/** Playback rates in simulated seconds per real second: a 1-2-5 series from 1 µs, then whole minutes and hours. */
const RATES = [
  ...[-6, -5, -4, -3, -2, -1, 0].flatMap(power => [1, 2, 5].map(n => Number(`${n}e${power}`))),
  10,
  20,
  60,
  120,
  300,
  600,
  1200,
  3600,
  7200,
  18_000,
];
/**
 * Rounds a rate down to an entry of `RATES`, then moves by `steps` entries.
 * @param {number} rate
 * @param {number} steps
 */
const stepRate = (rate, steps) =>
  RATES[Math.max(0, Math.min(RATES.length - 1, RATES.findLastIndex(candidate => candidate <= rate * 1.001) + steps))];
const UNITS = /** @type {[number, string][]} */ ([
  [3600, 'h'],
  [60, 'min'],
  [1, 's'],
  [1e-3, 'ms'],
  [1e-6, 'µs'],
]);
const formatDuration = (/** @type {number} */ seconds) => {
  const [size, unit] = UNITS.find(([size]) => seconds >= size) ?? UNITS[UNITS.length - 1];
  return `${Number((seconds / size).toPrecision(3))}\u202f${unit}`;
};

/**
 * Formats a simulated time, omitting digits that would change too fast to read at this rate.
 * @param {number} time
 * @param {number} rate
 */
const formatTime = (time, rate) =>
  rate >= 60
    ? `${Math.floor(time / 3600)}\u202fh ${Math.floor(time / 60) % 60}\u202fmin`
    : `${time.toFixed(Math.max(0, Math.min(6, Math.ceil(-Math.log10(rate)) + 1)))}\u202fs`;

/**
 * For a segment with no messages, shows each rise in a component's job count as an arriving request.
 * @param {Segment} side
 * @param {any[]} known each component's occupancy, as currently drawn
 */
const inferArrivals = (side, known) => {
  const jobs = side.full.map((occupancy, i) => (known[i] ?? occupancy).busy + (known[i] ?? occupancy).waiting);
  return side.changes.flatMap(([time, index, { busy, waiting }]) => {
    const increased = busy + waiting > jobs[index];
    jobs[index] = busy + waiting;
    return increased ? [[time, time, index, index, 'arrived']] : [];
  });
};

class Player {
  /**
   * @param {Source} source
   * @param {string[]} names
   * @param {() => void} onUpdate called after each frame or speed change
   * @param {import('../lab/diagram-stage.js').Diagram} [diagram] the diagram to draw the sides on
   */
  constructor(source, names, onUpdate, diagram) {
    this.source = source;
    this.onUpdate = onUpdate;
    const peakBusy = new Map();
    this.stages = names.map((name, i) => {
      const side = i ? 'b' : 'a';
      return diagram ? new DiagramStage(name, side, peakBusy, diagram) : new Stage(name, side, peakBusy);
    });
    this.playButton = button('Play', () => this.toggle());
    this.seekBar = make('input', {
      type: 'range',
      min: 0,
      max: 1,
      step: 'any',
      value: 0,
      oninput: () => this.seek(Number(this.seekBar.value)),
    });
    this.seekBar.setAttribute('aria-label', 'Simulation time');
    this.faultMarker = make('span', { className: 'player-ill' });
    // An output is a live region by default, and this one changes in every frame.
    this.timeLabel = make('output', { className: 'player-time', 'aria-live': 'off' });
    this.speedLabel = make('span', { className: 'player-pace' });
    this.faultButton = button('Jump to fault', () => this.seek(Math.max(0, this.faultStart - this.rate)));
    this.status = make('p', { className: 'sr', role: 'status' });
    this.legend = new Legend();
    this.legendLabel = make('p', { className: 'player-key' });
    this.messagesPerDot = 1;
    this.el = make(
      'div',
      { className: 'player' },
      make('div', { className: 'stages' }, ...this.stages.map(stage => stage.el)),
      make(
        'div',
        { className: 'player-bar' },
        this.playButton,
        button('Step', () => this.step()),
        this.faultButton,
        make('span', { className: 'player-track' }, this.faultMarker, this.seekBar),
        this.timeLabel,
      ),
      (this.speedBar = make(
        'div',
        { className: 'player-bar' },
        button('Slower', () => this.changeSpeed(-1)),
        this.speedLabel,
        button('Faster', () => this.changeSpeed(1)),
      )),
      this.legendLabel,
      this.status,
    );
    this.now = 0;
    this.rate = 1;
    this.end = 0;
    this.lastFrameAt = 0;
    this.lastSummaryTick = 0;
    /** @type {Promise<boolean> | undefined} */
    this.pendingFetch = undefined;
    this.faultStart = 0;
    /** @type {number[]} */
    this.faultWindow = [];
    this.clearBuffer();
  }

  clearBuffer() {
    this.bufferedUntil = this.now;
    /** @type {[number, number, any][][]} */
    this.changes = this.stages.map(() => []);
    /** @type {any[][]} */
    this.messages = this.stages.map(() => []);
    this.generation = (this.generation ?? 0) + 1;
  }

  /**
   * Extends the seek bar as more of the run becomes available.
   * @param {number} end
   */
  extendTo(end) {
    this.end = Math.max(this.end, end);
    this.seekBar.max = String(this.end);
    const [from, to] = this.faultWindow;
    this.faultMarker.hidden = from === undefined;
    this.faultMarker.style.left = `${(100 * from) / this.end}%`;
    this.faultMarker.style.right = `${100 - 100 * Math.min(1, (to ?? from) / this.end)}%`;
  }

  /**
   * Chooses a speed that suits the run's length and event rate, and draws the first frame.
   * @param {number[]} [faultWindow] the fault's start and end, if known
   * @param {number} [startTime] defaults to just before the fault
   */
  async begin(faultWindow = [], startTime = undefined) {
    const length = await this.source.fetchLength();
    const faultStart = faultWindow[0] ?? length.fault_start ?? undefined;
    this.faultButton.hidden = faultStart === undefined;
    this.faultWindow = faultWindow;
    this.faultStart = faultStart ?? 0;
    this.now = startTime ?? this.faultStart;
    this.extendTo(Math.max(length.end, this.now));
    const { end } = this;
    const sampleDuration = end / 2000;
    const sides = await this.source.fetchSegments(this.now, this.now + sampleDuration);
    const eventCount = Math.max(1, ...sides.map(side => side.changes.length + side.ways.length));
    this.rate = stepRate(
      Math.min(
        (end - this.now) / 20,
        (faultWindow[1] - faultWindow[0]) / 5 || Infinity,
        (MAX_EVENTS_PER_SECOND * sampleDuration) / eventCount,
      ),
      0,
    );
    await this.seek(startTime ?? Math.max(0, this.now - this.rate));
  }

  /** @param {number} steps */
  changeSpeed(steps) {
    this.rate = stepRate(this.rate, steps);
    this.messagesPerDot = 1;
    this.#updateControls();
  }

  /** Draws the current frame and announces it to screen readers. */
  draw() {
    this.#drawFrame();
    this.#announce();
  }

  /** @param {number} time */
  async seek(time) {
    this.now = Math.min(time, this.end);
    this.clearBuffer();
    await this.#bufferNext();
    this.draw();
  }

  async step() {
    this.pause();
    const target = Math.min(this.end, this.now + this.rate / 2);
    while (this.bufferedUntil < target && (await this.#bufferNext()));
    this.now = target;
    this.draw();
  }

  toggle() {
    if (this.playing) return this.pause();
    if (reducedMotion.matches) return void this.step();
    if (this.now >= this.end && this.end > 0) return void this.seek(0).then(() => this.toggle());
    this.playing = true;
    this.playButton.textContent = 'Pause';
    this.lastFrameAt = performance.now();
    requestAnimationFrame(timestamp => this.#tick(timestamp));
  }

  pause() {
    if (!this.playing) return;
    this.playing = false;
    this.playButton.textContent = 'Play';
    this.#announce();
  }

  /** @param {number} timestamp */
  #tick(timestamp) {
    if (!this.playing || !this.el.isConnected) return;
    const elapsed = Math.min(0.1, Math.max(0, (timestamp - this.lastFrameAt) / 1000));
    this.lastFrameAt = timestamp;
    // Playback stalls at the end of the buffer.
    this.now = Math.min(this.now + elapsed * this.rate, this.bufferedUntil, this.end);
    if (this.bufferedUntil - this.now < (BUFFER_SECONDS * this.rate) / 2) void this.#bufferNext();
    this.#drawFrame();
    if (this.now >= this.end) return this.pause();
    requestAnimationFrame(nextTimestamp => this.#tick(nextTimestamp));
  }

  /**
   * Buffers each side's next segment.
   * @returns {Promise<boolean>} false at the end of the run
   */
  async #bufferNext() {
    if (this.pendingFetch) return this.pendingFetch;
    if (this.bufferedUntil >= this.end) return false;
    const { bufferedUntil, generation } = this;
    this.pendingFetch = this.source
      .fetchSegments(bufferedUntil, Math.min(this.end, bufferedUntil + BUFFER_SECONDS * this.rate))
      .then(sides => {
        this.pendingFetch = undefined;
        // A seek during the fetch makes its result stale.
        if (generation !== this.generation) return this.#bufferNext();
        this.messagesPerDot = Math.max(
          this.messagesPerDot,
          ...sides.map(side => side.each * Math.ceil(side.ways.length / MAX_DOTS_PER_SEGMENT)),
        );
        sides.forEach((side, i) => {
          if (bufferedUntil === this.now || this.stages[i].components.length !== side.places.length)
            this.stages[i].setComponents(side.places, side.full);
          this.changes[i].push(...side.changes);
          const messages = side.ways.length ? side.ways : inferArrivals(side, this.stages[i].occupancy);
          this.legend.add(side, messages);
          this.messages[i].push(...messages.filter((_, nth) => nth % Math.ceil(this.messagesPerDot / side.each) === 0));
        });
        this.bufferedUntil = sides[0]?.until ?? this.end;
        setText(this.legendLabel, this.legend.text);
        return true;
      });
    return this.pendingFetch;
  }

  #drawFrame() {
    const minFlightTime = MIN_FLIGHT_SECONDS * this.rate;
    this.stages.forEach((stage, i) => {
      const changes = this.changes[i];
      let applied = 0;
      // Delay each change, so that a machine fills when the request's dot reaches it.
      while (applied < changes.length && changes[applied][0] + minFlightTime <= this.now)
        stage.setOccupancy(changes[applied][1], changes[applied++][2]);
      changes.splice(0, applied);
      this.messages[i] = this.messages[i].filter(([sent, ended]) => Math.max(ended, sent + minFlightTime) > this.now);
      stage.draw(this.messages[i], this.now, minFlightTime);
    });
    this.#updateControls();
  }

  #updateControls() {
    this.onUpdate();
    this.seekBar.value = String(this.now);
    this.timeLabel.textContent = formatTime(this.now, this.rate);
    this.seekBar.setAttribute('aria-valuetext', this.timeLabel.textContent);
    setText(
      this.speedLabel,
      `${formatDuration(this.rate)} simulated per second${this.messagesPerDot > 1 ? `; ${this.messagesPerDot} messages per moving dot` : ''}`,
    );
    // Throttle the text so that it stays readable during playback.
    const summaryTick = Math.floor(performance.now() / 400);
    if (this.playing && summaryTick !== this.lastSummaryTick) {
      this.lastSummaryTick = summaryTick;
      this.stages.forEach(stage => stage.updateSummary());
    }
  }

  #announce() {
    setText(
      this.status,
      `At ${this.timeLabel.textContent}. ${this.stages.map(stage => stage.updateSummary()).join('. ')}.`,
    );
  }
}

/**
 * A source for a run that has already been recorded.
 * @param {Segment[]} sides
 * @returns {Source}
 */
export const recorded = sides => ({
  fetchLength: async () => ({ end: sides[0].until }),
  async fetchSegments(from, until) {
    return sides.map(side => {
      const initial = side.full.map(occupancy => ({ ...occupancy }));
      side.changes
        .filter(([time]) => time < from)
        .forEach(([, index, occupancy]) => {
          initial[index] = occupancy;
        });
      const within = (/** @type {number} */ time) => time >= from && time < until;
      return {
        ...side,
        from,
        until,
        full: initial,
        changes: side.changes.filter(([time]) => within(time)),
        ways: side.ways.filter(([, ended]) => within(ended)),
      };
    });
  },
});

/**
 * @param {Source} source
 * @param {string[]} names
 * @param {() => void} [onUpdate]
 * @param {import('../lab/diagram-stage.js').Diagram} [diagram]
 */
export const createPlayer = (source, names, onUpdate = () => {}, diagram = undefined) =>
  new Player(source, names, onUpdate, diagram);
