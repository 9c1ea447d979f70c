// Animates one side of a run on its design's architecture diagram, with machines inside the parts and messages on the
// arrows. crates/site/diagrams/src/stage.rs lays out the diagram, and stage.js draws each machine and message.
import { make } from '../common/make.js';
import { Stage } from '../player/stage.js';

/** @typedef {number[]} Point */
/** @typedef {{from: string[], to: string[], points: Point[]}} Route */
/** @typedef {{svg: string, size: number[], slots: Record<string, number[]>, routes: Route[]}} Backdrop */
/**
 * @typedef {object} Diagram
 * @property {Record<string, string[]>} places the parts that show each kind of machine
 * @property {Record<string, string[]>} queues the parts that show each kind's queues
 * @property {string[]} grids the parts that arrange their machines in a grid
 * @property {Backdrop} wide
 * @property {Backdrop} narrow
 */

/** @typedef {{x: number, y: number, size: number, width?: number}} Cell */
/** @typedef {{part: string, cell: Cell}} Placement */

/** The font size, in the diagram's units. */
const FONT_SIZE = 11;
/** In a page, the wide layout is used until it would have to shrink below this scale. */
const SMALLEST_SCALE = 0.8;

const centre = (/** @type {Cell} */ { x, y, size, width = size }) => [x + width / 2, y + size / 2];

/**
 * The diagram part that shows a kind's nth machine. Machines beyond the listed parts share the grids, round robin.
 * @param {string[]} parts
 * @param {string[]} grids
 * @param {number} nth
 */
function partOf(parts, grids, nth) {
  const shared = parts.filter(part => grids.includes(part));
  return parts[nth] ?? shared[(nth - parts.length) % shared.length];
}

/**
 * The point at `progress` (0 to 1) along a line, and the line's direction there.
 * @param {Point[]} line
 * @param {number} progress
 */
function pointAlong(line, progress) {
  const steps = line.slice(1).map(([x, y], i) => [x - line[i][0], y - line[i][1]]);
  const lengths = steps.map(([dx, dy]) => Math.hypot(dx, dy));
  let remaining = progress * lengths.reduce((sum, length) => sum + length, 0);
  let i = 0;
  for (; i < steps.length - 1 && remaining > lengths[i]; i += 1) remaining -= lengths[i];
  const fraction = remaining / (lengths[i] || 1);
  return [[line[i][0] + fraction * steps[i][0], line[i][1] + fraction * steps[i][1]], steps[i]];
}

/**
 * The corners of the shortest chain of arrows between two parts, in either direction. It passes only through parts
 * that aren't simulated, and is empty if there is no such chain.
 * @param {Backdrop} backdrop
 * @param {string} from
 * @param {string} to
 * @returns {Point[]}
 */
function findPath({ routes, slots }, from, to) {
  const bidirectional = [
    ...routes,
    ...routes.map(route => ({ from: route.to, to: route.from, points: route.points.toReversed() })),
  ];
  const reached = new Map([[from, /** @type {Point[]} */ ([])]]);
  for (const [part, points] of reached) {
    if (part === to) return points;
    if (part !== from && slots[part]) continue;
    for (const route of bidirectional.filter(route => route.from.includes(part))) {
      for (const next of route.to) if (!reached.has(next)) reached.set(next, [...points, ...route.points]);
    }
  }
  return [];
}

export class DiagramStage extends Stage {
  /**
   * Where each component is drawn.
   * @type {Placement[]}
   */
  #machines = [];
  /**
   * Where its queue is drawn, if that is a part of its own.
   * @type {Placement[]}
   */
  #queues = [];
  /** @type {Map<string, Point[]>} */
  #pathCache = new Map();
  /** @type {Backdrop | undefined} */
  #backdrop;

  /**
   * @param {string} name
   * @param {'a' | 'b'} series
   * @param {Map<string, number>} peakBusy
   * @param {Diagram} diagram
   */
  constructor(name, series, peakBusy, diagram) {
    super(name, series, peakBusy);
    this.diagram = diagram;
    this.fontSize = FONT_SIZE;
    this.frame = make('div');
    this.view = make('div', { className: 'stage-view' }, this.frame);
    this.canvas.replaceWith(this.view);
    this.frame.append(this.canvas);
    /**
     * The latest frame's arguments, for redrawing it at another size.
     * @type {[any[], number, number]}
     */
    this.lastDrawArgs = [[], 0, 1];
    // Resizing the drawing can resize the view, which must not happen inside the observer's callback.
    new ResizeObserver(() => requestAnimationFrame(() => this.draw(...this.lastDrawArgs))).observe(this.view);
  }

  /** Chooses the layout that suits the view, and scales the canvas to the diagram's units. */
  #fit() {
    const { wide, narrow } = this.diagram;
    const { clientWidth: width, clientHeight: height } = this.view;
    // The projector view has a fixed height, while a page grows to fit.
    const fixedHeight = Boolean(getComputedStyle(this.view).getPropertyValue('--fit-height'));
    const scaleOf = (/** @type {Backdrop} */ { size }) => Math.min(width / size[0], fixedHeight ? height / size[1] : 1);
    const backdrop = scaleOf(wide) >= (fixedHeight ? scaleOf(narrow) : SMALLEST_SCALE) ? wide : narrow;
    const scale = scaleOf(backdrop);
    if (backdrop !== this.#backdrop) this.#setBackdrop(backdrop);
    Object.assign(this.frame.style, {
      width: `${backdrop.size[0] * scale}px`,
      height: `${backdrop.size[1] * scale}px`,
    });
    const pixelScale = scale * (devicePixelRatio || 1);
    Object.assign(this.canvas, {
      width: Math.round(backdrop.size[0] * pixelScale),
      height: Math.round(backdrop.size[1] * pixelScale),
    });
    this.canvas.getContext('2d')?.setTransform(pixelScale, 0, 0, pixelScale, 0, 0);
    this.width = this.view.clientWidth;
    this.height = this.view.clientHeight;
    this.#placeComponents(backdrop);
  }

