// A tank: stacked amounts and a limit. Its scale fits the fullest moment of any run, so nothing is ever cut off.
import { box, path, round } from '../svg.js';
import { LINE_HEIGHT, spread, write, writeRow } from './labels.js';

/** How far the limit's line extends beyond the walls. */
const LIP = 4;

/**
 * Tanks with the same limit share a scale, so that a reader can compare them.
 * @param {SystemPart[]} parts @param {import('./frame.js').Frame[]} frames Those of every run.
 */
export function scalesOf(parts, frames) {
  /** @type {Map<string, number>} */
  const scales = new Map();
  for (const { layers, limit, when } of /** @type {SystemPart<'tank'>[]} */ (
    parts.filter(({ kind }) => kind === 'tank')
  )) {
    const amounts = frames
      .filter(frame => frame.satisfies(when))
      .flatMap(frame => [frame.total(layers), frame.value(limit.value)]);
    scales.set(limit.value, Math.max(scales.get(limit.value) ?? 0, ...amounts));
  }
  return scales;
}

/**
 * Writes labels in a column, from the bottom up, each with a line to its level.
 * @param {(import('./frame.js').Label & {level: number, isLimit?: boolean})[]} labels @param {number[]} place
 */
function writeBeside(labels, [x, y, width, height]) {
  const items = labels.map(({ level }) => ({ centre: level, size: LINE_HEIGHT }));
  const centres = spread(items, -2, height + LINE_HEIGHT / 2);
  const [right, bottom] = [x + width, y + height];
  const drawn = labels.map((label, index) => {
    const middle = round(bottom - centres[index]);
    const leader = path(
      `M${round(right)} ${round(bottom - label.level)}h${LIP}L${round(right + 11)} ${middle}`,
      'leader',
    );
    return leader + write(right + 13, middle + 4, label, label.isLimit ? 'strong' : 'ink');
  });
  return drawn.join('');
}

/** @type {DrawPart<'tank'>} */
export function tank(part, place, { frame, arrangement, tankScales }) {
  const [x, y, width, height] = place;
  const isUpright = part[arrangement][3] >= part[arrangement][2];
  const perUnit = (isUpright ? height : width) / (tankScales.get(part.limit.value) || 1);
  /** The box between two levels, widened on both sides. @type {(low: number, high: number, extra?: number) => string} */
  const band = (low, high, extra = 0) =>
    isUpright
      ? box(x - extra, y + height - high, width + 2 * extra, high - low)
      : box(x + low, y - extra, high - low, height + 2 * extra);

  const limit = frame.value(part.limit.value) * perUnit;
  const labels = [{ ...frame.label(part.limit.label), level: limit, isLimit: true }];
  let [level, body] = [0, ''];
  for (const { value, fill, label } of part.layers) {
    const depth = frame.value(value) * perUnit;
    if (!depth) continue;
    body += path(band(level, level + depth), `layer layer-${fill}`);
    labels.push({ ...frame.label(label), level: level + depth / 2, isLimit: false });
    level += depth;
  }
  const shown = labels.filter(({ words }) => words).sort((a, b) => a.level - b.level);
  const inRow = shown.map(label => ({ ...label, centre: x + label.level }));
  return (
    (level > limit + 0.01 ? path(band(limit, level + 2, LIP), 'spill') : '') +
    path(band(0, limit), 'part') +
    body +
    path(band(limit - 1, limit + 1, LIP), 'solid') +
    (isUpright ? writeBeside(shown, place) : writeRow(inRow, y + height + LINE_HEIGHT + 2, x, x + width))
  );
}
