// The parts of a system that stay where they are: zones, users, machines and notes.
import { Layers, box, cross, disc, path, round } from '../svg.js';
import { formatted } from './frame.js';
import { LINE_HEIGHT, write, writeRow } from './labels.js';

/** The width and height that one person takes up. */
const PERSON = [15, 19];

/** @type {DrawPart<'zone'>} */
export function zone({ label, down }, [x, y, width, height], { frame }) {
  const place = `x="${round(x + 0.5)}" y="${y + 0.5}" width="${round(width - 1)}" height="${height - 1}"`;
  const outline = `<rect ${place} rx="8" class="zone${frame.value(down) ? ' down' : ''}"/>`;
  return outline + write(x + 8, y + 17, frame.label(label), 'strong');
}

/** The icons only approximate the share that is failing, so it is also written out. @type {DrawPart<'users'>} */
export function users({ label, count, failing }, [x, y, width], { frame }) {
  const percent = frame.value(failing);
  const columns = Math.ceil(count / Math.ceil(count / Math.max(1, Math.floor(width / PERSON[0]))));
  const centre = x + width / 2;
  const served = count - Math.round((count * percent) / 100);
  const layers = new Layers(['succeeded', 'cross bold']);
  for (let person = 0; person < count; person++) {
    const across = centre + ((person % columns) - (columns - 1) / 2) * PERSON[0];
    const top = y + LINE_HEIGHT + 3 + Math.floor(person / columns) * PERSON[1];
    const body = `M${round(across - 5.5)} ${top + 16}a5.5 8 0 0 1 11 0z`;
    if (person < served) layers.add('succeeded', disc(across, top + 3.5, 7) + body);
    else layers.add('cross bold', cross(across, top + 9, 9));
  }
  const below = y + 2 * LINE_HEIGHT + Math.ceil(count / columns) * PERSON[1];
  const failures = percent ? write(centre, below, { words: `${formatted(percent)}% fail`, tone: 'bad' }, 'middle') : '';
  return write(centre, y + 11, frame.label(label), 'middle strong') + layers + failures;
}

/** @type {DrawPart<'machine'>} */
export function machine({ label, state, down, shapes }, [x, y, width, height], { frame, arrangement, stretch }) {
  const lines = [label, state].map(text => frame.label(text)).filter(({ words }) => words);
  // A little below the middle, which leaves room for a cylinder's lid.
  const first = y + 0.54 * height + 3.5 - ((lines.length - 1) * LINE_HEIGHT) / 2;
  const transform = `translate(${round(x)} ${y}) scale(${stretch.toFixed(3)} 1)`;
  const texts = lines.map((line, index) =>
    write(x + width / 2, first + index * LINE_HEIGHT, line, index ? 'middle ink' : 'middle strong'),
  );
  return `<g transform="${transform}" class="${frame.value(down) ? 'down' : ''}">${shapes[arrangement]}</g>${texts.join('')}`;
}

/** @type {DrawPart<'machines'>} */
export function machines({ levels, last }, [x, y, width, height], { frame }) {
  const percentages = frame.levels(levels);
  const pitch = width / percentages.length;
  const layers = new Layers(['hollow', 'enough level']);
  percentages.forEach((percent, index) => {
    const [left, filled] = [x + (index + 0.15) * pitch, (height * percent) / 100];
    layers.add('hollow', box(left + 0.5, y + 0.5, 0.7 * pitch - 1, height - 1));
    layers.add('enough level', box(left, y + height - filled, 0.7 * pitch, filled));
  });
  const span = last ? frame.value(last.value) * pitch : 0;
  if (!last || !span) return String(layers);
  const [left, bottom] = [x + width - span, y + height];
  return (
    layers +
    path(`M${round(left + 1)} ${bottom + 2}v4h${round(span - 2)}v-4`, 'bracket') +
    writeRow([{ ...frame.label(last.label), centre: left + span / 2 }], bottom + 18, x, x + width)
  );
}

/** @type {DrawPart<'note'>} */
export const note = ({ text, align }, [x, y], { frame }) => write(x, y, frame.label(text), align);
