// Marks the essays that the reader has read, in the list of essays.
import { make } from '../common/make.js';
import { migrateEssaysRead } from '../common/migrate.js';
import { progress } from '../progress.js';
import * as Reading from './reading.js';

/** @param {Element} list */
function show(list) {
  for (const old of document.querySelectorAll('.essay-cards .mark, .essays-read')) old.remove();
  const read = migrateEssaysRead(Reading.finished(), progress.listed('dsr.read'));
  const links = /** @type {NodeListOf<HTMLAnchorElement>} */ (list.querySelectorAll('h2 > a'));
  for (const link of links) {
    const design = Reading.designOf(link.pathname);
    link.removeAttribute('aria-describedby');
    if (!read.has(design)) continue;
    const mark = make('span', { className: 'mark', id: `read-${design}`, 'data-kind': 'read' }, 'You have read this');
    link.parentElement?.nextElementSibling?.append(mark);
    link.setAttribute('aria-describedby', mark.id);
  }
  const { length } = list.querySelectorAll('.mark');
  if (length) list.before(make('p', { className: 'essays-read' }, `You have read ${length} of ${links.length}.`));
}

const list = document.querySelector('.essay-cards');
if (list) {
  show(list);
  addEventListener('storage', () => show(list));
  addEventListener('pageshow', ({ persisted }) => persisted && show(list));
}
