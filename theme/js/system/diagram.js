// The architecture diagram, in steady state or during a fault's replay.
import { make } from '../common/make.js';
import * as SystemAnalyser from './analyser.js';
import { SystemPlayer } from './player.js';
import * as SystemReport from './report.js';

export class SystemDiagram {
  element = make('div', { className: 'drawing own-picture' });
  /** @type {SystemPlayer} */
  player = new SystemPlayer(frame => this.#drawFrame(frame));
  #text = '';

  get width() {
    return this.element.clientWidth || 360;
  }

  /** @param {SystemView} view */
  show({ text, picture }) {
    this.#text = text;
    this.player.close();
    // Keep the previous diagram while the text isn't valid TOML.
    if (picture) SystemReport.drawFigure(this.element, picture);
    this.element.classList.toggle('is-old', !picture);
  }

  /** @param {() => unknown} redraw Not called during a replay, which it would close. The frame is redrawn instead. */
  onWidthChange(redraw) {
    let previousWidth = this.width;
    new ResizeObserver(() => {
      if (this.width === previousWidth) return;
      previousWidth = this.width;
      if (this.player.isOpen) this.player.render();
      else redraw();
    }).observe(this.element);
  }

  /** @param {SystemFrame | null} frame */
  async #drawFrame(frame) {
    const request = { text: this.#text, width: this.width, ...frame };
    const { picture } = await SystemAnalyser.call(frame ? 'watch' : 'look', request);
    // The player may have opened or closed in the meantime.
    if (picture && Boolean(frame) === this.player.isOpen) SystemReport.drawFigure(this.element, picture);
  }
}
