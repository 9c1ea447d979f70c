// @ts-check
// Every goal.toml says what its lab really does. These tests need the built book, but no browser.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { runIndexOf } from '../../../theme/js/goal/judge.js';
import { BOOK, ROOT, chosen } from '../book.mjs';
import { SEEDS, combinationsOf, formatSettings, goalsIn, simulatorOf } from '../goals.mjs';
import { expect, test } from '../test.mjs';

const GOALS = goalsIn(BOOK);

test('every goal file reaches its page', () => {
  const designs = `${ROOT}crates/designs`;
  const files = readdirSync(designs).filter(folder => existsSync(`${designs}/${folder}/goal.toml`));
  expect(GOALS.map(({ folder }) => folder)).toEqual(files);
});

test('a lab without a goal says what to try first', () => {
  for (const folder of readdirSync(`${BOOK}/designs`).filter(name => GOALS.every(goal => goal.folder !== name)))
    expect(readFileSync(`${BOOK}/designs/${folder}/evaluate.html`, 'utf8'), folder).toContain('Try this first.');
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

  // Design 08's charts show only the reader's run, as a bar for each coast.
  if (number !== '08')
    test(`goal ${number}: every chart calls the reader’s results “yours”`, () => {
      const { runs } = simulatorOf(BOOK, number, goal)(goal.start, SEEDS[0]);
      for (const target of goal.targets) {
        const chart = runs[runIndexOf(goal, target)].figures.find(({ key }) => key === target.chart);
        expect(chart?.svg, target.id).toMatch(/>yours\b/);
      }
    });

  test(`goal ${number}: no single change wins, and at most a fifth of the settings do @nightly`, () => {
    const simulate = simulatorOf(BOOK, number, goal);
    const all = combinationsOf(goal);
    const winners = all.filter(settings => simulate(settings, SEEDS[0]).isWon);
    const changes = (/** @type {GoalSettings} */ settings) =>
      goal.controls.filter(({ knob }) => settings[knob] !== goal.start[knob]).length;
    expect(winners.filter(settings => changes(settings) < 2)).toEqual([]);
    expect(winners.length / all.length).toBeLessThanOrEqual(0.2);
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
