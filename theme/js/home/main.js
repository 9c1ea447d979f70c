// A returning reader's front page: one next task, and their progress in place of the warm-up.
import * as Designs from '../answers/designs.js';
import { PageError } from '../answers/downloads.js';
import * as Goals from '../answers/goals.js';
import { FILES } from '../answers/kinds.js';
import * as Recent from '../answers/recent.js';
import * as Records from '../answers/records.js';
import * as Reviews from '../answers/reviews.js';
import * as Transfer from '../answers/transfer.js';
import { button, make } from '../common/make.js';
import { store } from '../common/store.js';
import * as Reading from '../essay/reading.js';
import * as Paths from '../paths/paths.js';
import { progress } from '../progress.js';
import { isCommitted } from '../worksheets/gates.js';
import * as CalibrationReport from './calibration.js';
import * as Ending from './ending.js';
import * as Missed from './missed.js';
import * as NextTask from './next-task.js';

/** @param {string} number */
const reviewTile = number => ({
  name: `reviews/${number}`,
  href: `reviews/${number}.html`,
  isDone: Reviews.read(number).finished,
});

function essaysRead() {
  const { size } = Reading.finished();
  const total = make('span', { className: 'progress-note' }, ` ${size} read`);
  return size ? make('h3', {}, make('a', { href: 'essays.html' }, 'Essays'), total) : '';
}

