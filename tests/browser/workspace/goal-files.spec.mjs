// @ts-check
// Every goal.toml says what its lab really does. These tests need the built book, but no browser.
import { existsSync, readdirSync } from 'node:fs';
import { runIndexOf } from '../../../theme/js/goal/judge.js';
import { SEEDS, formatSettings, goalsIn, simulatorOf } from '../goals.mjs';
import { BOOK, ROOT, expect, test } from './fixtures.mjs';

const GOALS = goalsIn(BOOK);

test('every goal file reaches its page', () => {
  const designs = `${ROOT}crates/designs`;
  const files = readdirSync(designs).filter(folder => existsSync(`${designs}/${folder}/goal.toml`));
  expect(GOALS.map(({ folder }) => folder)).toEqual(files);
});

for (const { number, goal } of GOALS) {
  test(`goal ${number}: the start and the tempting moves fail, and the winners win`, () => {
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
