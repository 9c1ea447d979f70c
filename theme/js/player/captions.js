// The animation's text: the caption below each side, and the legend. A run has only a `busy` count and a label for
// each component, and the count means different things in different designs, so this module says how to read each one.
import { count } from '../common/make.js';

/** @typedef {import('./stage.js').Component} Component */
/** @typedef {import('./stage.js').Occupancy} Occupancy */
/** @typedef {Component & Occupancy} Machine */

/**
 * How to describe a `busy` count.
 * @typedef {object} Wording
 * @property {string} fill what the coloured fill shows
 * @property {string} [rise] what the dots show when they mark rises in the count, and not messages
 * @property {(machines: Machine[]) => string} [amount] describes the count. Without this, the count is 0 or 1 and the
 *   label is a state of the machine itself.
 */

const number = (/** @type {number} */ n) => n.toLocaleString('en-GB');
const total = (/** @type {Machine[]} */ machines, /** @type {'busy' | 'waiting'} */ field) =>
  machines.reduce((sum, machine) => sum + machine[field], 0);

/**
 * A number of machines, as in "200 leaves".
 * @param {number} n
 * @param {string} kind
 */
export const countOf = (n, kind) => count(n, kind, kind.endsWith('s') ? kind : `${kind}s`.replace(/fs$/, 'ves'));

/**
 * Describes a count that can be added up across machines.
 * @param {(sum: number) => string} describe
 * @returns {Wording['amount']}
 */
const summed = describe => machines => (total(machines, 'busy') ? describe(total(machines, 'busy')) : '');

/** @param {Machine[]} brokers each log's length is in hundreds of records, rounded down */
function logLengths(brokers) {
  const lengths = brokers.map(broker => 100 * broker.busy);
  const [shortest, longest] = [Math.min(...lengths), Math.max(...lengths)];
  if (!longest) return 'under 100 records each';
  if (!shortest) return `up to about ${number(longest)} records each`;
  return `about ${number(shortest)}${shortest < longest ? ` to ${number(longest)}` : ''} records each`;
}

/** @param {Machine[]} regions those that survive share the load equally, and it can exceed 100% */
function regionLoad(regions) {
  const survivors = regions.filter(region => region.health !== 'silent');
  if (!total(survivors, 'busy')) return '';
  return `load at ${number(survivors[0].busy)}% of capacity in ${survivors.length > 1 ? 'each' : 'the'} surviving region`;
}

/** The label of a node that doesn't choose its own. */
const DEFAULT_LABEL = 'in progress';

/**
 * Keyed by the `doing` label of a design's `Node::look`.
 * @type {Record<string, Wording>}
 */
export const WORDINGS = {
  [DEFAULT_LABEL]: {
    fill: 'work in progress',
    // After a count of machines, a bare number would read as another one.
    amount: machines =>
      total(machines, 'busy') ? `${requests(total(machines, 'busy'), machines.length > 1)} in progress` : '',
  },
  cached: { fill: 'fresh cache entries', amount: summed(n => count(n, 'fresh entry', 'fresh entries')) },
  'accepting writes': { fill: 'a database that is accepting writes' },
  'believes that it holds the lease': { fill: 'a worker that believes that it holds the lease' },
  'holds a corrupted list': { fill: 'a store whose list is corrupted' },
  'hundreds of records': { fill: 'the length of a broker’s log', rise: 'new records', amount: logLengths },
  'GB in use': { fill: 'a shard’s size', rise: 'new data', amount: summed(n => `${number(n)} GB in total`) },
  'in the batch': { fill: 'requests in a replica’s batch', amount: summed(n => `${count(n, 'request')} running`) },
  'with the change': { fill: 'a machine that has the change', rise: 'copies of the change' },
  'points of utilisation': { fill: 'a region’s load', rise: 'increases in load', amount: regionLoad },
  'being repaired': { fill: 'a node that is being repaired', rise: 'repairs starting' },
  connected: {
    fill: 'the servers connected to a database',
    rise: 'servers connecting',
    amount: summed(n => `${count(n, 'server')} connected`),
  },
};

/** @param {string} label @returns {Wording} */
const wordingOf = label => WORDINGS[label] ?? { fill: label, amount: summed(n => `${number(n)} ${label}`) };

/** @param {number} n @param {boolean} withNoun */
const requests = (n, withNoun) => (withNoun ? count(n, 'request') : number(n));

/**
 * The kinds whose `waiting` is not a queue, with what it counts. That work is also counted at the machines they call.
 * @type {Record<string, [one: string, many?: string]>}
 */
const CALLERS = { root: ['query', 'queries'], 'load balancer': ['request'], clients: ['request'] };

const FAULTS = /** @type {const} */ ([
  { health: 'slow', label: 'slow', mark: 'A plain red outline' },
  { health: 'failing', label: 'failing', mark: 'A red slash' },
  { health: 'silent', label: 'unresponsive', mark: 'A red cross' },
]);

/**
 * The unhealthy machines, grouped by their health.
 * @param {Machine[]} machines
 */
const faultsOf = machines =>
  FAULTS.map(({ health, label }) => ({
    label,
    affected: machines.filter(machine => machine.health === health),
  })).filter(({ affected }) => affected.length);

