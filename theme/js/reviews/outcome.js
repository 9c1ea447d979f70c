// Compares a reader's matched comments with the key.

/** @typedef {import('./record.js').Review} Review */
/** @typedef {{id: string, verdict: string}} Concern */

/** @param {Review} review @param {Concern} concern */
const commentsOn = (review, { id }) =>
  review.comments.filter(({ state, concern }) => state === 'answered' && concern === id);

/** @param {Review} review */
export const unmatched = review => review.comments.filter(({ state }) => state === 'submitted');

/** @template {Concern} T @param {Review} review @param {T[]} concerns */
export const missedBlockers = (review, concerns) =>
  concerns.filter(concern => concern.verdict === 'blocker' && !commentsOn(review, concern).length);

/** The author's changes give the blockers away, so they wait until the reader has seen them all. @param {Review} review @param {Concern[]} concerns */
export const hasSeenBlockers = (review, concerns) =>
  Boolean(review.decision) &&
  !unmatched(review).length &&
  (review.revealed || !missedBlockers(review, concerns).length);

/** @param {Review} review @param {Concern[]} concerns @param {{id: string, meetsGoal: boolean}[]} changes */
export function resultText(review, concerns, changes) {
  /** @param {string} verdict */
  const raised = verdict =>
    concerns.filter(concern => concern.verdict === verdict).map(concern => commentsOn(review, concern));
  const blockers = raised('blocker');
  const found = blockers.filter(comments => comments.length);
  const later = found.filter(comments => comments.every(comment => comment.later)).length;
  const unfounded = raised('unfounded').filter(comments => comments.length).length;
  const right = changes.filter(({ id, meetsGoal }) => review.changes[id] === meetsGoal).length;

  const approved = review.decision === 'approve';
  const isSound = !blockers.length;
  const ours = approved === isSound ? 'and so would we' : `but we would ${isSound ? 'approve' : 'request changes'}`;
  const secondLook = later ? ` (${later} on a second look)` : '';
  return [
    `You ${approved ? 'approved' : 'requested changes'}, ${ours}.`,
    !isSound && `By your own matching, you found ${found.length} of ${blockers.length} blockers${secondLook}.`,
    unfounded && `Of your objections, ${unfounded} didn't hold.`,
    `You judged ${right} of ${changes.length} changes correctly.`,
  ]
    .filter(Boolean)
    .join(' ');
}
