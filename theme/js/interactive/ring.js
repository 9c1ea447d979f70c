// The hash ring toy: which keys move when a server leaves, under three placement schemes.
import { action, box, circle, group, round, segments, tag, text, toned } from './markup.js';
import { KEYS, SERVERS, VIRTUAL_NODES, nodes, place } from './placement.js';

/** @typedef {{scheme: import('./placement.js').Scheme, removed: number | null}} State */
/** @typedef {import('./markup.js').Point} Point */
/** @typedef {ReturnType<typeof place>} Keys */

const SCHEMES = { modulo: 'Modulo', ring: 'Ring', virtual: `${VIRTUAL_NODES} virtual nodes` };
const TONES = ['a', 'b', 'good', 'extra', 'plain'];
const CENTRE = 160;
const KEY_RADIUS = 150;
const RING_RADIUS = 126;

/** @param {number} position @param {number} radius @returns {Point} */
function polar(position, radius) {
  const angle = (2 * Math.PI * position) / KEYS;
  return [round(CENTRE + radius * Math.sin(angle)), round(CENTRE - radius * Math.cos(angle))];
}

/** @param {Keys} keys @param {number | null} server */
const load = (keys, server) => keys.filter(key => key.server === server).length;

/** @param {number} server */
const named = server => toned(TONES[server], SERVERS[server]);

/** Each server's arcs, which end at its points. @param {State} state */
function drawRing({ scheme, removed }) {
  const points = nodes(scheme, removed);
  const arcs = points.map(({ server, at }, index) => {
    const from = index ? points[index - 1].at : points[points.length - 1].at - KEYS;
    const d = `M${polar(from, RING_RADIUS)}A${RING_RADIUS} ${RING_RADIUS} 0 ${Number(at - from > KEYS / 2)} 1 ${polar(at, RING_RADIUS)}`;
    return tag('path', { class: `i-arc tone-${TONES[server]}`, d });
  });
  if (scheme !== 'ring') return arcs;
  const markers = nodes(scheme, null).map(({ server, at }) => {
    const [shape, label] = server === removed ? ['i-removed', 'i-label'] : ['i-solid', 'i-inverse'];
    const centre = polar(at, RING_RADIUS);
    return group(TONES[server], box(shape, centre, [22, 22], 5), text(label, centre, SERVERS[server]));
  });
  return [...arcs, ...markers];
}

/** @param {Keys} keys @param {number | null} removed @param {boolean} isWide */
function drawLoads(keys, removed, isWide) {
  const [left, pitch, perKey] = isWide ? [390, 32, 6] : [104, 22, 3.4];
  const bars = SERVERS.map((name, server) => {
    const y = CENTRE + (server - 1.5) * pitch;
    const [total, kept] = [keys, keys.filter(key => !key.moved)].map(some => load(some, server) * perKey);
    return group(
      TONES[server],
      text('i-label', [left - 12, y], name),
      box('i-box', [left + total / 2, y], [total, 14], 0),
      box('i-solid', [left + (kept + total) / 2, y], [total - kept, 14], 0),
      tag('text', { x: left + total + 6, y: y + 4.2 }, server === removed ? 'removed' : String(load(keys, server))),
    );
  });
  return [tag('text', { class: 'f-strong', x: left, y: CENTRE - 2.4 * pitch }, 'Keys per server'), ...bars];
}

/** @param {State} state @param {Keys} keys @param {number} width */
function draw(state, keys, width) {
  const letters = keys.map(({ server, moved }, key) => {
    const centre = polar(key, KEY_RADIUS);
    return group(
      TONES[server],
      moved ? circle('i-solid', centre, 7.7) : '',
      text(moved ? 'i-inverse' : 'i-label', centre, SERVERS[server]),
    );
  });
  const legend = ['Each outer letter is a key, and names its server.', 'Filled keys have moved.'].map((line, index) =>
    text('i-muted', [CENTRE, 334 + 16 * index], line),
  );
  return {
    height: 360,
    shapes: [...drawRing(state), ...letters, ...drawLoads(keys, state.removed, width > 2 * CENTRE), ...legend],
  };
}

/** @param {State} state @param {Keys} moved */
function explain({ scheme, removed }, moved) {
  if (removed === null) {
    return {
      modulo: `Each key's hash is divided by ${SERVERS.length}, and the remainder picks its server. The load is even.`,
      ring: 'Each key belongs to the next server clockwise. The servers land at random, so their shares are uneven.',
      virtual: `Each server has ${VIRTUAL_NODES} points on the ring. Its long and short arcs tend to cancel out, so the shares are more even.`,
    }[scheme];
  }
  const heirs = new Intl.ListFormat('en-GB').format([...new Set(moved.map(key => key.server))].toSorted().map(named));
  return {
    modulo: `${named(removed)} held only ${load(place(scheme, null), removed)} keys, but ${moved.length} move, because every hash is now divided by ${SERVERS.length - 1} instead of ${SERVERS.length}.`,
    ring: `When ${named(removed)} leaves, only its ${moved.length} keys move. But they all land on ${heirs}, the next server clockwise.`,
    virtual: `When ${named(removed)} leaves, only its ${moved.length} keys move. Its arcs had different neighbours, so ${heirs} share them.`,
  }[scheme];
}

/** @type {import('./toy.js').Toy<State>} */
export const ring = {
  name: 'ring',
  title: 'Which keys move when a server leaves?',
  task: 'Remove a server. Find the scheme that moves few keys and keeps the load even.',
  initial: { scheme: 'ring', removed: 2 },
  view(state) {
    const keys = place(state.scheme, state.removed);
    const moved = keys.filter(key => key.moved);
    const schemes = Object.entries(SCHEMES).map(([scheme, label]) =>
      action(label, { scheme }, { 'aria-pressed': scheme === state.scheme }),
    );
    const removals = [null, ...SERVERS.keys()].map(removed =>
      action(removed === null ? 'None' : SERVERS[removed], { removed }, { 'aria-pressed': removed === state.removed }),
    );
    return {
      controls:
        segments('Scheme', ...schemes) +
        tag('div', { class: 'figure-setting' }, '<b>Remove</b>', segments('Remove', ...removals)),
      draw: width => draw(state, keys, width),
      choices: '',
      sentence: explain(state, moved),
      readouts: [
        ['Keys moved', `${moved.length} of ${KEYS}`],
        ['Busiest server', `${Math.max(...SERVERS.map((_, server) => load(keys, server)))} keys`],
        ['Even share', `${KEYS / (SERVERS.length - Number(state.removed !== null))} keys`],
      ],
    };
  },
};
