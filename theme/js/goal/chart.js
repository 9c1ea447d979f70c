// A goal's chart. If its targets have different scenarios or figures, the reader chooses between them.
import { make } from '../common/make.js';
import { labFigure } from '../lab/figure.js';
import { runIndexOf } from './judge.js';

/** @typedef {{run: number, target: GoalTarget, labels: string[]}} View */

/** One view for each different pair of scenario and figure. @param {GoalData} goal */
function viewsOf(goal) {
  /** @type {View[]} */
  const views = [];
  for (const target of goal.targets) {
    const run = runIndexOf(goal, target);
    // Two targets can measure the same thing in different scenarios.
    const isAmbiguous = goal.targets.some(other => other !== target && other.label === target.label);
    const label = isAmbiguous ? `${target.label}, ${target.note}` : target.label;
    const shared = views.find(view => view.run === run && view.target.chart === target.chart);
    if (shared) shared.labels.push(label);
    else views.push({ run, target, labels: [label] });
  }
  return views;
}

export class GoalChart {
  /** Holds the figure, which is drawn for its width. */
  frame = make('div', { className: 'lab-view' });
  /** @type {(GoalPicture | undefined)[]} */
  #pictures = [];
  #isFinished = false;
  #isRelabelled;
  #view;

  /** @param {GoalData} goal @param {string} id */
  constructor(goal, id) {
    const views = viewsOf(goal);
    this.#view = views[0];
    this.#isRelabelled = Boolean(goal.series);
    const choices = views.map(view => {
      const radio = make('input', { type: 'radio', name: id, checked: view === this.#view });
      radio.onchange = () => {
        this.#view = view;
        this.draw(this.#pictures, this.#isFinished);
      };
      return make('label', { className: 'choice' }, radio, make('span', {}, view.labels.join(' · ')));
    });
    const title = make('span', { id }, 'Show the run for');
    const menu = make('div', { className: 'choices', role: 'radiogroup', 'aria-labelledby': id }, title, ...choices);
    this.el = make('div', { className: 'goal-chart' }, views.length > 1 ? menu : '', this.frame);
  }

  /** @param {(GoalPicture | undefined)[]} pictures @param {boolean} isFinished */
  draw(pictures, isFinished) {
    this.#pictures = pictures;
    this.#isFinished = isFinished;
    const { run, target } = this.#view;
    const figure = pictures[run]?.figures.find(({ key }) => key === target.chart);
    if (!figure) return;
    const caption = target.caption ?? figure.caption;
    this.frame.replaceChildren(labFigure(figure.svg, caption, !isFinished));
    if (!this.#isRelabelled) return;
    // The lab's own description names series that the goal has renamed or removed.
    this.frame.querySelector('title')?.replaceChildren(caption);
    this.frame.querySelector('desc')?.replaceChildren('The targets above give the results.');
  }
}