/**
 * Counts the machines that are unhealthy or in their label's state, without counting any of them twice.
 * @param {Machine[]} machines
 */
function describeStates(machines) {
  const { doing } = machines[0];
  const parts = faultsOf(machines).map(({ label, affected }) => {
    const both = total(affected, 'busy');
    const share = both < affected.length ? `${number(both)} of them ` : both > 1 ? 'all ' : '';
    return `${number(affected.length)} ${label}${both ? ` (${share}${doing})` : ''}`;
  });
  const healthy = machines.filter(machine => machine.busy && machine.health === 'well').length;
  if (healthy) parts.push(`${parts.length ? count(healthy, 'other') : number(healthy)} ${doing}`);
  return parts;
}

/**
 * What the machines hold, and what is waiting in them.
 * @param {Machine[]} machines
 */
function describeLoad(machines) {
  const [{ kind, doing, busy }] = machines;
  const { amount } = wordingOf(doing);
  const parts = [amount ? amount(machines) : busy ? doing : ''].filter(Boolean);
  const waiting = total(machines, 'waiting');
  if (!waiting) return parts;
  if (kind in CALLERS) return [...parts, `${count(waiting, ...CALLERS[kind])} awaiting a response`];
  return [...parts, `${requests(waiting, machines.length > 1 && !parts.length)} waiting`];
}

/**
 * Describes one machine, or several of one kind. Empty if there is nothing to report.
 * @param {Machine[]} machines
 */
function describe(machines) {
  const [{ kind, name, doing }] = machines;
  const line = (/** @type {string} */ subject, /** @type {string[]} */ parts) =>
    parts.length ? `${subject}: ${parts.join(', ')}` : '';
  const faults = faultsOf(machines);
  if (machines.length === 1)
    return line(`${name} ${kind}`.trim(), [...faults.map(fault => fault.label), ...describeLoad(machines)]);
  const subject = countOf(machines.length, kind);
  if (!wordingOf(doing).amount) return line(subject, describeStates(machines));
  const unhealthy = faults.map(({ label, affected }) => `${number(affected.length)} ${label}`);
  const load = describeLoad(machines);
  if (!load.length) return line(subject, unhealthy);
  // Counts of machines stay beside the machines, apart from counts of what they hold.
  return line(unhealthy.length ? `${subject} (${unhealthy.join(', ')})` : subject, load);
}

/**
 * One side's current state. A machine that has a name is described on its own.
 * @param {Component[]} components
 * @param {Occupancy[]} occupancy
 */
export function caption(components, occupancy) {
  /** @type {Map<string, Machine[]>} */
  const groups = new Map();
  components.forEach((component, i) => {
    const key = `${component.name} ${component.kind}`;
    const group = groups.get(key) ?? [];
    group.push({ ...component, ...occupancy[i] });
    groups.set(key, group);
  });
  return [...groups.values()].map(describe).filter(Boolean).join('; ') || 'all machines are up';
}

/** Explains the marks that a run has used so far. It only grows, so that it doesn't flicker during playback. */
export class Legend {
  /** @type {Set<string>} */
  #fills = new Set();
  /** @type {Set<string>} */
  #rises = new Set();
  /** @type {Set<import('./stage.js').Delivery>} */
  #deliveries = new Set();
  /** @type {Set<Occupancy['health']>} */
  #healths = new Set();
  #hasArrivals = false;
  #hasQueues = false;

  /**
   * @param {Pick<import('./player.js').Segment, 'places' | 'full' | 'changes' | 'ways'>} segment
   * @param {any[]} dots the segment's messages, or the arrivals inferred from it if it has none
   */
  add({ places, full, changes, ways }, dots) {
    const note = (/** @type {number} */ index, /** @type {Occupancy} */ { busy, waiting, health }) => {
      const { doing } = places[index];
      // Every node has the default label, including those that are never busy.
      if (busy || doing !== DEFAULT_LABEL) this.#fills.add(wordingOf(doing).fill);
      this.#hasQueues ||= waiting > 0;
      this.#healths.add(health);
    };
    full.forEach((occupancy, index) => note(index, occupancy));
    changes.forEach(([, index, occupancy]) => note(index, occupancy));
    for (const [, , , to, delivery] of dots) {
      const { rise } = wordingOf(places[to].doing);
      if (ways.length) this.#deliveries.add(delivery);
      else if (rise) this.#rises.add(rise);
      else this.#hasArrivals = true;
    }
  }

  get text() {
    const seen = this.#deliveries;
    const dots = [...(seen.size ? ['messages'] : this.#hasArrivals ? ['requests arriving'] : []), ...this.#rises];
    return [
      this.#fills.size && `Coloured fill shows ${[...this.#fills].join(', or ')}.`,
      dots.length && `Moving dots are ${dots.join(', or ')}.`,
      (seen.has('error') || seen.has('lost')) && 'Red dots failed or were lost.',
      seen.has('late') && 'Pale dots arrive after the caller has stopped waiting.',
      this.#hasQueues && 'Dots or a solid bar inside a box show what is waiting there.',
      ...FAULTS.map(({ health, label, mark }) => this.#healths.has(health) && `${mark} means ${label}.`),
    ]
      .filter(Boolean)
      .join(' ');
  }
}
