// Stores the reader's wins in the races. They are exported beside the drills, but earn no points.
import { store } from '../common/store.js';
import { date, day } from '../common/values.js';
import { recordSet } from './record-set.js';

/**
 * @typedef {object} RaceWin
 * @property {number} schema
 * @property {string[]} moves The latest win. It is empty for a sound race, which is won by saying that it is safe.
 * @property {string} won The date of the first win.
 * @property {boolean} solution_shown Whether every win came after "Show me".
 */

const SCHEMA = 1;
const MAX_RACES = 100;
export const MAX_MOVES = 200;

/** An ID is the design's number and the race's, such as `09.1`. */
export const wins = recordSet('dsr.race.', /\d\d\.[1-9]/, validate);
export const { read, started: won } = wins;
/** @param {string} id */
const solutionKeyOf = id => `dsr.show.race.${id}`;

/** @param {unknown} name */
const isMove = name => typeof name === 'string' && /^[A-Za-z0-9]{1,40}$/.test(name);

/** Throws if the record is invalid. @param {any} raw @returns {RaceWin} */
function validate({ moves, won, solution_shown }) {
  if (!Array.isArray(moves) || moves.length > MAX_MOVES || !moves.every(isMove))
    throw new Error(`“moves” must be a list of at most ${MAX_MOVES} names, each of 1 to 40 letters or digits`);
  if (!date(won)) throw new Error('“won” must be a date in quotation marks');
  return { schema: SCHEMA, moves, won, solution_shown: solution_shown === true };
}

/** Whether the reader has pressed "Show me", or opened the answer or a link to someone's win. @param {string} id */
export const isSolutionShown = id => store.get(solutionKeyOf(id)) === '1';

const announce = () => document.dispatchEvent(new Event('dsr:race'));

/** @param {string} id */
export function markSolutionShown(id) {
  store.set(solutionKeyOf(id), '1');
  announce();
}

/** Keeps the moves of `win`, and the earlier date. @param {RaceWin} win @param {RaceWin | null} other */
const combine = (win, other) =>
  other
    ? {
        ...win,
        won: Date.parse(other.won) < Date.parse(win.won) ? other.won : win.won,
        solution_shown: win.solution_shown && other.solution_shown,
      }
    : win;

/**
 * Returns the reason if the browser refuses the write, and otherwise null. Throws if the moves are invalid.
 * @param {string} id
 * @param {string[]} moves
 * @param {boolean} solutionShown
 */
export function saveWin(id, moves, solutionShown) {
  const win = validate({ moves, won: new Date().toISOString(), solution_shown: solutionShown });
  const saveError = wins.write(id, combine(win, read(id)));
  announce();
  return saveError;
}

/** Returns the reason if the browser refuses the write. @param {string} id Must have a win. */
export const saveWinAgain = id => store.set(wins.keyOf(id), JSON.stringify(read(id)));

/** The records in a parsed file. Throws if any is invalid. @param {any} file */
function fromFile({ races = {} }) {
  const ids = Object.keys(races);
  if (typeof races !== 'object' || ids.length > MAX_RACES || !ids.every(id => wins.pattern.test(wins.keyOf(id))))
    throw new Error(`it must have at most ${MAX_RACES} tables, with names such as [races."09.1"]`);
  return new Map(
    ids.map(id => {
      try {
        return [id, validate(races[id])];
      } catch (error) {
        throw new Error(`in race ${id}, ${/** @type {Error} */ (error).message}`, { cause: error });
      }
    }),
  );
}

/** @type {RecordRules<RaceWin>} */
export const rules = {
  ...wins,
  family: 'race',
  name: id => `race ${id}`,
  // A record doesn't say when its moves were played, so this browser's stand.
  combine,
  holds: (whole, part) => whole.moves.join() === part.moves.join(),
  describe: win => `First won on ${day(win.won)}\nMoves: ${win.moves.join(', ') || 'none'}`,
  file: {
    name: 'race-wins.toml',
    historyId: 'races',
    inDrills: true,
    about: 'the races that you won in the book',
    ids: won,
    toToml: races => dsr.archive.toml.stringify({ schema: SCHEMA, races: Object.fromEntries(races) }),
    fromFile,
  },
};
