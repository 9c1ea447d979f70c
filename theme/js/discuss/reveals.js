// Holds a Discuss page back until the reader has solved what it gives away, or chooses to continue.
import { button, make } from '../common/make.js';
import { store } from '../common/store.js';
import * as Paths from '../paths/paths.js';
import { progress } from '../progress.js';
import { shortView } from '../short-version/view.js';
import { spoilers } from '../worksheets/gates.js';

function setUp() {
  const design = /^designs\/(\d\d)-/.exec(document.documentElement.dataset.page ?? '')?.[1];
  const notice = document.querySelector('.reveals');
  if (!design || !notice) return;
  const key = `dsr.show.discuss.${design}`;
  const here = document.documentElement.dataset.page?.replace(/\.md$/, '.html');

  const update = () => {
    const solved = progress.listed('dsr.solved');
    if (spoilers.areUnlocked(design, notice.hasAttribute('data-assessed'))) solved.add(`${design}/predict`);
    // A path may lead past the coding steps and the drills, but predictions still come first.
    const isOnPath = shortView || Paths.current(here)?.stop.address === here;
    if (solved.has(`${design}/predict`) && isOnPath) store.set(key, '1');
    for (const item of notice.querySelectorAll('li')) if (solved.has(item.dataset.reveals ?? '')) item.remove();
    if (store.get(key) || !notice.querySelector('li')) notice.remove();
  };
  update();
  addEventListener('storage', update);
  document.addEventListener('dsr:path', update);

  const linkTarget = () => document.querySelector('.reveals ~ :target, .reveals ~ * :target');
  const proceed = () => {
    const target = /** @type {HTMLElement} */ (linkTarget() ?? notice.nextElementSibling);
    store.set(key, '1');
    notice.remove();
    target.tabIndex = -1;
    target.focus();
  };
  notice.classList.add('gate');
  notice.append(make('p', {}, button('Continue anyway', proceed, 'btn')));
  // The sidebar links to the hidden headings.
  addEventListener('hashchange', () => linkTarget() && proceed());
}

setUp();