function setUp() {
  const hero = document.querySelector('[data-first] .hero');
  if (!hero) return;
  const firstDesign = /** @type {HTMLElement} */ (hero.querySelector('.first-design'));
  const resume = make('p', { className: 'resume' });
  const panel = make('section', { className: 'reader-progress', 'aria-label': 'Your progress' });
  const ending = make('section', { className: 'path-ending' });
  const exportControl = Transfer.exportControl();
  const finished = Paths.find(({ id }) => location.hash === Paths.endingOf(id));
  const folders = Designs.folders().filter(folder => folder !== Designs.DRILLS);
  const drills = [...document.querySelectorAll('#contents a')].flatMap(
    link => /^drills\/\d\d/.exec(link.getAttribute('data-page') ?? '')?.[0] ?? [],
  );
  let renders = 0;

  /** @param {string} number */
  const hasReachedGoal = number => Goals.read(number) !== null;

  /** @param {string} name A design's number, or the ID of a drill or review. */
  const isStarted = name =>
    (name.startsWith('reviews/') && Reviews.isStarted(name.slice(-2))) ||
    store.hasContent(`dsr.worksheet.${name}`) ||
    store.hasContent(`dsr.debate.${name}`) ||
    hasReachedGoal(name) ||
    Recent.list().includes(`${name}/goal`) ||
    [...progress.listed('dsr.solved')].some(id => id.startsWith(name)) ||
    store.keys().some(key => Records.stepOfKey(key)?.startsWith(name) && store.hasContent(key));

  /**
   * @param {string} heading @param {{name: string, href: string, isDone: boolean}[]} items
   * @param {'solved' | 'finished'} doneState A review has no pass mark, so it is only ever finished.
   */
  function tiles(heading, items, doneState = 'solved') {
    const links = items.map(({ name, href, isDone }) => {
      const openState = isStarted(name) ? 'started' : 'not started';
      const state = isDone ? doneState : openState;
      const title = `${Paths.nameOf(href)}: ${state}`;
      return make('a', { href, title, 'aria-label': title, 'data-state': state }, name.slice(-2));
    });
    const names = items.map(({ name }) => name);
    const counts = {
      started: names.filter(isStarted),
      'finished in the short version': names.filter(progress.hasFinishedShort),
      predicted: names.filter(isCommitted),
      'fixed in the lab': names.filter(hasReachedGoal),
      debated: names.filter(progress.hasDebated),
      [doneState]: items.filter(({ isDone }) => isDone),
    };
    const done = Object.entries(counts).flatMap(([what, { length }]) => (length ? `${length} ${what}` : []));
    const totals = ` ${done.join(', ') || `${items.length} to try`}`;
    return [
      make('h3', {}, heading, make('span', { className: 'progress-note' }, totals)),
      make('p', { className: 'progress-tiles' }, ...links),
    ];
  }

  /** @param {string} folder */
  function designTile(folder) {
    const name = Designs.numberOf(folder);
    const kinds = document.querySelector(`[data-design="${name}"]`)?.getAttribute('data-steps') ?? '';
    const isDone = kinds.split(' ').every(kind => Records.wasSolved(`${name}/${kind}`));
    return { name, href: `designs/${folder}/index.html`, isDone };
  }

  function showWarmUp() {
    panel.hidden = true;
    hero?.querySelector('warm-up')?.querySelector('button')?.focus();
  }

  /** @param {HTMLElement} calibration */
  function showPanel(calibration) {
    panel.replaceChildren(
      make('header', {}, make('h2', {}, 'Your progress'), button('Show the warm-up', showWarmUp, 'link')),
      essaysRead(),
      ...tiles('Designs', folders.map(designTile)),
      ...tiles(
        'Drills',
        drills.map(name => ({ name, href: `${name}.html`, isDone: Records.wasSolved(name) })),
      ),
      ...tiles('Reviews', Reviews.numbers().map(reviewTile), 'finished'),
      make('h3', {}, make('a', { href: 'scoring.html#intervals' }, 'Calibration')),
      calibration,
      exportControl,
    );
    hero?.querySelector('warm-up')?.before(panel);
  }

  async function leavePath() {
    progress.leavePath();
    await show();
    resume.querySelector('a')?.focus();
  }

  /** @param {ReturnType<typeof NextTask.choose>} task */
  function showTask({ why, label, href, isForReader }) {
    const link = make('a', { className: 'btn', href }, label);
    link.toggleAttribute('data-for-reader', Boolean(isForReader));
    resume.replaceChildren(
      make('span', {}, why),
      ' ',
      link,
      ' ',
      Paths.current()
        ? button('Leave path', leavePath, 'link')
        : make('a', { href: 'how-to-use.html#short-paths' }, 'Choose a path'),
    );
    hero?.querySelector('h1 + p')?.after(resume);
  }

  /** @param {(Node | string)[]} parts */
  function showEnding(parts) {
    ending.replaceChildren(...parts);
    if (ending.isConnected) return;
    hero?.before(ending);
    ending.querySelector('h1')?.focus({ preventScroll: true });
  }

  async function show() {
    const render = ++renders;
    const started = folders.filter(folder => isStarted(Designs.numberOf(folder)));
    const hasWork =
      started.length > 0 || drills.some(isStarted) || FILES.some(file => file.inDrills && file.ids().length > 0);
    const calibration = make('div', { className: 'calibration' }, 'Loading…');
    if (hasWork) showPanel(calibration);
    else panel.remove();
    // The next task takes this choice's place.
    firstDesign.hidden = started.length > 0 || Paths.current() !== undefined;
    if (!finished && !hasWork && !Paths.nameOf(progress.lastPage()) && !Paths.current() && !NextTask.inEssays()) {
      resume.remove();
      return;
    }
    try {
      const designs = await Promise.all(started.map(Designs.load));
      const own = finished?.folder ? await Designs.load(finished.folder) : undefined;
      if (render !== renders) return;
      const task = NextTask.choose(
        designs,
        folders.filter(folder => !started.includes(folder)),
        drills,
      );
      if (finished) return showEnding(Ending.render(finished, designs, task, own));
      showTask(task);
      calibration.after(Missed.render(designs));
      calibration.replaceChildren(...(await CalibrationReport.render(designs, calibration.clientWidth)));
    } catch (error) {
      const reason = PageError.from(error).message.replace(/\.$/, '');
      calibration.replaceChildren(`Your intervals could not be scored: ${reason}. `, button('Try again', show, 'link'));
    }
  }

  void show();
  // Another tab's editor saves its draft on every keystroke.
  addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (!(key?.startsWith('dsr.draft.') && oldValue && newValue)) void show();
  });
  document.addEventListener('dsr:import', show);
  addEventListener('pageshow', ({ persisted }) => persisted && show());
}

setUp();
