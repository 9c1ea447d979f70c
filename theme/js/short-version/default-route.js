// A design's card and brief lead to its short version. This leads them to the whole design for those who need that.
import { store } from '../common/store.js';
import { progress } from '../progress.js';
import { hasShortPrediction, isCommitted, spoilers } from '../worksheets/gates.js';
import { shortVersion, shortView } from './view.js';

const isInClass = spoilers.isClassView() || 'room' in document.documentElement.dataset;

/** @param {Element} link */
const leadToBrief = link => link.setAttribute('href', link.getAttribute('href')?.split('?')[0] ?? '');

/** @param {string} number */
function needsWholeDesign(number) {
  const hasBegunShort = hasShortPrediction(number) || store.get('dsr.path')?.includes(` designs/${number}-`);
  const hasBegunWhole = isCommitted(number) || (store.hasContent(`dsr.worksheet.${number}`) && !hasBegunShort);
  return isInClass || hasBegunWhole || progress.hasFinishedShort(number);
}

for (const card of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-whole-time]'))) {
  const link = card.querySelector('h3 a');
  if (!link || !needsWholeDesign(card.dataset.design ?? '')) continue;
  leadToBrief(link);
  // They have read the brief, and this page lists the steps that remain.
  if (!isInClass && progress.hasFinishedShort(card.dataset.design ?? ''))
    link.setAttribute('href', link.getAttribute('href')?.replace('index.', 'exercise.') ?? '');
  card.querySelector('.card-facts > :last-child')?.replaceChildren(`Whole: ${card.dataset.wholeTime}`);
}

if (isInClass) document.querySelectorAll('.hero a[href$="?short"]').forEach(leadToBrief);

const [short, whole] = document.querySelectorAll('.brief-end .route');
const asksForWhole = new URLSearchParams(location.search).has('whole');
if (whole && shortVersion && !shortView && (asksForWhole || needsWholeDesign(shortVersion.number))) {
  short.before(whole);
  for (const route of [short, whole]) route.querySelector('.btn')?.classList.toggle('quiet');
}
