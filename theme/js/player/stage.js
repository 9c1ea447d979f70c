// Draws one side of a run on a canvas: its machines, their load and the messages between them. player.js drives it.
import { make } from '../common/make.js';
import { setText } from '../common/set-text.js';
import { caption, countOf } from './captions.js';

/** @typedef {{busy: number, waiting: number, health: 'well' | 'slow' | 'failing' | 'silent'}} Occupancy */
/** @typedef {{kind: string, name: string, doing: string, machine: number, station: number}} Component */
/** @typedef {'arrived' | 'error' | 'late' | 'lost'} Delivery */
/** @typedef {[sent: number, ended: number, from: number, to: number, delivery: Delivery]} Message */
/** @typedef {{x: number, y: number, size: number, width?: number}} Cell */
/** @typedef {{kind: string, indices: number[], x: number, width: number}} Group */

const COLOURS = /** @type {const} */ (['ink', 'ink-2', 'rule', 'paper', 'fail', 'a', 'b']);
/** A healthy machine smaller than this has no border. */
const MIN_BORDERED_PX = 9;
/**
 * In multiples of the font size: the smallest machine that shows its name and queue, the height of the column
 * headings, and a message's offset from the line between two machines.
 */
const [MIN_DETAILED_EM, HEADER_EM, LANE_OFFSET_EM] = [2.6, 1.6, 0.3];

export class Stage {
  /**
   * @param {string} name
   * @param {'a' | 'b'} series
   * @param {Map<string, number>} peakBusy peak concurrency by kind, shared so that both sides use the same scale
   */
  constructor(name, series, peakBusy) {
    this.name = name;
    this.series = series;
    this.canvas = make('canvas', { role: 'img' });
    this.summary = make('p', { className: 'stage-words' });
    this.result = make('b', { className: 'stage-result' });
    this.caption = make('figcaption', {}, make('span', { className: 'stage-name' }, name, this.result));
    this.el = make('figure', { className: `stage stage-${series}` }, this.caption, this.canvas, this.summary);
    /** @type {Component[]} */
    this.components = [];
    /** @type {Occupancy[]} */
    this.occupancy = [];
    /** @type {Cell[]} */
    this.cells = [];
    /** @type {Group[]} */
    this.groups = [];
    /**
     * Queue lengths in the latest summary.
     * @type {number[]}
     */
    this.reportedWaiting = [];
    this.peakBusy = peakBusy;
    this.width = 0;
    this.height = 0;
    this.fontSize = 13;
    this.colourProbe = this.el.appendChild(make('span', { hidden: true }));
    this.themeKey = '';
    /** @type {Record<string, string>} */
    this.palette = {};
  }

  /**
   * Shows what this side's policy does, below its name.
   * @param {string} text
   */
  explain(text) {
    this.caption.append(make('span', { className: 'stage-policy' }, text));
  }

  /**
   * @param {Component[]} components
   * @param {Occupancy[]} occupancy
   */
  setComponents(components, occupancy) {
    const countChanged = components.length !== this.components.length;
    this.components = components;
    this.occupancy = occupancy.map(state => ({ ...state }));
    occupancy.forEach((state, i) => this.#trackPeak(i, state));
    // Forces a new layout on the next draw.
    if (countChanged) this.width = 0;
  }

  /**
   * @param {number} index
   * @param {Occupancy} occupancy
   */
  setOccupancy(index, occupancy) {
    this.occupancy[index] = occupancy;
    this.#trackPeak(index, occupancy);
  }

  /**
   * @param {number} index
   * @param {Occupancy} occupancy
   */
  #trackPeak(index, occupancy) {
    const { kind } = this.components[index];
    this.peakBusy.set(kind, Math.max(1, this.peakBusy.get(kind) ?? 0, occupancy.busy));
  }

