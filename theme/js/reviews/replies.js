// Step 2: the reader matches each comment to a prepared concern, reads the replies and looks for what they missed.
import { button, count, make } from '../common/make.js';
import { frozenComment } from './comments.js';
import { missedBlockers, unmatched } from './outcome.js';
import { copyOf } from './page.js';

/** @typedef {import('./page.js').ReviewPage} ReviewPage */
/** @typedef {import('./record.js').ReviewComment} ReviewComment */

/** @type {Record<string, string>} */
const VERDICTS = { blocker: 'You found a blocker', unfounded: 'The design holds here', fair: 'Fair, but not blocking' };
const NO_REPLY =
  'We have no prepared answer to this one. It may well be right: try it on a colleague, or look in the key when you finish.';

/** @param {ReviewPage} page @param {ReviewComment} comment */
function matchingCard(page, comment) {
  const concerns = page.concerns.filter(({ offeredAt }) => offeredAt.includes(comment.target));
  // The key lists the blockers first.
  concerns.sort((a, b) => a.text.localeCompare(b.text, 'en'));
  const options = [...concerns, { id: '', text: 'Something else' }].map(({ id, text }) => {
    const radio = make('input', {
      type: 'radio',
      name: `match-${comment.id}`,
      required: true,
      checked: comment.concern === id,
      onchange: () => page.saveComment(comment.id, { concern: id }),
    });
    return make('label', { className: 'answer-option' }, radio, text);
  });
  const choice = make('fieldset', {}, make('legend', {}, 'Which is closest to what you wrote?'), ...options);
  return make('div', { className: 'review-card' }, ...frozenComment(page, comment), choice);
}

/** @param {ReviewPage} page */
function matchingForm(page) {
  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    const [first] = unmatched(page.review);
    page.save(review => unmatched(review).forEach(comment => (comment.state = 'answered')));
    page.show(`reply-${first.concern}`, 'start');
  }
  return make(
    'form',
    { onsubmit },
    make(
      'p',
      {},
      'Our replies are prepared, and nothing reads your prose. For each comment, pick the concern that you meant, even if another now looks better. Being listed doesn’t make a concern right.',
    ),
    ...unmatched(page.review).map(comment => matchingCard(page, comment)),
    make('button', { className: 'btn' }, 'Show the replies'),
  );
}

/** @param {ReviewPage['concerns'][number] | undefined} concern @param {string} heading @param {Node[]} comments */
const replyCard = (concern, heading, comments = []) =>
  make(
    'div',
    {
      className: 'review-card',
      id: `reply-${concern?.id ?? ''}`,
      tabIndex: -1,
      'data-verdict': concern?.verdict ?? '',
    },
    make('h3', {}, heading),
    ...comments,
    concern ? copyOf(concern.element) : make('p', {}, NO_REPLY),
  );

/** One card for each concern that the reader raised. @param {ReviewPage} page */
function replyCards(page) {
  const answered = page.review.comments.filter(({ state }) => state === 'answered');
  const concernOf = (/** @type {ReviewComment} */ comment) => page.concerns.find(({ id }) => id === comment.concern);
  return [...new Set(answered.map(concernOf))].map(concern => {
    const comments = answered.filter(comment => concernOf(comment) === concern);
    function matchAgain() {
      for (const { id } of comments) page.saveComment(id, { state: 'submitted' });
      page.show('replies', 'start');
    }
    const heading = concern ? VERDICTS[concern.verdict] : 'Something else';
    const card = replyCard(
      concern,
      heading,
      comments.flatMap(comment => frozenComment(page, comment)),
    );
    card.append(make('p', {}, button('Change the match', matchAgain, 'link')));
    return card;
  });
}

/** @param {ReviewPage} page */
function whatRemains(page) {
  const { review, concerns } = page;
  const missed = missedBlockers(review, concerns);
  /** @param {string} lead @param {Node[]} rest */
  const panel = (lead, ...rest) =>
    make(
      'div',
      { className: 'answer-panel', id: 'remaining', tabIndex: -1 },
      make('p', {}, make('b', {}, lead)),
      ...rest,
    );
  if (!concerns.some(({ verdict }) => verdict === 'blocker')) return [panel('We found no blockers in this proposal.')];
  if (!missed.length) return [panel('You found every blocker that we know of.')];
  if (review.revealed) return missed.map(concern => replyCard(concern, 'A blocker that you missed'));

  function hint() {
    page.save(stored => (stored.hinted = true));
    page.show('remaining');
  }

  function reveal() {
    page.save(stored => (stored.revealed = true));
    page.show(`reply-${missed[0].id}`, 'start');
  }

  const goals = page.targets.filter(({ id }) => missed.some(({ goal }) => goal === id));
  const hints = [make('p', {}, 'Look for a way to break:'), ...goals.map(({ id }) => page.quote(id))];
  const actions = make(
    'p',
    { className: 'answer-actions' },
    button('Look again', () => page.show(page.targets[0].element.id, 'center'), 'btn'),
    review.hinted ? button('Show me', reveal) : button('Give me a hint', hint),
  );
  return [panel(`You have ${count(missed.length, 'blocker')} left to find.`, ...(review.hinted ? hints : []), actions)];
}

/** @param {ReviewPage} page */
export function repliesStep(page) {
  if (!page.review.decision) return [];
  const heading = make('h2', { id: 'replies', tabIndex: -1 }, '2. See what happens');
  if (unmatched(page.review).length) return [heading, matchingForm(page)];
  return [heading, ...replyCards(page), ...whatRemains(page)];
}