  /** @param {Backdrop} backdrop */
  #setBackdrop(backdrop) {
    this.#backdrop = backdrop;
    this.#pathCache.clear();
    const svg = /** @type {Element} */ (make('template', { innerHTML: backdrop.svg }).content.firstElementChild);
    // The canvas has the accessible name, and both sides would otherwise have the same ids.
    svg.querySelectorAll('title, desc').forEach((/** @type {Element} */ el) => el.remove());
    svg.removeAttribute('aria-labelledby');
    svg.setAttribute('aria-hidden', 'true');
    this.frame.replaceChildren(svg, this.canvas);
  }

  /**
   * Shares each part's area among the machines or queues that it shows.
   * @param {Backdrop} backdrop
   */
  #placeComponents({ slots }) {
    const { places, queues, grids } = this.diagram;
    const groups = [...this.indicesByKind()].map(([kind, indices]) => ({ kind, indices, x: 0, width: 0 }));
    this.groups = groups;
    /** @type {Placement[]} */
    const placements = [];
    const assign = (/** @type {Record<string, string[]>} */ parts) => {
      /** @type {Placement[]} */
      const assigned = [];
      for (const group of groups) {
        group.indices.forEach((/** @type {number} */ index, /** @type {number} */ nth) => {
          const part = partOf(parts[group.kind] ?? [], grids, nth);
          if (part) placements.push((assigned[index] = { part, cell: { x: 0, y: 0, size: 0 } }));
        });
      }
      return assigned;
    };
    this.#machines = assign(places);
    this.#queues = assign(queues);
    for (const [part, [x, y, width, height]] of Object.entries(slots)) {
      const occupants = placements.filter(placement => placement.part === part);
      const cellWidth = width / occupants.length;
      const cells = grids.includes(part)
        ? this.gridCells(occupants.length, [x, y, width, height], height)
        : occupants.map((_, i) => ({ x: x + i * cellWidth, y, size: height, width: cellWidth }));
      occupants.forEach((placement, i) => {
        placement.cell = cells[i];
      });
    }
    // A browser check reads this, to catch a kind of machine that pictures.toml has left out.
    this.el.dataset.unplaced = [
      ...new Set(
        this.components
          .filter((/** @type {unknown} */ _, /** @type {number} */ i) => !this.#machines[i])
          .map((/** @type {{kind: string}} */ component) => component.kind),
      ),
    ].join(', ');
  }

  /**
   * The line that a message follows. One that has no sender comes along the arrow into its part.
   * @param {Backdrop} backdrop
   * @param {number} from
   * @param {number} to
   * @returns {Point[]}
   */
  #messagePath(backdrop, from, to) {
    const [start, end] = [from, to].map(index => this.#queues[index] ?? this.#machines[index]);
    if (!start || !end) return [];
    if (from === to) return backdrop.routes.find(route => route.to.includes(end.part))?.points ?? [];
    const key = `${start.part} ${end.part}`;
    const corners = this.#pathCache.get(key) ?? findPath(backdrop, start.part, end.part);
    this.#pathCache.set(key, corners);
    return corners.length ? corners : [centre(start.cell), centre(end.cell)];
  }

  /**
   * @param {any[]} messages the messages in flight
   * @param {number} now
   * @param {number} minFlightTime the shortest time that a message is shown, in simulated seconds
   */
  draw(messages, now, minFlightTime) {
    this.lastDrawArgs = [messages, now, minFlightTime];
    if (!this.view.clientWidth) return;
    if (this.width !== this.view.clientWidth || this.height !== this.view.clientHeight) this.#fit();
    const backdrop = /** @type {Backdrop} */ (this.#backdrop);
    const ctx = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d'));
    this.resolvePalette();
    ctx.clearRect(0, 0, backdrop.size[0] + 1, backdrop.size[1] + 1);
    Object.assign(ctx, {
      font: `${FONT_SIZE}px ${getComputedStyle(this.canvas).fontFamily}`,
      textAlign: 'center',
      textBaseline: 'middle',
    });
    this.#machines.forEach(({ cell }, index) => {
      const [occupancy, queue] = [this.occupancy[index], this.#queues[index]];
      this.drawMachine(ctx, cell, index, queue ? { ...occupancy, waiting: 0 } : occupancy, '');
      if (queue) this.drawMachine(ctx, queue.cell, index, { busy: 0, waiting: occupancy.waiting, health: 'well' }, '');
    });
    for (const [sent, ended, from, to, delivery] of messages) {
      const progress = Math.min(1, (now - sent) / Math.max(ended - sent, minFlightTime));
      const line = progress < 0 ? [] : this.#messagePath(backdrop, from, to);
      if (!line.length) continue;
      const [x, y] = pointAlong(line, progress);
      this.drawMessage(ctx, x, y, delivery, progress);
    }
  }
}
