// Amounts as marks in columns: a row that grows to the right, and a queue that moves to the left.
import { box, path, round, widthOf } from '../svg.js';
import { formatted } from './frame.js';
import { LINE_HEIGHT, write, writeRow } from './labels.js';
import { Marks } from './marks.js';

const MAX_PITCH = 13;
const QUEUE_PITCH = 11;
/** A mark's size, relative to the distance between marks. */
const FILLED = 0.84;

/**
 * Fills columns with one kind of mark, from the top of the first. Returns the width that they take.
 * @param {Marks} marks @param {SystemMark} mark @param {number} count
 * @param {{x: number, y: number, rows: number, pitch: number}} grid
 */
function addColumns(marks, mark, count, { x, y, rows, pitch }) {
  for (let index = 0; index < count; index++)
    marks.place(mark, x + (Math.floor(index / rows) + 0.5) * pitch, y + ((index % rows) + 0.5) * pitch, FILLED * pitch);
  return Math.ceil(count / rows) * pitch;
}

/**
 * An amount of less than half a mark gets a smaller one, so that it is neither hidden nor exaggerated.
 * @type {DrawPart<'marks'>}
 */
export function marks({ groups, each, full }, [x, y, width, height], { frame }) {
  // Each group starts a new column.
  const pitchWith = (/** @type {number} */ rows) =>
    Math.min(MAX_PITCH, height / rows, width / (full / each / rows + groups.length - 1));
  const rows = [1, 2, 3, 4].reduce((best, next) => (pitchWith(next) > pitchWith(best) ? next : best));
  const pitch = pitchWith(rows);
  const drawn = new Marks();
  const labels = [];
  let left = x;
  for (const { value, mark, label } of groups) {
    const count = frame.value(value) / each;
    if (!count) continue;
    const top = y + height - rows * pitch;
    if (count < 0.5)
      drawn.place(mark, left + pitch / 2, top + pitch / 2, FILLED * pitch * Math.sqrt(Math.max(count, 0.2)));
    const taken = addColumns(drawn, mark, Math.round(count), { x: left, y: top, rows, pitch }) || pitch;
    labels.push({ ...frame.label(label), centre: left + taken / 2 });
    left += taken;
  }
  return drawn + writeRow(labels, y + height + LINE_HEIGHT - 1, x, x + width);
}

/**
 * How many columns each group may take. The shortest ones keep theirs, and the others share the rest equally.
 * @param {number[]} needed @param {number} available
 */
function shareColumns(needed, available) {
  const granted = [...needed];
  const order = needed.map((_, index) => index).sort((a, b) => needed[a] - needed[b]);
  order.forEach((index, rank) => {
    granted[index] = Math.min(needed[index], Math.floor(available / (order.length - rank)));
    available -= granted[index];
  });
  return granted;
}

/** A group that doesn't fit ends with the amount that isn't drawn. @type {DrawPart<'queue'>} */
export function queue({ groups, each, span }, [x, y, width, height], { frame }) {
  const [pitch, rows] = [QUEUE_PITCH, Math.max(1, Math.floor((height - 4) / QUEUE_PITCH))];
  const counts = groups.map(({ value }) => Math.round(frame.value(value) / each));
  const needed = counts.map(count => Math.ceil(count / rows));
  const granted = shareColumns(needed, Math.floor((width - 4) / pitch));
  const drawn = new Marks();
  const labels = [];
  let [left, body] = [x + 2, path(box(x, y, width, height), 'lane')];
  for (const [index, { value, mark, label }] of groups.entries()) {
    const amount = frame.value(value);
    if (!amount) continue;
    const gap = granted[index] < needed[index] ? Math.ceil((widthOf(`+${formatted(amount)}`) + 4) / pitch) : 0;
    const count = Math.min(counts[index], Math.max(0, granted[index] - gap) * rows);
    const taken = addColumns(drawn, mark, count, { x: left, y: y + (height - rows * pitch) / 2, rows, pitch });
    const omitted = { words: `+${formatted(amount - count * each)}` };
    if (gap) body += write(left + taken + (gap * pitch) / 2, y + height / 2 + 4.5, omitted, 'middle strong');
    labels.push({ ...frame.label(label), centre: left + (granted[index] * pitch) / 2 });
    left += granted[index] * pitch;
  }
  if (span) {
    const length = (frame.value(span.value) / each / rows) * pitch;
    body +=
      path(`M${round(x + 2)} ${y - 2}v-4h${round(length)}v4`, 'bracket') +
      write(x, y - 10, frame.label(span.label), '');
  }
  return body + drawn + writeRow(labels, y + height + LINE_HEIGHT, x, x + width);
}
