// Links, the traffic on them, and the partitions that cut them.
import { cross, path, round } from '../svg.js';
import { Marks, sizeFor } from './marks.js';

/** The distance between marks on a full link, and how far they move each second, in CSS pixels. */
const PITCH = 11;
const SPEED = 45;
const MARK_SIZE = 8;
const ARROWHEAD = 7;
/** With fewer marks than this on average, a link is sometimes empty. */
const MIN_STEADY_MARKS = 1.7;

/** @typedef {{from: number[], direction: number[], start: number, length: number}} Leg */

/** @param {number[]} place @returns {Leg[]} */
function legsOf(place) {
  const legs = [];
  for (let index = 2, start = 0; index < place.length; index += 2) {
    const [x, y, toX, toY] = place.slice(index - 2, index + 2);
    const length = Math.hypot(toX - x, toY - y) || 1;
    legs.push({ from: [x, y], direction: [(toX - x) / length, (toY - y) / length], start, length });
    start += length;
  }
  return legs;
}

/** The point at a distance along a route, and optionally to one side. @param {Leg[]} legs @param {number} distance */
function pointAt(legs, distance, aside = 0) {
  const { from, direction, start } = legs.find(leg => distance <= leg.start + leg.length) ?? legs[legs.length - 1];
  const [dx, dy] = direction;
  return [from[0] + dx * (distance - start) - dy * aside, from[1] + dy * (distance - start) + dx * aside].map(round);
}

/** The part of a route between two distances. @param {Leg[]} legs @param {number} from @param {number} to */
function outlineOf(legs, from, to) {
  const corners = legs.map(({ start }) => start).filter(start => from < start && start < to);
  return `M${[from, ...corners, to].map(distance => pointAt(legs, distance)).join('L')}`;
}

/** How far along a route it meets a partition, or Infinity. @param {Leg[]} legs @param {number[]} partition */
function crossing(legs, [x, y, toX, toY]) {
  const distances = legs.map(({ from, direction: [dx, dy], start, length }) => {
    const [gapX, gapY, divisor] = [x - from[0], y - from[1], dx * (toY - y) - dy * (toX - x)];
    const along = (gapX * (toY - y) - gapY * (toX - x)) / divisor;
    const across = (gapX * dy - gapY * dx) / divisor;
    return along >= 0 && along <= length && across >= 0 && across <= 1 ? start + along : Infinity;
  });
  return Math.min(...distances);
}

/**
 * Places move along the link at a steady speed, and the traffic fills them in proportion to its rate. Traffic that
 * doesn't fit in one lane takes more.
 * @param {SystemPart<'link'>} part @param {Leg[]} legs @param {number} reach @param {SystemStage} stage
 */
function drawTraffic({ traffic, full }, legs, reach, { frame, seconds }) {
  const marks = new Marks();
  const [travelled, length] = [seconds * SPEED, Math.max(1, reach - MARK_SIZE / 2)];
  const flows = traffic.map(({ rate, mark }) => ({ mark, share: frame.value(rate) / full }));
  const expected = (/** @type {number} */ share) => (share * length) / PITCH;
  const steady = flows.filter(({ share }) => expected(share) >= MIN_STEADY_MARKS);
  const lanes = Math.ceil(steady.reduce((sum, { share }) => sum + share, 0));
  for (let distance = travelled % PITCH; distance < length; distance += PITCH) {
    const row = Math.round((travelled - distance) / PITCH);
    for (let lane = 0; lane < lanes; lane++) {
      // Multiples of the golden ratio spread any share evenly, and give the same picture every time.
      let threshold = ((((row * lanes + lane) * 0.618) % 1) + 1) % 1;
      const carried = steady.find(({ share }) => (threshold -= share / lanes) < 0);
      const [x, y] = pointAt(legs, distance + MARK_SIZE / 2, (lane - (lanes - 1) / 2) * MARK_SIZE);
      if (carried) marks.place(carried.mark, x, y, MARK_SIZE - 0.5);
    }
  }
  // A trickle could leave the link bare, so it gets one mark of its own, which may be smaller.
  flows.forEach((flow, index) => {
    if (!flow.share || steady.includes(flow)) return;
    const [x, y] = pointAt(legs, ((travelled + (index + 0.5) * PITCH) % length) + MARK_SIZE / 2);
    marks.place(flow.mark, x, y, sizeFor(expected(flow.share), MARK_SIZE - 0.5));
  });
  return String(marks);
}

/** A link that is cut ends at a partition, or else just short of its target. @type {DrawPart<'link'>} */
export function link(part, place, stage) {
  const legs = legsOf(place);
  const length = legs.reduce((sum, leg) => sum + leg.length, 0);
  if (stage.frame.value(part.cut)) {
    const cutAt = Math.min(length - ARROWHEAD, ...stage.partitions.map(ends => crossing(legs, ends) - 2 * ARROWHEAD));
    const [x, y] = pointAt(legs, cutAt);
    return (
      path(outlineOf(legs, 0, cutAt), 'wire') +
      path(outlineOf(legs, cutAt, length), 'wire idle') +
      drawTraffic(part, legs, cutAt - ARROWHEAD - 2, stage) +
      path(cross(x, y, 10), 'cross bold')
    );
  }
  const isIdle = part.traffic.length > 0 && part.traffic.every(({ rate }) => !stage.frame.value(rate));
  const base = length - ARROWHEAD;
  const head = [pointAt(legs, base, -3.5), pointAt(legs, length), pointAt(legs, base, 3.5)];
  return (
    path(outlineOf(legs, 0, base), isIdle ? 'wire idle' : 'wire') +
    path(`M${head.join('L')}z`, 'arrowhead') +
    drawTraffic(part, legs, base - 2, stage)
  );
}

/** @type {DrawPart<'partition'>} */
export function partition(_, place) {
  const legs = legsOf(place);
  const { length } = legs[0];
  const bends = Math.max(2, Math.round(length / 14));
  const points = Array.from({ length: bends + 1 }, (_, bend) =>
    pointAt(legs, (length * bend) / bends, bend % 2 ? 5 : -5),
  );
  return path(`M${points.join('L')}`, 'crack');
}
