// Holds the position and timers when there is no room. They live in the tab's history entry, and so survive a reload.
/** @import { Clock, Manifest, State } from './types.js' */
import { locate } from './position.js';
import { MINUTE, advance } from './timing.js';

export class LocalDriver {
  /** @type {((state: State) => void)[]} */
  listeners = [];

  /** @param {Manifest} manifest */
  constructor(manifest) {
    const query = new URLSearchParams(location.search);
    this.manifest = manifest;
    this.position = locate(manifest, { show: query.get('deck'), slide: query.get('slide') });
    /** Each visited slide's clock. The current one was last read at `since`.
     * @type {{clocks: Record<string, Clock>, since: number, began: number | null}} */
    this.timers = history.state?.timers ?? { clocks: {}, since: Date.now(), began: null };
  }

  get projectorUrl() {
    return `?${new URLSearchParams({ deck: this.position.show.name, slide: this.position.slide.id, view: 'projector' })}`;
  }

  /** Brings the current slide's clock up to date. The first slide's waits, because it is up while people arrive. */
  clock() {
    const {
      timers,
      position: { slide, index },
    } = this;
    const stored = timers.clocks[slide.id];
    timers.clocks[slide.id] = stored
      ? advance(stored, Date.now() - timers.since)
      : { left: slide.minutes * MINUTE, running: index > 0 };
    timers.since = Date.now();
    return timers.clocks[slide.id];
  }

  publish() {
    const { show, slide } = this.position;
    const state = {
      show: show.name,
      slide: slide.id,
      clock: slide.minutes ? { ...this.clock() } : null,
      began: this.timers.began,
    };
    for (const listener of this.listeners) listener(state);
    const url = new URL(location.href);
    url.searchParams.set('deck', show.name);
    url.searchParams.set('slide', slide.id);
    try {
      history.replaceState({ timers: this.timers }, '', url);
    } catch {
      // Safari limits how often the URL may change. The next slide saves the state again.
    }
  }

  /** @param {(state: State) => void} listener */
  subscribe(listener) {
    this.listeners.push(listener);
    this.publish();
  }

  /** @param {string} show @param {string} slide */
  go(show, slide) {
    this.clock();
    if (show !== this.position.show.name) this.timers.began = null;
    this.position = locate(this.manifest, { show, slide });
    const {
      index,
      show: { starts },
    } = this.position;
    // Returning to the first slide, as after testing the clicker, means that the show hasn't begun.
    if (index === 0) this.timers.began = null;
    else this.timers.began ??= Date.now() - (starts[index] - starts[1]) * MINUTE;
    this.publish();
  }

  /** @param {boolean} running */
  setRunning(running) {
    this.clock().running = running;
    this.publish();
  }

  addMinute() {
    const clock = this.clock();
    clock.left = Math.max(0, clock.left) + MINUTE;
    this.publish();
  }

  reset() {
    this.timers = { clocks: {}, since: Date.now(), began: null };
    this.position = locate(this.manifest, { show: this.position.show.name, slide: null });
    this.publish();
  }
}
