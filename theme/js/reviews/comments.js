// Step 1: comments beside the proposal, and the decision that submits them.
import { button, count, make } from '../common/make.js';
import { dropUnused, randomId, visibleComments, writtenComments } from './record.js';

/** @typedef {import('./page.js').ReviewPage} ReviewPage */
/** @typedef {import('./record.js').ReviewComment} ReviewComment */

const MAX_COMMENTS = 50;
const MAX_CHARS = 2000;

/** @param {ReviewPage} page @param {ReviewPage['targets'][number]} target */
function addComment(page, target) {
  if (writtenComments(page.review).length >= MAX_COMMENTS) {
    alert(`A review is limited to ${MAX_COMMENTS} comments. Delete one, or add to one that you have written.`);
    return;
  }
  const id = randomId();
  page.save(review => {
    const later = Boolean(review.decision);
    dropUnused(review);
    review.comments.push({
      id,
      target: target.id,
      quote: target.text,
      text: '',
      edits: [],
      blocks: false,
      later,
      state: 'draft',
    });
  });
  page.show(`comment-${id}`);
}

/** @param {ReviewPage} page */
export function enableComments(page) {
  for (const section of document.querySelectorAll('.review-section'))
    section.append(make('div', { className: 'review-margin' }));
  for (const target of page.targets) {
    const { element } = target;
    // A <button> can't wrap across lines within a paragraph.
    element.setAttribute('role', 'button');
    element.tabIndex = 0;
    element.addEventListener('click', () => addComment(page, target));
    element.addEventListener('keydown', event => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      addComment(page, target);
    });
  }
}

/** @param {ReviewPage} page @param {ReviewComment} comment */
function editor(page, { id, target, text, edits, blocks }) {
  // Nothing can be exported while the field has the focus, so each visit is one edit.
  let visit = randomId();
  const limit = make('p', { className: 'answer-error', role: 'status' });
  const field = make('textarea', {
    id: `comment-${id}`,
    'aria-label': `Your comment (${page.nameOf(target)})`,
    placeholder: 'What would go wrong, and when?',
    rows: 3,
    maxLength: MAX_CHARS,
    value: text,
    onblur: () => (visit = randomId()),
    oninput() {
      if (!edits.includes(visit)) edits.push(visit);
      page.saveComment(id, { text: field.value, edits });
      limit.textContent =
        field.value.length < MAX_CHARS ? '' : `A comment is limited to ${count(MAX_CHARS, 'character')}.`;
    },
    /** @param {KeyboardEvent} event */
    onkeydown(event) {
      if (event.key === 'Escape' && !event.isComposing) close();
    },
  });
  const box = make('input', {
    type: 'checkbox',
    checked: blocks,
    onchange: () => page.saveComment(id, { blocks: box.checked }),
  });

  function close() {
    page.save(dropUnused);
    page.show(`at-${target}`);
  }

  function remove() {
    if (field.value.trim() && !confirm('Delete this comment?')) return;
    page.saveComment(id, { text: '', edits: [...edits, randomId()] });
    close();
  }

  const actions = [
    make('label', {}, box, 'Blocks approval'),
    button('Done', close, 'link'),
    button('Delete', remove, 'link'),
  ];
  return [field, limit, make('p', { className: 'answer-actions' }, ...actions)];
}

/** A submitted comment, below the text that it was made on. @param {ReviewPage} page @param {ReviewComment} comment */
export const frozenComment = (page, { target, quote, text, blocks }) => [
  page.quote(target, quote),
  make('p', { className: 'review-comment' }, make('b', {}, blocks ? 'You (blocking): ' : 'You: '), text),
];

/** @param {ReviewPage} page */
export function showComments(page) {
  const comments = visibleComments(page.review);
  const margins = [...document.querySelectorAll('.review-margin')];
  for (const margin of margins) margin.replaceChildren();
  for (const { id, element } of page.targets)
    element.classList.toggle(
      'has-comment',
      comments.some(({ target }) => target === id),
    );
  for (const comment of comments) {
    const { target, quote, state } = comment;
    const margin = page.target(target)?.element.closest('.review-section')?.lastElementChild ?? margins[0];
    const parts =
      state === 'draft' ? [page.quote(target, quote), ...editor(page, comment)] : frozenComment(page, comment);
    margin.append(make('div', { className: 'review-card' }, ...parts));
  }
}

/** @param {ReviewPage} page @param {import('./record.js').Review['decision']} decision */
function submit(page, decision) {
  page.save(review => {
    review.decision = decision;
    dropUnused(review);
    for (const comment of writtenComments(review)) if (comment.state === 'draft') comment.state = 'submitted';
  });
  page.show('replies', 'start');
}

/** @param {ReviewPage} page */
export function decisionPanel(page) {
  const { decision } = page.review;
  if (decision) {
    const send = button('Submit new comments', () => submit(page, decision), 'btn');
    const hasDrafts = visibleComments(page.review).some(({ state }) => state === 'draft');
    return hasDrafts ? [make('p', { className: 'review-resubmit' }, send)] : [];
  }
  const problem = make('p', { className: 'answer-error', role: 'alert' });
  const isBlocked = () => writtenComments(page.review).some(({ blocks }) => blocks);

  function approve() {
    if (isBlocked()) problem.textContent = 'You have a comment that blocks approval. Untick it, or request changes.';
    else submit(page, 'approve');
  }

  function requestChanges() {
    if (isBlocked()) submit(page, 'request-changes');
    else problem.textContent = 'Say what must change: comment on a sentence, and tick “Blocks approval”.';
  }

  const note =
    `Comments are saved as you type: up to ${MAX_COMMENTS}, of ${count(MAX_CHARS, 'character')} each. ` +
    'Deciding submits them. After that, you can add comments but not edit these.';
  return [
    make(
      'div',
      { className: 'answer-panel' },
      make('p', {}, make('b', {}, 'Your decision. '), note),
      make('p', { className: 'answer-actions' }, button('Approve', approve), button('Request changes', requestChanges)),
      problem,
    ),
  ];
}
