// A box that shows one slide at a time, scaled to its width.
/** @import { LabChanges, Manifest, Position, Room } from './types.js' */
import { rerun } from './lab.js';
import { addPhones, questionOf } from './phones.js';
import { WIDTH, drawSlide, fit, part } from './slide.js';
import { formatTimer, timeOfDay } from './timing.js';

export class SlideScreen {
  element = part('screen');
  drawn = '';

  /** @param {Manifest} manifest */
  constructor(manifest) {
    this.manifest = manifest;
    const scale = () => this.element.style.setProperty('--scale', String(this.element.clientWidth / WIDTH));
    new ResizeObserver(scale).observe(this.element);
  }

  /** @param {Position} position @param {Room} [room] @param {LabChanges | null} [labChanges] */
  show(position, room, labChanges) {
    const { show, slide } = position;
    const wanted = JSON.stringify([show.name, slide.id, slide.lab && !room?.inviting ? labChanges : room]);
    if (wanted === this.drawn) return;
    this.drawn = wanted;
    const element = drawSlide(this.manifest, position);
    if (room) addPhones(element, slide, room, questionOf(this.manifest, slide));
    this.element.replaceChildren(element);
    fit(element);
    if (slide.lab && labChanges && !room?.inviting) rerun(element, slide.lab, labChanges);
  }

  /** @param {number} left Milliseconds. */
  showTime(left) {
    this.element.querySelector('.slide-timer')?.replaceChildren(left > 0 ? formatTimer(left) : 'Time is up');
    this.element.querySelector('.slide-return')?.replaceChildren(`Back at ${timeOfDay(Date.now() + left)}`);
  }
}
