// Builds a live figure's controls, and the empty boxes that it is drawn in.
import { make } from '../common/make.js';

/** @param {LiveData} data */
export function answerButtons({ answers }) {
  const buttons = answers.map(({ text }) => make('button', { type: 'button', 'aria-pressed': 'false' }, text));
  const label = make('span', { 'aria-hidden': 'true' }, 'Predict');
  const props = { className: 'live-answers', role: 'group', 'aria-label': 'Your prediction (optional)' };
  return { buttons, element: make('span', props, label, ...buttons) };
}

/**
 * The control has a row for each position, with a strip and an outcome for each of its runs.
 * @param {LiveData} data @param {string} id @param {string} stripTitle
 */
export function control(data, id, stripTitle) {
  const rows = data.positions.map(({ label, isBaseline, runs }, index) => {
    const radio = isBaseline ? null : make('input', { type: 'radio', name: id, value: index, autocomplete: 'off' });
    const cells = runs.map((run, side) => {
      const sideName = make('span', { className: 'sr' }, data.sides[side] ? `${data.sides[side]}: ` : '');
      const outcome = make('b', { className: `live-outcome ${run.isGood ? 'good' : 'bad'}`, innerHTML: run.outcome });
      outcome.prepend(sideName);
      return { run, outcome, strip: make('span', { className: 'live-strip' }) };
    });
    const element = make(
      radio ? 'label' : 'div',
      { className: 'live-row' },
      make('span', { className: 'live-label' }, radio ?? '', label),
      ...cells.map(({ strip, outcome }) => make('span', { className: 'live-cell' }, strip, outcome)),
    );
    return { radio, cells, element };
  });
  const heading = make(
    'div',
    { className: 'live-row-heading', 'aria-hidden': 'true' },
    make('b', {}, data.control),
    make('span', {}, stripTitle),
  );
  const sideNames = data.sides.map(side => make('span', {}, side));
  const sides = make(
    'div',
    { className: 'live-row live-sides', 'aria-hidden': 'true' },
    make('span', { className: 'live-label' }),
    ...sideNames,
  );
  const props = { className: 'live-control', role: 'radiogroup', 'aria-label': data.control };
  return { rows, element: make('div', props, heading, sideNames.length ? sides : '', ...rows.map(row => row.element)) };
}

/** @param {LiveTimes | null} times */
export function transport(times) {
  const play = make('button', { type: 'button', className: 'live-play' });
  const clock = make('span', { className: 'live-clock', 'aria-hidden': 'true' });
  const scrubber = times && make('input', { type: 'range', min: times.from, max: times.until, 'aria-label': 'Time' });
  const element = make('div', { className: 'live-transport' }, play, ...(scrubber ? [scrubber, clock] : []));
  return { play, scrubber, clock, element };
}

/** All captions share one cell, so that the figure's height stays the same. @param {LiveData} data */
export function captions({ before, positions }) {
  const opening = make('p', { innerHTML: before });
  const results = positions.map(({ caption }) => {
    const verdict = make('b');
    return { verdict, element: make('p', {}, verdict, make('span', { innerHTML: caption })) };
  });
  const element = make('div', { className: 'live-captions' }, opening, ...results.map(result => result.element));
  return { opening, results, element };
}
