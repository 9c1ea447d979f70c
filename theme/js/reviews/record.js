// A reader's work on one design review, as it is stored and exported.

/**
 * @typedef {object} ReviewComment
 * @property {string} id
 * @property {string} target The ID of its sentence, goal or heading.
 * @property {string} quote The target's text when the comment was made.
 * @property {string} text
 * @property {string[]} edits An ID for each time it was edited, so that an import can tell newer text from older.
 * @property {boolean} blocks
 * @property {boolean} later Whether it was made after the decision.
 * @property {'draft' | 'submitted' | 'answered'} state
 * @property {string} [concern] The ID of the closest concern, or '' for none of them.
 *
 * @typedef {object} Review
 * @property {number} schema
 * @property {'approve' | 'request-changes'} [decision]
 * @property {boolean} hinted
 * @property {boolean} revealed
 * @property {boolean} finished
 * @property {Record<string, boolean>} changes Whether the reader thinks that each change meets its goal.
 * @property {ReviewComment[]} comments
 */

const SCHEMA = 1;
const STATES = ['draft', 'submitted', 'answered'];

/** @param {any} raw @param {number} index @returns {ReviewComment} */
function validComment(raw, index) {
  const { id, target, quote = '', text, edits, blocks, later, state = 'draft', concern } = raw ?? {};
  for (const [name, value] of Object.entries({ id, target, quote, text, concern: concern ?? '' })) {
    if (typeof value !== 'string') throw new Error(`comment ${index + 1} needs a string for “${name}”`);
  }
  if (!STATES.includes(state)) throw new Error(`the state of comment ${index + 1} must be one of ${STATES.join(', ')}`);
  return {
    id,
    target,
    quote,
    text,
    edits: Array.isArray(edits) ? edits.map(String) : [],
    blocks: blocks === true,
    later: later === true,
    state,
    concern: concern ?? undefined,
  };
}

/** Throws if the record is invalid. @param {any} raw @returns {Review} */
export function validate({ decision, hinted, revealed, finished, changes = {}, comments = [] }) {
  if (![undefined, 'approve', 'request-changes'].includes(decision))
    throw new Error('the decision must be "approve" or "request-changes"');
  if (!Array.isArray(comments)) throw new Error('“comments” must be a list');
  if (Object.values(changes).some(answer => typeof answer !== 'boolean'))
    throw new Error('each answer in “changes” must be true or false');
  return {
    schema: SCHEMA,
    decision,
    hinted: hinted === true,
    revealed: revealed === true,
    finished: finished === true,
    changes: { ...changes },
    comments: comments.map(validComment),
  };
}

export const blank = () => validate({});

/** Returns null for a value that is missing, damaged or from a newer release. @param {string | null} json */
export function parse(json) {
  try {
    const raw = JSON.parse(json ?? '');
    return raw.schema === SCHEMA ? validate(raw) : null;
  } catch {
    return null;
  }
}

/** @param {Review} review */
export const writtenComments = review => review.comments.filter(({ text }) => text.trim());

/** A deleted comment stays as an edit with no text, so that an older export can't restore it. @param {ReviewComment} comment */
export const isDeleted = ({ text, edits }) => !text.trim() && edits.length > 0;

/** @param {Review} review */
export const visibleComments = review => review.comments.filter(comment => !isDeleted(comment));

/** Drops the comments that were opened but never typed in. @param {Review} review */
export function dropUnused(review) {
  review.comments = review.comments.filter(comment => comment.text.trim() || isDeleted(comment));
}

export const randomId = () => Math.random().toString(36).slice(2);

/** @param {ReviewComment} comment @param {ReviewComment} other */
const wasEditedFrom = (comment, other) => comment.edits.slice(0, -1).includes(other.edits.at(-1) ?? '');

/** Whether one comment can stand for both without losing any work. @param {ReviewComment} a @param {ReviewComment} b */
const overlap = (a, b) => a.target === b.target && (a.text === b.text || wasEditedFrom(a, b) || wasEditedFrom(b, a));

/** Keeps every comment from both sides, in its latest wording. Where judgements differ, ours stand. @param {Review} ours @param {Review} theirs @returns {Review} */
export function combine(ours, theirs) {
  const comments = [...ours.comments];
  for (const comment of writtenComments(theirs)) {
    const index = comments.findIndex(other => overlap(other, comment));
    if (index < 0) {
      const isTaken = comments.some(({ id }) => id === comment.id);
      comments.push(isTaken ? { ...comment, id: randomId() } : comment);
      continue;
    }
    const own = comments[index];
    // A submitted comment is part of a decision, so deleting its draft elsewhere doesn't remove it.
    const outlivesDeletion = isDeleted(own) && comment.state !== 'draft';
    const newer = outlivesDeletion || wasEditedFrom(comment, own) ? comment : own;
    const furthest = [own, comment].find(({ state }) => STATES.indexOf(state) > STATES.indexOf(newer.state)) ?? newer;
    comments[index] = { ...furthest, id: own.id, text: newer.text, edits: newer.edits };
  }
  return {
    ...ours,
    decision: ours.decision ?? theirs.decision,
    hinted: ours.hinted || theirs.hinted,
    revealed: ours.revealed || theirs.revealed,
    finished: ours.finished || theirs.finished,
    changes: { ...theirs.changes, ...ours.changes },
    comments,
  };
}
