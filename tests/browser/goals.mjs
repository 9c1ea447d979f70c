// @ts-check
// Reads the lab goals in a built book, and simulates them under Node with the book's own modules.
import { readFileSync, readdirSync } from 'node:fs';
import { moduleOf } from '../../.ci/labs-node.mjs';
import { SEED, judge, runsOf } from '../../theme/js/goal/judge.js';

/** Matches a goal's data in its page. */
export const GOAL_DATA = /(?<=<script type="application\/json" class="goal-data spoiler">).*?(?=<\/script>)/s;
/** The page uses only the first. The others show that a result isn't luck. */
export const SEEDS = [SEED, 8, 9];

/** @param {string} book @returns {{folder: string, number: string, goal: GoalData}[]} */
export const goalsIn = book =>
  readdirSync(`${book}/designs`)
    .filter(folder => /^\d\d-/.test(folder))
    .flatMap(folder => {
      const json = GOAL_DATA.exec(readFileSync(`${book}/designs/${folder}/evaluate.html`, 'utf8'))?.[0];
      return json ? { folder, number: folder.slice(0, 2), goal: JSON.parse(json) } : [];
    });

/** @param {GoalSettings} settings */
export const formatSettings = settings =>
  Object.entries(settings)
    .map(pair => pair.join('='))
    .join(' ');

/** Every combination of the stops. @param {GoalData} goal */
export function combinationsOf(goal) {
  /** @type {GoalSettings[]} */
  let grid = [{}];
  for (const { knob, stops } of goal.controls)
    grid = grid.flatMap(settings => stops.map(({ value }) => ({ ...settings, [knob]: value })));
  return grid;
}

/** Returns a function that runs and judges some settings. @param {string} book @param {string} number @param {GoalData} goal */
export function simulatorOf(book, number, goal) {
  const call = moduleOf(`${book}/assets/labs/${number}.js`);
  /** @param {object} request */
  function ask(request) {
    const response = JSON.parse(call(request));
    if (response.error) throw new Error(response.error);
    return response;
  }
  /** @param {GoalSettings} knobs @param {number} seed @returns {GoalPicture} */
  function simulate(knobs, seed) {
    const { run } = ask({ op: 'start', lab: number, knobs, seed });
    while (ask({ op: 'advance', run, events: 1_000_000 }).more);
    const picture = ask({ op: 'picture', run, width: 600, series: goal.series ?? undefined });
    ask({ op: 'drop', run });
    return picture;
  }
  return (/** @type {GoalSettings} */ settings, /** @type {number} */ seed) => {
    const runs = runsOf(goal, settings).map(knobs => simulate(knobs, seed));
    return { runs, ...judge(goal, settings, runs) };
  };
}
