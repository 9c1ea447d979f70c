// Judges finished runs against a goal's targets. It uses no DOM, so tests can check every goal with it under Node.
import { quantity } from '../common/typed.js';

/** Every reader gets the same run, so a goal's text can describe it. */
export const SEED = 7;
/** Beyond this, a difference is floating-point noise. */
const MAX_DIGITS = 6;

/** @type {Record<GoalComparison, (a: number, b: number) => boolean>} */
const COMPARE = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '>=': (a, b) => a >= b,
  '>': (a, b) => a > b,
};

/** @param {GoalSettings} a @param {GoalSettings} b */
export const isSame = (a, b) => Object.keys({ ...a, ...b }).every(knob => a[knob] === b[knob]);

/** The different scenarios, each of which needs a run. @param {GoalData} goal */
const scenariosOf = ({ targets }) =>
  targets
    .map(({ scenario }) => scenario)
    .filter((scenario, index, all) => all.findIndex(other => isSame(other, scenario)) === index);

/** The knobs of each run. @param {GoalData} goal @param {GoalSettings} settings */
export const runsOf = (goal, settings) => scenariosOf(goal).map(each => ({ ...goal.fixed, ...each, ...settings }));

/** Which of the runs measures a target. @param {GoalData} goal @param {GoalTarget} target */
export const runIndexOf = (goal, target) => scenariosOf(goal).findIndex(each => isSame(each, target.scenario));

/** @param {GoalTarget} target @param {number} value */
const meets = ({ operator, limit }, value) => COMPARE[operator](value, limit);

/** Adds decimals until the rounded value is on the same side of the limit. @param {GoalTarget} target @param {number} value */
function formatValue(target, value) {
  let { digits } = target;
  while (digits < MAX_DIGITS && meets(target, Number(value.toFixed(digits))) !== meets(target, value)) digits += 1;
  return quantity(
    Number(value.toFixed(digits)).toLocaleString('en-GB', { minimumFractionDigits: digits }),
    target.unit,
  );
}

/** "at least 94%". @param {GoalTarget} target */
export function formatLimit({ operator, limit, unit }) {
  const amount = quantity(limit.toLocaleString('en-GB', { maximumFractionDigits: MAX_DIGITS }), unit);
  if (operator === '<=' && limit === 0) return amount;
  return `${{ '>=': 'at least', '<=': 'at most', '<': 'below' }[operator]} ${amount}`;
}

/**
 * @param {GoalData} goal
 * @param {GoalSettings} settings
 * @param {Pick<GoalPicture, 'facts'>[]} runs In the order of `runsOf`.
 * @returns {GoalOutcome}
 */
export function judge(goal, settings, runs) {
  const measured = goal.targets.map(target => {
    const fact = runs[runIndexOf(goal, target)].facts.find(({ key }) => key === target.fact);
    const value = Number(((fact?.value ?? NaN) / target.divideBy).toFixed(MAX_DIGITS));
    return { target, value, qualifier: fact?.place?.note ?? '' };
  });
  const values = { ...settings, ...Object.fromEntries(measured.map(({ target, value }) => [target.id, value])) };
  /** @type {Set<string>} */
  const met = new Set();
  /** @param {GoalCondition} condition */
  const isTrue = condition =>
    condition.value === undefined
      ? met.has(condition.name) === (condition.operator === 'met')
      : COMPARE[condition.operator](values[condition.name], condition.value);

  /** @type {GoalResult[]} */
  const results = measured.map(({ target, value, qualifier }) => {
    if (Number.isNaN(value) || !target.countsWhen.every(isTrue)) return { state: 'empty', text: '–', qualifier: '' };
    // A qualified value is only a bound, such as the length of a run in which nothing recovered.
    if (!qualifier && meets(target, value)) met.add(target.id);
    return { state: met.has(target.id) ? 'met' : 'missed', text: formatValue(target, value), qualifier };
  });
  const isWon = met.size === results.length;
  const feedback = (isWon ? goal.wins : goal.misses).find(({ when }) => when.every(isTrue))?.text ?? '';
  return { results, isWon, feedback };
}
