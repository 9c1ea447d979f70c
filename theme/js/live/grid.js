// The grid drawing: a square for each machine, with gauges below it. Each look has its own shape or brightness.
import { Layers, STRIP_HEIGHT, box, clamp, cross, disc, moved, path, round, square, text, widthOf } from './svg.js';

export const LAYERS = ['enough', 'hollow', 'failed', 'first', 'solid', 'cutout', 'cutout-line', 'followed'];
/** A tall grid's squares shrink, within this range, until the figure fits a 720 px window. */
const [MIN_PITCH, MAX_PITCH] = [9, 17];
/** The height that such a window leaves for the stage and the control's rows together, and that of one row. */
const [SHARED_HEIGHT, ROW_HEIGHT] = [410, STRIP_HEIGHT + 2];
const [TITLE_HEIGHT, HEADING_HEIGHT, GAUGE_HEIGHT] = [19, 17, 29];
/** In a smaller square, a cross would leave only the outline, which is another look. */
const MIN_CROSSED_SIZE = 7;

/** @param {Layers} layers @param {string} look @param {number} x @param {number} y @param {number} size */
export function addMachine(layers, look, x, y, size) {
  if (look === 'absent') return;
  if (look === 'followed') return layers.add('followed', square(x, y, size));
  if (look === 'busy') return layers.add('first', disc(x, y, size));
  if (look === 'incomplete') return layers.add('hollow', square(x, y, size - 1.2));
  layers.add(look === 'down' || look === 'broken' ? 'failed' : 'enough', square(x, y, size));
  if (look === 'flagged') layers.add('solid', disc(x, y, size * 0.4));
  if (look === 'down') layers.add('cutout', disc(x, y, size * 0.4));
  if (look === 'broken' && size >= MIN_CROSSED_SIZE) layers.add('cutout-line', cross(x, y, size * 0.6));
}

/** @param {GridRecording} recording @param {number} time */
const frameAt = ({ step, gauges }, time) => Math.min(Math.floor(time / step + 1e-6), gauges[0].values.length - 1);

/** @param {GridRecording} recording @param {number} frame @returns {MachineLook[]} */
function looksAt({ columns, rows, changes }, frame) {
  const looks = Array.from({ length: columns * rows }, () => /** @type {MachineLook} */ ('healthy'));
  let [from, machine] = [0, 0];
  for (const [frames, machines, look] of changes) {
    from += frames;
    machine += machines;
    if (from > frame) break;
    looks[machine] = look;
  }
  return looks;
}

/** @param {RecordedGauge} gauge @param {number} value */
const isBad = ({ needed = 0, allowed = Infinity }, value) => value < needed || value > allowed;

/** A gauge without a limit is neither good nor bad. @param {RecordedGauge} gauge @param {number} value */
function fillOf(gauge, value) {
  if (gauge.needed === undefined && gauge.allowed === undefined) return 'first';
  return isBad(gauge, value) ? 'failed' : 'enough';
}

/** @param {RecordedGauge} gauge @param {number} value @param {number} width */
function readingOf({ label, format, total }, value, width) {
  if (format === 'percent') return `${label}: ${value}%`;
  if (format === 'yes-no') return `${label}: ${value ? 'yes' : 'no'}`;
  if (value === 0) return `${label}: none`;
  const outOf = format === 'out-of-total' && width > 280 ? ` of ${total.toLocaleString('en-GB')}` : '';
  return `${label}: ${value.toLocaleString('en-GB')}${outOf}`;
}

/** A limit at either end of a gauge needs no mark. @param {RecordedGauge} gauge */
function markedLimit({ needed, allowed = 0, total }) {
  const value = needed ?? allowed;
  return value > 0 && value < total ? { value, word: needed ? 'needed' : 'allowed' } : null;
}

/** @param {RecordedGauge} gauge @param {number} frame @param {number} width @returns {Sketch} */
function drawGauge(gauge, frame, width) {
  const { total, values } = gauge;
  const value = values[frame];
  const reading = readingOf(gauge, value, width);
  let body = text(0, 14, reading, `digits ${isBad(gauge, value) ? 'strong bad' : 'ink'}`);
  body += path(box(0, 18, width, 9), 'track');
  body += path(box(0, 18, (value / total) * width, 9), fillOf(gauge, value));
  const limit = markedLimit(gauge);
  if (!limit) return { body, height: GAUGE_HEIGHT };
  const tick = (limit.value / total) * width;
  const note = `${limit.value}${gauge.format === 'percent' ? '%' : ''} ${limit.word}`;
  // Digits and round letters are wider than the estimate's average.
  const halfNote = widthOf(note) / 2 + 8;
  const centre = clamp(tick, halfNote, width - halfNote);
  // Allow for the longest reading, so that the note stays in one place during playback.
  const fitsAbove = centre - halfNote > widthOf(readingOf(gauge, total, width)) + 12;
  body += path(box(tick - 1, 16, 2, 13), 'solid') + text(centre, fitsAbove ? 13 : 40, note, 'middle');
  return { body, height: fitsAbove ? GAUGE_HEIGHT : 40 };
}