  /** Groups the components' indices by kind, ordered by machine and then by station (a queue and its workers). */
  indicesByKind() {
    /** @type {Map<string, number[]>} */
    const kinds = new Map();
    this.components.forEach(({ kind }, i) => kinds.set(kind, [...(kinds.get(kind) ?? []), i]));
    kinds.forEach(indices =>
      indices.sort(
        (a, b) =>
          this.components[a].machine - this.components[b].machine ||
          this.components[a].station - this.components[b].station,
      ),
    );
    return kinds;
  }

  /**
   * The largest squares, up to `maxSize`, that fit in a centred grid.
   * @param {number} count
   * @param {number[]} area left, top, width and height
   * @param {number} maxSize
   * @returns {Cell[]}
   */
  gridCells(count, [left, top, width, height], maxSize) {
    const sizeFor = (/** @type {number} */ candidate) =>
      Math.min(width / candidate, height / Math.ceil(count / candidate));
    let columns = 1;
    for (let candidate = 2; candidate <= count; candidate += 1)
      if (sizeFor(candidate) > sizeFor(columns)) columns = candidate;
    const side = Math.min(sizeFor(columns), maxSize);
    const rows = Math.ceil(count / columns);
    return Array.from({ length: count }, (_, i) => ({
      x: left + (width - side * columns) / 2 + side * (i % columns),
      y: top + (height - side * rows) / 2 + side * Math.floor(i / columns),
      size: side,
    }));
  }

