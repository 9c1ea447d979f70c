// The short paths in src/how-to-use.md, and the reader's place on each. A step can have several stops, each on its own page.
//
// tests/browser/specs/paths.spec.mjs compares these paths with that page's lists. A link with or inside
// `data-path="ID"` starts a path, and an empty ID leaves any path (see progress.js).
import { store } from '../common/store.js';
import { progress } from '../progress.js';

/**
 * @typedef {object} Stop
 * @property {string} href
 * @property {string} [title] Defaults to the page's name.
 * @property {number} [minutes]
 * @property {string} [endsBefore] Selects the first element that the path skips.
 */
/** @typedef {{id: string, name: string, steps: Stop[][]}} Path */

const ACTIVE = 'dsr.path';
const PLACES = 'dsr.paths';
const FINISHED = 'finished';
const RETRIES = 'designs/04-retry-storm';

/** @param {string} name @returns {Stop[]} */
const page = name => [{ href: `${name}.html` }];
/** @param {string} folder */
const design = folder =>
  ['index', 'evaluate', 'exercise', 'discuss', 'debrief'].flatMap(name => page(`designs/${folder}/${name}`));

/** Design 04 without its code. @type {Stop[][]} */
const ONE_HOUR = [
  [{ href: `${RETRIES}/index.html`, title: 'Read the brief', minutes: 5 }],
  [
    {
      href: `${RETRIES}/evaluate.html#worksheet-04`,
      title: 'Predict, then fix the outage',
      minutes: 35,
      endsBefore: '.lab-frame + *',
    },
  ],
  [
    {
      href: `${RETRIES}/discuss.html#the-debate-add-a-circuit-breaker`,
      title: 'Take a side in the debate',
      minutes: 10,
      endsBefore: '.debate + *',
    },
  ],
  [
    {
      href: `${RETRIES}/debrief.html`,
      title: 'Read the debrief',
      minutes: 10,
      endsBefore: '.essay-ending ~ h2',
    },
  ],
];

/** @type {Path[]} */
export const ALL = [
  { id: 'hour', name: 'One-hour path', steps: ONE_HOUR },
  {
    id: 'on-call',
    name: 'On-call path',
    steps: [
      ...['04-retry-storm', '06-backlogged-pipeline', '08-coast-to-coast-failover', '15-data-rollout'].map(design),
      page('drills/01'),
    ],
  },
  {
    id: 'interview',
    name: 'Interview path',
    steps: [
      ONE_HOUR.flat(),
      page('method'),
      ...['01-photo-store', '07-quorum-store', '17-capstone'].map(design),
      page('drills/02'),
    ],
  },
  {
    id: 'teaching',
    name: 'Teaching path',
    steps: ['instructor/day', 'instructor/room', 'instructor/variants'].map(page),
  },
];

/** A page's name in the sidebar, or nothing if the book has no such page. @param {string} address */
export function nameOf(address) {
  const link = document.querySelector(`#contents a[data-page="${CSS.escape(address)}"]`);
  const mark = link?.querySelector('.mark')?.textContent ?? '';
  const name = link?.textContent.slice(0, -mark.length || undefined).trim() ?? '';
  return name && /^drills\/\d/.test(address) ? `Drill ${name}` : name;
}

/** @param {Path} path */
export const stopsOf = ({ steps }) =>
  steps.flatMap((step, index) =>
    step.map(stop => {
      const [address] = stop.href.split('#');
      return { title: nameOf(address), ...stop, address, step: index, place: `step ${index + 1} of ${steps.length}` };
    }),
  );

/** The furthest stored stop on a path, or -1. An import can add a second one. @param {Path} path */
function savedIndex(path) {
  const places = progress.listed(PLACES).add(store.get(ACTIVE));
  return stopsOf(path).findLastIndex(({ address }) => places.has(`${path.id} ${address}`));
}

/** The stop that the reader has reached, whether or not the path is active. @param {Path} path */
export function placeOn(path) {
  const index = savedIndex(path);
  return index < 0 ? undefined : stopsOf(path)[index];
}

/** @param {Path} path */
export const isFinished = ({ id }) => progress.listed(PLACES).has(`${id} ${FINISHED}`);

/**
 * The active path, if any. The reader is at the furthest stop that they reached in order, so looking back or ahead
 * doesn't move them. They may skip an exercise.
 * @param {string} [opened] The open page.
 */
export function current(opened) {
  const [id] = (store.get(ACTIVE) ?? '').split(' ');
  const path = ALL.find(each => each.id === id);
  if (!path) return undefined;
  const stops = stopsOf(path);
  const [from, to] = [savedIndex(path), stops.findIndex(({ address }) => address === opened)];
  const isNext = to > from && stops.slice(from + 1, to).every(({ address }) => address.endsWith('/exercise.html'));
  const index = Math.max(0, from < 0 || isNext ? to : from);
  return { id, name: path.name, stop: stops[index], next: stops.at(index + 1), includesOpened: to >= 0 };
}

/** Replaces a path's place. A path that was finished stays finished. @param {string} id @param {string} place */
function savePlace(id, place) {
  const kept = [...progress.listed(PLACES)].filter(each => each.split(' ')[0] !== id || each === `${id} ${FINISHED}`);
  progress.change(PLACES, [], { places: [...new Set([...kept, `${id} ${place}`])] });
}

/** @param {string} id @param {string} address */
export function moveTo(id, address) {
  savePlace(id, address);
  store.set(ACTIVE, `${id} ${address}`);
}

/** @param {string} address */
export function recordVisit(address) {
  const path = current(address);
  if (path) moveTo(path.id, path.stop.address);
}

/** @param {string} id The active path's. */
export function finish(id) {
  savePlace(id, FINISHED);
  store.remove(ACTIVE);
}

/** The fragment at which the front page shows a path's ending. @param {string} id */
export const endingOf = id => `#finished-${id}`;
