// A figure's clock, whose speed can change during a run: it converts between the run's time and real seconds.

/** Without declared speeds, how long a figure takes to play up to its question, and from there on, in seconds. */
const LEAD_IN = 4;
const REMAINDER = 12;
/** Below this many minutes per second, a clock in minutes also shows seconds, or it would seem to have stopped. */
const SLOW = 0.1;

export class Clock {
  /** @param {LiveTimes} times @param {ClockSpeed[]} [speeds] */
  constructor({ from, pause, until }, speeds) {
    /** @type {ClockSpeed[]} */
    this.speeds = speeds ?? [
      { from, perSecond: (pause - from) / LEAD_IN },
      { from: pause, perSecond: (until - pause) / REMAINDER },
    ];
  }

  /** How long the figure takes to play up to a time. @param {number} time */
  secondsTo(time) {
    const spans = this.speeds.map(({ from, perSecond }, index) => {
      const end = Math.min(time, this.speeds[index + 1]?.from ?? time);
      return Math.max(0, end - from) / perSecond;
    });
    return spans.reduce((sum, seconds) => sum + seconds);
  }

  /** The time that it reaches after playing for some seconds. @param {number} seconds */
  timeAfter(seconds) {
    const { from, perSecond } = this.speeds.findLast(speed => this.secondsTo(speed.from) <= seconds) ?? this.speeds[0];
    return from + (seconds - this.secondsTo(from)) * perSecond;
  }

  /** @param {number} time */
  #speedAt(time) {
    return this.speeds.findLast(({ from }) => from <= time) ?? this.speeds[0];
  }

  /** `5 min`, or `5 min 6 s` in slow motion. @param {number} time @param {string} unit */
  reading(time, unit) {
    return unit === 'min' && this.#speedAt(time).perSecond < SLOW
      ? exactReading(time, unit)
      : `${Math.floor(time)} ${unit}`;
  }

  /** `60× speed`, if the figure declares its speeds. @param {number} time */
  speedLabel(time) {
    const { multiple } = this.#speedAt(time);
    return multiple ? `${multiple.toLocaleString('en-GB')}× speed` : '';
  }
}

/** `5 min 6 s` or `10.5 s`. @param {number} time @param {string} unit */
export function exactReading(time, unit) {
  if (unit !== 'min') return `${Math.floor(time * 10 + 1e-6) / 10} ${unit}`;
  const seconds = Math.floor(time * 60 + 1e-6);
  return `${Math.floor(seconds / 60)} min${seconds % 60 ? ` ${seconds % 60} s` : ''}`;
}
