// Shows the reader's progress on each path's card in src/how-to-use.md.
import { make } from '../common/make.js';
import * as Paths from './paths.js';

/** @param {Element} card @param {Paths.Path} path */
function showCard(card, path) {
  const actions = card.querySelector('.cta');
  const [stop, isFinished] = [Paths.placeOn(path), Paths.isFinished(path)];
  const name = path.name.toLowerCase();
  const { href } = stop ?? Paths.stopsOf(path)[0];
  card.querySelectorAll('li').forEach((item, step) => {
    if (step === stop?.step) item.setAttribute('aria-current', 'step');
    else item.removeAttribute('aria-current');
  });

  const status = stop ? `You are on ${stop.place}${isFinished ? ' again' : ''}.` : 'You have finished this path.';
  card.querySelector('.path-status')?.remove();
  if (stop || isFinished) actions?.before(make('p', { className: 'path-status' }, status));

  if (isFinished) {
    const summary = `index.html${Paths.endingOf(path.id)}`;
    actions?.replaceChildren(
      make('a', { className: 'btn quiet path-summary', href: summary }, 'Finished: see your summary'),
      make('a', { href }, stop ? 'Continue' : 'Start again'),
    );
  } else {
    const [className, verb] = stop ? ['btn', 'Continue'] : ['btn quiet', 'Start'];
    actions?.replaceChildren(make('a', { className, href }, `${verb} the ${name}`));
  }
}

export function show() {
  for (const path of Paths.ALL) {
    const card = document.querySelector(`.paths > [data-path="${path.id}"]`);
    if (card) showCard(card, path);
  }
}
