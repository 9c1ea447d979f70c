// An essay's title is its claim, so hiding the essay means replacing the title too.

/**
 * Replaces it in the heading, the tab and the tag that reader views take their title from.
 * `early.js` must have added its stand-in title.
 * @param {string} neutral
 * @returns {() => void} Puts the claim back.
 */
export function hideClaim(neutral) {
  const heading = /** @type {HTMLElement} */ (document.querySelector('main h1'));
  const tag = document.querySelector('meta[property="og:title"]');
  const own = { nodes: [...heading.childNodes], tag: tag?.getAttribute('content') ?? '' };
  const title = document.querySelector('head > title:last-of-type')?.textContent ?? '';
  document.title = neutral + title.slice(title.lastIndexOf(' - '));
  heading.replaceChildren(neutral);
  tag?.setAttribute('content', neutral);
  return () => {
    removeStandInTitle();
    heading.replaceChildren(...own.nodes);
    tag?.setAttribute('content', own.tag);
  };
}

/** Replaces the claim for as long as the page shows only the races. @param {HTMLElement} essay */
export const headAsRaces = essay => hideClaim((essay.dataset.neutralHeading ?? '').replace('Essay', 'Races'));

/** Removes the title that `early.js` put in front of the page's own. */
export function removeStandInTitle() {
  const [standIn, own] = document.querySelectorAll('head > title');
  if (own) standIn.remove();
}
