// Keeps folded answers and players out of reader views. Readability, which Firefox uses, unfolds every <details> element,
// but drops anything with this class. Unlike `hidden` or a role, a class changes nothing for screen readers.
const DROPPED_BY_READABILITY = 'supplemental';

/** For a player, whose labels mean nothing without its styles. @param {Element} element */
export const hideFromReaderView = element => element.classList.add(DROPPED_BY_READABILITY);

for (const fold of document.querySelectorAll('details:is(.gate, .spoiler)')) {
  const update = () => fold.classList.toggle(DROPPED_BY_READABILITY, !fold.hasAttribute('open'));
  update();
  fold.addEventListener('toggle', update);
}
