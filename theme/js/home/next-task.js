// Chooses one task for a returning reader: their path, then unfinished work, then something new.
import * as Records from '../answers/records.js';
import * as Reviews from '../answers/reviews.js';
import { store } from '../common/store.js';
import * as Paths from '../paths/paths.js';
import { progress } from '../progress.js';
import { isCommitted } from '../worksheets/gates.js';

/** @typedef {{why: string, label: string, href: string}} Task */

/** @param {string} address */
const isRead = address => progress.listed('dsr.read').has(address);

/** @param {string} id */
function isAttempted(id) {
  const draft = Records.read(Records.keyOf('draft', id));
  return Boolean((draft && !draft.isStarter) || Records.record(id).tries || Records.wasSolved(id));
}

/** @param {Design} design @returns {Task | undefined} */
function inDesign({ number, folder, title, steps }) {
  const base = `designs/${folder}/`;
  /** @param {string} label @param {string} href */
  const task = (label, href) => ({ why: `Next in ${number} ${title}:`, label, href: base + href });
  if (!isCommitted(number) && !Records.wasSolved(`${number}/predict`))
    return task('Continue your predictions', `evaluate.html#worksheet-${number}`);
  // Someone who went straight on to the debrief has chosen to skip the code.
  const hasCode = steps.some(({ id, kind }) => kind !== 'predict' && isAttempted(id));
  if (!hasCode && isRead(`${base}debrief.html`)) return undefined;
  for (const [index, { id, kind, claim }] of steps.entries()) {
    const [name, href] = [`step ${index + 1}, ${kind}`, `exercise.html#workspace-${kind}`];
    if (!Records.wasSolved(id)) return task(`${isAttempted(id) ? 'Finish' : 'Open'} ${name}`, href);
    const stored = Records.step(id);
    if (claim && stored.passing && !stored.claim) return task(`Make your claim for ${name}`, href);
  }
  if (isRead(`${base}debrief.html`)) return undefined;
  const hasDiscussed = isRead(`${base}discuss.html`) || store.get(`dsr.debate.${number}`);
  return hasDiscussed ? task('Read the debrief', 'debrief.html') : task('Discuss the design', 'discuss.html');
}

/** @param {string} why @param {string} href @returns {Task} */
const pageTask = (why, href) => ({ why, label: Paths.nameOf(href), href });

/** The design reviews that are still to be finished. */
const openReviews = () =>
  Reviews.numbers()
    .filter(number => !Reviews.read(number).finished)
    .map(number => ({ href: `reviews/${number}.html`, isStarted: Reviews.isStarted(number) }));

/** The last page opened, unless the reader is done with it. @param {string} last @param {Design[]} started */
function bookmark(last, started) {
  const design = started.find(({ folder }) => last.startsWith(`designs/${folder}/`));
  if (design) return inDesign(design);
  if (!Paths.nameOf(last)) return undefined;
  if (last.startsWith('designs/'))
    return { ...pageTask('You left off at:', last.replace(/[^/]+$/, 'index.html')), href: last };
  if (last.startsWith('reviews/'))
    return openReviews().some(({ href }) => href === last) ? pageTask('You left off at:', last) : undefined;
  const drill = /^drills\/\d\d/.exec(last)?.[0];
  // A look at the glossary shouldn't displace a design in progress.
  const isDone = drill ? Records.wasSolved(drill) : started.length > 0;
  return isDone ? undefined : pageTask('You left off at:', last);
}

/** @param {Design[]} started @param {string[]} unstarted Folders. @param {string[]} drills IDs. @returns {Task} */
export function choose(started, unstarted, drills) {
  const path = Paths.current();
  if (path) return { why: `${path.name}, ${path.stop.place}:`, label: path.stop.title, href: path.stop.href };
  const last = progress.lastPage();
  const unsolved = drills.filter(id => !Records.wasSolved(id));
  const newDesigns = unstarted.map(folder => pageTask('Start a new design:', `designs/${folder}/index.html`));
  const newDrills = unsolved.map(id => pageTask('Try a drill:', `${id}.html`));
  const reviews = openReviews();
  const newReviews = reviews.map(({ href }) => pageTask('Try a design review:', href));
  const candidates = [
    bookmark(last, started),
    ...started.map(inDesign),
    ...unsolved.filter(isAttempted).map(id => pageTask('Finish your drill:', `${id}.html`)),
    ...reviews.filter(({ isStarted }) => isStarted).map(({ href }) => pageTask('Finish your review:', href)),
    ...(last.startsWith('drills/') ? newDrills : []),
    ...(/^(drills|reviews)\//.test(last) ? newReviews : []),
    ...newDesigns,
    ...newDrills,
    ...newReviews,
  ];
  return (
    candidates.find(Boolean) ??
    pageTask('You have been through every design, drill and review. Next:', 'own-system.html')
  );
}
