// The quorum toy. A write has reached the first W of N replicas, and the reader picks the R that respond to a read.
import { action, arrow, box, group, round, segments, tag, text, toned } from './markup.js';

/** @typedef {{n: number, w: number, r: number, choice: number}} State `choice` indexes the read sets; -1 is the last. */

const NAMES = ['A', 'B', 'C', 'D', 'E'];
const BADGE_WIDTH = 180;

/** Every set of `r` of the `n` replicas. @param {number} n @param {number} r @returns {number[][]} */
function readSets(n, r, first = 0) {
  if (r === 0) return [[]];
  if (first === n) return [];
  return [...readSets(n, r - 1, first + 1).map(rest => [first, ...rest]), ...readSets(n, r, first + 1)];
}

/** @param {number[]} set @param {number} w */
const updated = (set, w) => set.filter(replica => replica < w);

/** Counts the overlaps one by one, without the formula. @param {{n: number, w: number, r: number}} sizes */
export function overlaps({ n, w, r }) {
  const shared = readSets(n, r).map(set => updated(set, w).length);
  return { total: shared.length, stale: shared.filter(size => size === 0).length, guaranteed: Math.min(...shared) };
}

/** @param {number[]} set */
const named = set => new Intl.ListFormat('en-GB').format(set.map(replica => NAMES[replica]));

/** @param {State} state @param {'n' | 'w' | 'r'} key @param {string} label @param {string} tone */
function stepper(state, key, label, tone) {
  const button = (/** @type {string} */ sign, /** @type {string} */ verb, /** @type {number} */ value) => {
    const changed = { ...state, [key]: value };
    const { n, w, r } = changed;
    return action(
      sign,
      { n, w: Math.min(w, n), r: Math.min(r, n), choice: -1 },
      {
        'aria-label': `${verb} ${key.toUpperCase()}`,
        'aria-disabled': value < 1 || value > Math.min(n, NAMES.length),
      },
    );
  };
  const value = state[key];
  return tag(
    'div',
    { class: 'figure-setting' },
    toned(tone, label),
    segments(label, button('−', 'Decrease', value - 1), `<b>${value}</b>`, button('+', 'Increase', value + 1)),
  );
}

/** @param {number} x @param {number} radius @param {boolean} hasWrite */
function cylinder(x, radius, hasWrite) {
  return group(
    hasWrite ? 'a' : 'plain',
    tag('path', {
      class: hasWrite ? 'i-solid' : 'i-box',
      d: `M${round(x - radius)} 94v42a${radius} 8 0 0 0 ${2 * radius} 0v-42Z`,
    }),
    tag('ellipse', { class: 'i-box', cx: x, cy: 94, rx: radius, ry: 8 }),
    text(`i-large ${hasWrite ? 'i-inverse' : 'i-inside'}`, [x, 123], hasWrite ? 'v2' : 'v1'),
  );
}

/** @param {State} state @param {number[]} set @param {number} width */
function draw({ n, w }, set, width) {
  const pitch = (width - 4) / NAMES.length;
  const x = (/** @type {number} */ replica) => width / 2 + (replica - (n - 1) / 2) * pitch;
  const badgeX = (/** @type {number} */ replica) =>
    Math.max(BADGE_WIDTH / 2, Math.min(width - BADGE_WIDTH / 2, x(replica)));
  const badge = (/** @type {import('./markup.js').Point} */ centre, /** @type {string} */ words) =>
    box('i-solid', centre, [BADGE_WIDTH, 26], 13) + text('i-inverse', centre, words);
  const [writer, reader] = [badgeX((w - 1) / 2), badgeX((set[0] + set[set.length - 1]) / 2)];
  const replicas = [...NAMES.keys()].slice(0, n);
  const isFresh = updated(set, w).length > 0;
  const writes = replicas.map(replica =>
    replica < w
      ? arrow([writer + (x(replica) - writer) / 4, 35], [x(replica), 67])
      : arrow([x(replica), 22], [x(replica), 54], 'f-flow f-dashed'),
  );
  if (w < n)
    writes.push(
      tag('line', { class: 'f-flow f-dashed', x1: writer, y1: 22, x2: x(n - 1), y2: 22 }),
      text('i-label', [Math.max(x(n - 1) - 10, writer + BADGE_WIDTH / 2 + 30), 10], 'in flight'),
    );
  const reads = set.flatMap(replica => [
    box('i-outline', [x(replica), 124], [pitch - 10, 94], 9),
    arrow([x(replica), 171], [reader + (x(replica) - reader) / 4, 211]),
  ]);
  const shapes = [
    group(
      'a',
      box('i-box', [x((w - 1) / 2), 124], [w * pitch, 106], 12),
      ...writes,
      badge([writer, 22], 'Write v2: acknowledged'),
    ),
    group('b', ...reads),
    ...replicas.flatMap(replica => [
      cylinder(x(replica), Math.min(30, Math.round(pitch / 3)), replica < w),
      text('i-number', [x(replica), 158], NAMES[replica]),
    ]),
    group(
      isFresh ? 'good' : 'fail',
      badge([reader, 228], isFresh ? 'Read returns v2: fresh' : 'Read returns v1: stale'),
    ),
  ];
  return { height: 246, shapes };
}

/** @param {State} state @param {number[]} set */
function explain(state, set) {
  const shared = updated(set, state.w);
  const [read, write] = [`The read hears from ${toned('b', named(set))}`, toned('a', 'the write')];
  if (!shared.length)
    return `${read}, which ${write} hasn't reached. With ${state.n} replicas, there is room for both quorums side by side.`;
  const outlook = overlaps(state).stale
    ? 'That is not guaranteed: another choice would miss it.'
    : 'The quorums are too large to avoid each other, so every choice finds it.';
  return `${read}, and finds ${write} on ${named(shared)}. ${outlook}`;
}

/** @type {import('./toy.js').Toy<State>} */
export const quorums = {
  name: 'quorums',
  title: 'Can a read miss an acknowledged write?',
  task: 'Pick the replicas that respond. Then change W or R to make a stale read impossible.',
  initial: { n: 5, w: 3, r: 2, choice: -1 },
  view(state) {
    const { n, w, r } = state;
    const sets = readSets(n, r);
    const chosen = sets.at(state.choice) ?? [];
    const { total, stale, guaranteed } = overlaps(state);
    const cards = sets.map((set, choice) => {
      const result = updated(set, w).length ? 'fresh' : 'stale';
      const dots = set.map(replica => tag('span', replica < w ? { class: 'has-write' } : {}, NAMES[replica]));
      return action(
        `<span>${dots.join(' ')}</span> ${result}`,
        { choice },
        { class: `is-${result}`, 'aria-pressed': set === chosen },
      );
    });
    return {
      controls:
        stepper(state, 'n', 'Replicas N', 'plain') +
        stepper(state, 'w', 'Write W', 'a') +
        stepper(state, 'r', 'Read R', 'b'),
      draw: width => draw(state, chosen, width),
      choices: `<p>Every quorum that the read could use</p> ${tag('div', { class: 'read-sets' }, ...cards)}`,
      sentence: explain(state, chosen),
      readouts: [
        [`R + W is ${r + w > n ? '' : 'not '}above N`, `${r} + ${w} = ${r + w}`],
        ['Guaranteed overlap', `${guaranteed} ${guaranteed === 1 ? 'replica' : 'replicas'}`],
        ['Stale read quorums', toned(stale ? 'fail' : 'good', `${stale} of ${total}`)],
      ],
    };
  },
};
