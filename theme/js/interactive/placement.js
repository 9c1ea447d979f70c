// Assigns the ring toy's keys to servers. The keys' hashes are 0 to 59, so any imbalance comes from the scheme.

/** @typedef {'modulo' | 'ring' | 'virtual'} Scheme */

export const SERVERS = ['A', 'B', 'C', 'D', 'E'];
export const KEYS = 60;
export const VIRTUAL_NODES = 50;
/** Keeps the five servers far enough apart to label. */
const SEED = 31;

/** A position on the ring, from MurmurHash3's finaliser. @param {number} value */
function hash(value) {
  let bits = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32) * KEYS;
}

/** @param {number | null} removed */
const remaining = removed => [...SERVERS.keys()].filter(server => server !== removed);

/** The servers' points on the ring, clockwise. @param {Scheme} scheme @param {number | null} removed */
export function nodes(scheme, removed) {
  const length = { modulo: 0, ring: 1, virtual: VIRTUAL_NODES }[scheme];
  return remaining(removed)
    .flatMap(server =>
      Array.from({ length }, (_, index) => ({ server, at: hash(SEED + server * VIRTUAL_NODES + index) })),
    )
    .toSorted((a, b) => a.at - b.at);
}

/** @param {Scheme} scheme @param {number | null} removed */
function owners(scheme, removed) {
  const [servers, points] = [remaining(removed), nodes(scheme, removed)];
  return Array.from({ length: KEYS }, (_, key) =>
    scheme === 'modulo' ? servers[key % servers.length] : (points.find(point => point.at >= key) ?? points[0]).server,
  );
}

/** Each key's server, and whether the removal moved it there. @param {Scheme} scheme @param {number | null} removed */
export function place(scheme, removed) {
  const before = owners(scheme, null);
  return owners(scheme, removed).map((server, key) => ({ server, moved: server !== before[key] }));
}