  /** Gives each kind a column that holds a grid of its machines. */
  #layOut() {
    const { canvas } = this;
    const pixelRatio = devicePixelRatio || 1;
    this.width = canvas.clientWidth;
    this.height = canvas.clientHeight;
    this.fontSize = parseFloat(getComputedStyle(canvas).fontSize);
    const headerHeight = HEADER_EM * this.fontSize;
    Object.assign(canvas, {
      width: Math.round(this.width * pixelRatio),
      height: Math.round(this.height * pixelRatio),
    });
    canvas.getContext('2d')?.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    const kinds = this.indicesByKind();
    const weight = (/** @type {number[]} */ indices) => Math.sqrt(indices.length) + 0.6;
    const gap = kinds.size > 1 ? Math.min(48, this.width / 12) : 0;
    // Reserve space for each heading, and give more of the remainder to kinds with more machines.
    const minWidth = Math.min(5 * this.fontSize, (this.width - gap * (kinds.size - 1)) / kinds.size);
    const spareWidth = this.width - gap * (kinds.size - 1) - minWidth * kinds.size;
    const totalWeight = [...kinds.values()].reduce((sum, indices) => sum + weight(indices), 0);
    let x = 0;
    this.groups = [...kinds].map(([kind, indices]) => {
      const width = minWidth + (spareWidth * weight(indices)) / totalWeight;
      const group = { kind, indices, x, width };
      x += width + gap;
      return group;
    });
    this.cells = [];
    for (const { indices, x: left, width } of this.groups) {
      this.gridCells(
        indices.length,
        [left, headerHeight, width, this.height - headerHeight],
        10 * this.fontSize,
      ).forEach((cell, i) => {
        this.cells[indices[i]] = cell;
      });
    }
  }

  /**
   * @param {Message[]} messages the messages in flight
   * @param {number} now
   * @param {number} minFlightTime the shortest time that a message is shown, in simulated seconds
   */
  draw(messages, now, minFlightTime) {
    if (!this.canvas.clientWidth) return;
    if (this.width !== this.canvas.clientWidth || this.height !== this.canvas.clientHeight) this.#layOut();
    const ctx = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d'));
    const colours = this.resolvePalette();
    const { fontSize } = this;
    ctx.clearRect(0, 0, this.width, this.height);
    ctx.font = `${fontSize}px ${getComputedStyle(this.canvas).fontFamily}`;
    ctx.textAlign = 'center';
    ctx.textBaseline = 'middle';
    for (const { kind, indices, x, width } of this.groups) {
      ctx.fillStyle = colours['ink-2'];
      ctx.fillText(
        indices.length > 1 ? countOf(indices.length, kind) : kind,
        x + width / 2,
        (HEADER_EM * fontSize) / 2,
        width + 3 * fontSize,
      );
    }
    this.cells.forEach((cell, i) => this.drawMachine(ctx, cell, i, this.occupancy[i], this.components[i].name));
    for (const [sent, ended, from, to, delivery] of messages) {
      const receiver = this.cells[to];
      // A request with no separate sender enters from above.
      const sender = from === to && receiver ? { ...receiver, y: receiver.y - receiver.size } : this.cells[from];
      const progress = Math.min(1, (now - sent) / Math.max(ended - sent, minFlightTime));
      if (!sender || !receiver || progress < 0) continue;
      const centre = (/** @type {Cell} */ cell, /** @type {'x' | 'y'} */ axis) => cell[axis] + cell.size / 2;
      const [dx, dy] = [centre(receiver, 'x') - centre(sender, 'x'), centre(receiver, 'y') - centre(sender, 'y')];
      this.drawMessage(
        ctx,
        [centre(sender, 'x') + progress * dx, centre(sender, 'y') + progress * dy],
        [dx, dy],
        delivery,
        progress,
      );
    }
  }

  /**
   * @param {CanvasRenderingContext2D} ctx
   * @param {number[]} position
   * @param {number[]} direction
   * @param {Delivery} delivery
   * @param {number} progress from 0 at the sender to 1 at the receiver
   */
  drawMessage(ctx, [x, y], [dx, dy], delivery, progress) {
    // Requests and responses travel on opposite sides of the line.
    const offset = (LANE_OFFSET_EM * this.fontSize) / Math.max(1, Math.hypot(dx, dy));
    ctx.fillStyle = delivery === 'error' || delivery === 'lost' ? this.palette.fail : this.palette.ink;
    ctx.globalAlpha = { arrived: 0.8, error: 0.9, late: 0.25, lost: 1 - progress }[delivery];
    ctx.beginPath();
    ctx.arc(x + offset * dy, y - offset * dx, this.fontSize * (delivery === 'lost' ? 0.25 : 0.17), 0, 2 * Math.PI);
    ctx.fill();
    ctx.globalAlpha = 1;
  }

  /**
   * Draws a machine, which is square unless its cell has a width.
   * @param {CanvasRenderingContext2D} ctx
   * @param {Cell} cell
   * @param {number} index
   * @param {Occupancy} occupancy
   * @param {string} name
   */
  drawMachine(ctx, { x, y, size, width = size }, index, { busy, waiting, health }, name) {
    const colours = this.palette;
    const detailed = size >= MIN_DETAILED_EM * this.fontSize;
    const margin = Math.min(3, size / 8);
    const [left, top, boxHeight, boxWidth] = [x + margin, y + margin, size - 2 * margin, width - 2 * margin];
    const peakBusy = this.peakBusy.get(this.components[index].kind) ?? 1;
    ctx.fillStyle = health === 'silent' || size < MIN_BORDERED_PX ? colours.rule : colours.paper;
    ctx.fillRect(left, top, boxWidth, boxHeight);
    // Jobs in service fill the box from the bottom, and the queue is drawn over them.
    const busyFraction = Math.min(1, busy / peakBusy);
    if (busyFraction > 0) {
      ctx.fillStyle = colours[this.series];
      ctx.globalAlpha = 0.45;
      ctx.fillRect(left, top + boxHeight * (1 - busyFraction), boxWidth, boxHeight * busyFraction);
      ctx.globalAlpha = 1;
    }
    if (detailed) {
      ctx.fillStyle = colours.ink;
      ctx.fillText(name, left + boxWidth / 2, top + boxHeight - 0.8 * this.fontSize, boxWidth - 4);
      this.#drawQueue(ctx, [left, top, boxWidth, boxHeight], waiting, this.reportedWaiting[index] ?? waiting);
    } else if (waiting > 0) {
      const queueFraction = Math.min(1, 0.25 + Math.log2(1 + waiting) / 8);
      ctx.fillStyle = colours.ink;
      ctx.fillRect(left, top + boxHeight * (1 - queueFraction), boxWidth, boxHeight * queueFraction);
    }
    if (health === 'well' && size < MIN_BORDERED_PX) return;
    ctx.strokeStyle = health === 'well' ? colours['ink-2'] : colours.fail;
    // A thick or dashed border would swamp a small machine.
    ctx.lineWidth = health === 'well' || size < MIN_BORDERED_PX ? 1 : this.fontSize / 6;
    ctx.setLineDash(health === 'slow' && detailed ? [4, 3] : []);
    ctx.strokeRect(left, top, boxWidth, boxHeight);
    ctx.setLineDash([]);
    if (health === 'silent' || health === 'failing') {
      ctx.beginPath();
      ctx.moveTo(left, top);
      ctx.lineTo(left + boxWidth, top + boxHeight);
      if (health === 'silent') {
        ctx.moveTo(left + boxWidth, top);
        ctx.lineTo(left, top + boxHeight);
      }
      ctx.stroke();
    }
  }

  /**
   * Draws the queue's length, and a dot for each waiting request that fits.
   * @param {CanvasRenderingContext2D} ctx
   * @param {number[]} area
   * @param {number} waiting
   * @param {number} reportedWaiting
   */
  #drawQueue(ctx, [left, top, outerWidth, outerHeight], waiting, reportedWaiting) {
    const colours = this.palette;
    if (waiting === 0) return;
    const [x, y] = [left + 2, top + 1.3 * this.fontSize];
    const [width, height] = [outerWidth - 4, top + outerHeight - y - 2];
    // Shrink the dots to fit. A queue of thousands becomes a solid block.
    const dotSize = Math.min(this.fontSize * 0.46, Math.sqrt((width * height) / waiting));
    const columns = Math.max(1, Math.floor(width / dotSize));
    ctx.fillStyle = colours.ink;
    ctx.beginPath();
    if (dotSize < 2.5) ctx.rect(x, y, width, height);
    else
      for (let i = 0; i < waiting && dotSize * Math.ceil((i + 1) / columns) <= height; i += 1) {
        const [dotX, dotY] = [x + dotSize * (i % columns), y + dotSize * Math.floor(i / columns)];
        // At this size squares look like circles, and are faster to draw.
        if (dotSize < 6) ctx.rect(dotX + dotSize / 6, dotY + dotSize / 6, (dotSize * 2) / 3, (dotSize * 2) / 3);
        else {
          ctx.moveTo(dotX + (dotSize * 5) / 6, dotY + dotSize / 2);
          ctx.arc(dotX + dotSize / 2, dotY + dotSize / 2, dotSize / 3, 0, 2 * Math.PI);
        }
      }
    ctx.fill();
    // Match the summary below the canvas, which updates less often than the dots.
    ctx.fillText(
      reportedWaiting.toLocaleString('en-GB') + (width > 6 * this.fontSize ? ' waiting' : ''),
      left + outerWidth / 2,
      top + 0.7 * this.fontSize,
      width,
    );
  }

  /** A canvas can't use CSS variables, so resolve them on a hidden element whenever the theme changes. */
  resolvePalette() {
    const themeKey = getComputedStyle(this.canvas).colorScheme + document.documentElement.className;
    if (themeKey !== this.themeKey) {
      this.themeKey = themeKey;
      this.palette = Object.fromEntries(
        COLOURS.map(name => {
          this.colourProbe.style.color = `var(--${name})`;
          return [name, getComputedStyle(this.colourProbe).color];
        }),
      );
    }
    return this.palette;
  }

  /** Describes the current state below the canvas and in its accessible name, and returns that name. */
  updateSummary() {
    this.reportedWaiting = this.occupancy.map(state => state.waiting);
    const text = caption(this.components, this.occupancy);
    setText(this.summary, text);
    this.canvas.setAttribute('aria-label', `${this.name}: ${text}`);
    return `${this.name}: ${text}`;
  }
}
