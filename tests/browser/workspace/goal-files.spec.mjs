// @ts-check
// Every goal.toml says what its lab really does. These tests need the built book, but no browser.
import { existsSync, readdirSync } from 'node:fs';
import { runIndexOf } from '../../../theme/js/goal/judge.js';
import { chosen } from '../browser.mjs';
import { SEEDS, formatSettings, goalsIn, simulatorOf } from '../goals.mjs';
import { BOOK, ROOT, expect, test } from './fixtures.mjs';

const GOALS = goalsIn(BOOK);

test('every goal file reaches its page', () => {
  const designs = `${ROOT}crates/designs`;
  const files = readdirSync(designs).filter(folder => existsSync(`${designs}/${folder}/goal.toml`));
  expect(GOALS.map(({ folder }) => folder)).toEqual(files);
});

for (const { number, folder, goal } of GOALS) {
  const tag = chosen(`designs/${folder}/`) ? [] : '@nightly';
  test(`goal ${number}: the start and the tempting moves fail, and the winners win`, { tag }, () => {
    const simulate = simulatorOf(BOOK, number, goal);
    for (const settings of [goal.start, ...goal.tempting, ...goal.winners]) {
      for (const seed of SEEDS) {
        const { runs, results, isWon } = simulate(settings, seed);
        for (const target of goal.targets) {
          const { facts, figures } = runs[runIndexOf(goal, target)];
          expect(
            facts.map(({ key }) => key),
            `the fact of target ${target.id}`,
          ).toContain(target.fact);
          expect(
            figures.map(({ key }) => key),
            `the chart of target ${target.id}`,
          ).toContain(target.chart);
        }
        const values = results.map(({ text, state }) => `${text} (${state})`).join(', ');
        expect(isWon, `${formatSettings(settings)} on seed ${seed} gives ${values}`).toBe(
          goal.winners.includes(settings),
        );
      }
    }
  });
}

/** Returns a function that lists the targets missed after some changes to a goal's solution. @param {string} design */
function missesOf(design) {
  const [{ goal }] = GOALS.filter(({ number }) => number === design);
  const simulate = simulatorOf(BOOK, design, goal);
  return (/** @type {GoalSettings} */ changes) => {
    const { results } = simulate({ ...goal.winners[0], ...changes }, SEEDS[0]);
    return goal.targets.filter((_, index) => results[index].state !== 'met').map(({ id }) => id);
  };
}

test('goal 04: a slow success counts, and only the budget limits the load', () => {
  const misses = missesOf('04');
  // The solution's p99 is several seconds. Giving up on those requests must not be rewarded.
  expect(misses({ budget: 20 })).toEqual([]);
  expect(misses({ budget: 5 })).toEqual(['success']);
  expect(misses({ budget: 100 })).toEqual(['peak']);
});

test('goal 13: the imbalance trades one incident against the other, and a replica fixes either at a cost', () => {
  const misses = missesOf('13');
  expect(misses({ imbalance: 2 })).toEqual(['on_time', 'cost']);
  expect(misses({ imbalance: 32 })).toEqual(['token_time']);
  for (const imbalance of [2, 32]) expect(misses({ imbalance, replicas: 10 })).toEqual(['cost']);
});