/** @param {GridRecording} grid @param {number} height */
const pitchThatFits = ({ rows, headings, gauges }, height) =>
  Math.floor((height - TITLE_HEIGHT - headings.length * HEADING_HEIGHT - gauges.length * GAUGE_HEIGHT) / rows);

/** The top of a row, or of the gauges. @param {GridRecording} grid @param {number} row @param {number} pitch */
const topOf = ({ headings }, row, pitch) =>
  TITLE_HEIGHT + row * pitch + HEADING_HEIGHT * headings.filter(([first]) => first <= row).length;

/**
 * Draws the gauges below a grid. They don't shrink with its squares, because their text needs the width.
 * @param {GridRecording} grid @param {number} frame @param {number} pitch @param {number} width @returns {Sketch}
 */
function drawGauges(grid, frame, pitch, width) {
  let [body, height] = ['', topOf(grid, grid.rows, pitch)];
  for (const gauge of grid.gauges) {
    const drawn = drawGauge(gauge, frame, Math.min(width, grid.columns * MAX_PITCH));
    body += moved(0, height, drawn.body);
    height += drawn.height;
  }
  return { body, height };
}

/** @param {LiveData} data @param {LiveTimes} times @returns {LiveDrawing} */
export function gridDrawing(data, { from, until }) {
  const gridOf = (/** @type {LiveRun} */ run) => /** @type {GridRecording} */ (run.recording);
  const plotted = (/** @type {LiveRun} */ run) =>
    /** @type {RecordedGauge} */ (gridOf(run).gauges.find(({ key }) => key === data.plot));
  const gauges = data.positions.flatMap(({ runs }) => runs.map(plotted));
  const limit = markedLimit(gauges[0]);
  const highest = Math.max(limit?.value ?? 1, ...gauges.flatMap(({ values }) => values));
  const showsFollowed = data.legend.some(([look]) => look === 'followed');
  const { unit } = gridOf(data.positions[0].runs[0]);
  const bound = limit?.word === 'needed' ? 'minimum needed' : 'most allowed';
  const limitNote = limit ? ` The dashed line is the ${bound}.` : '';
  const { label, format } = gauges[0];
  const grids = data.positions.flatMap(({ runs }) => runs.map(gridOf));
  // The sides' titles take as much room as a row.
  const room = SHARED_HEIGHT - ROW_HEIGHT * (data.positions.length + (data.sides.length ? 1 : 0));
  // Every run has one scale and one height, so that choosing another doesn't move the page.
  const largestPitch = clamp(Math.min(...grids.map(grid => pitchThatFits(grid, room))), MIN_PITCH, MAX_PITCH);
  const pitchOf = (/** @type {GridRecording} */ grid, /** @type {number} */ width) =>
    Math.min(largestPitch, width / grid.columns);

  return {
    unit,
    stripTitle: `${label}${format === 'percent' ? ' (%)' : ''}, from ${from} to ${until} ${unit}.${limitNote}`,
    swatch(look, x, y) {
      const layers = new Layers(LAYERS);
      addMachine(layers, look, x, y, 12);
      return String(layers);
    },
    stage(run, title, time, width) {
      const grid = gridOf(run);
      const frame = frameAt(grid, time);
      const pitch = pitchOf(grid, width);
      const layers = new Layers(LAYERS);
      /** @type {(look: string, machine: number, size: number) => void} */
      const add = (look, machine, size) => {
        const [column, row] = [Math.floor(machine / grid.rows), machine % grid.rows];
        addMachine(layers, look, (column + 0.5) * pitch, topOf(grid, row, pitch) + pitch / 2, size);
      };
      looksAt(grid, frame).forEach((look, machine) => add(look, machine, 0.8 * pitch));
      if (showsFollowed) for (const machine of grid.followed) add('followed', machine, pitch + 1);
      let body = text(0, 14, title, 'title') + layers + drawGauges(grid, frame, pitch, width).body;
      for (const [row, heading] of grid.headings) body += text(0, topOf(grid, row, pitch) - 4, heading);
      const heights = grids.map(each => drawGauges(each, 0, pitchOf(each, width), width).height);
      return { body, height: Math.max(...heights) };
    },
    strip(run, time, width) {
      const [grid, gauge] = [gridOf(run), plotted(run)];
      const first = frameAt(grid, from);
      const frameWidth = width / (frameAt(grid, until) - first + 1);
      const heightOf = (/** @type {number} */ value) => (value / highest) * (STRIP_HEIGHT - 2);
      const layers = new Layers(['first', 'enough', 'failed']);
      gauge.values.slice(first, frameAt(grid, time) + 1).forEach((value, index) => {
        // The bars overlap a little, so that no seams show between them.
        const bar = box(index * frameWidth, STRIP_HEIGHT - heightOf(value), frameWidth + 0.3, heightOf(value));
        layers.add(fillOf(gauge, value), bar);
      });
      const line = limit ? `M0 ${round(STRIP_HEIGHT - heightOf(limit.value))}H${width}` : '';
      const body = path(`M0 ${STRIP_HEIGHT - 0.5}H${width}`, 'axis') + layers + path(line, 'limit');
      return { body, height: STRIP_HEIGHT };
    },
  };
}
