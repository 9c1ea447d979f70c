// Plays one race's win against the next race's patch. `race-models` tests every patch with the same rule.
/** @import { Graph } from './graph.js' */

/**
 * A statement that the patch added or moved runs just before the one that follows it. The replay ends at the first
 * move that isn't possible, whose name is `stoppedAt`.
 * @param {Graph} graph
 * @param {RaceMove[]} win
 * @returns {{path: RaceMove[], stoppedAt?: string}}
 */
export function replay(graph, win) {
  /** @type {RaceMove[]} */
  const path = [];
  /** Statements that ran ahead of their place in `win`, and so are skipped there. @type {RaceMove[]} */
  const ranEarly = [];
  for (const wanted of win) {
    const early = ranEarly.findIndex(({ id, statement }) => id === wanted.id && statement === wanted.statement);
    if (early >= 0) {
      ranEarly.splice(early, 1);
      continue;
    }
    /** @type {RaceMove[]} */
    const passed = [];
    for (;;) {
      const move = graph.after(path).moves.find(({ id }) => id === wanted.id);
      // A program that repeats a statement is looping, and will never reach the one that we want.
      if (!move || passed.some(({ statement }) => statement === move.statement)) return { path, stoppedAt: wanted.id };
      path.push(move);
      if (move.statement === wanted.statement) break;
      passed.push(move);
    }
    ranEarly.push(...passed);
  }
  return { path };
}
