import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toMarkdown } from '../../theme/js/reviews/markdown.js';
import { hasSeenBlockers, resultText } from '../../theme/js/reviews/outcome.js';
import { combine, parse, validate } from '../../theme/js/reviews/record.js';

/** @param {object[]} comments */
const reviewWith = (...comments) =>
  validate({
    decision: 'request-changes',
    comments: comments.map((fields, index) => ({
      id: `c${index}`,
      target: 'wait',
      text: 'Slow',
      edits: ['a'],
      ...fields,
    })),
  });

const CONCERNS = [
  { id: 'tail', verdict: 'blocker' },
  { id: 'cost', verdict: 'blocker' },
  { id: 'sum', verdict: 'unfounded' },
];

test('a comment that was reworded elsewhere stays one comment, in either direction', () => {
  const older = reviewWith({});
  const newer = reviewWith({ text: 'p99', edits: ['a', 'b'], blocks: true, state: 'answered', concern: 'tail' });
  assert.deepEqual(combine(older, newer), newer);
  assert.deepEqual(combine(newer, older), newer);
});

test('a comment that was rewritten on both sides becomes two, once', () => {
  const theirs = reviewWith({ text: 'Expensive', edits: ['a', 'b'] });
  const both = combine(reviewWith({ edits: ['a', 'c'] }), theirs);
  assert.deepEqual(
    both.comments.map(({ text }) => text),
    ['Slow', 'Expensive'],
  );
  assert.notEqual(both.comments[0].id, both.comments[1].id);
  assert.deepEqual(combine(both, theirs), both);
});

test('a deleted comment returns only if it was reworded or submitted elsewhere', () => {
  const deleted = reviewWith({ text: '', edits: ['a', 'b'] });
  assert.deepEqual(combine(deleted, reviewWith({})), deleted);
  assert.deepEqual(combine(reviewWith({}), deleted), reviewWith({}));
  const submitted = reviewWith({ state: 'submitted' });
  assert.deepEqual(combine(deleted, submitted), submitted);
  assert.equal(combine(deleted, reviewWith({ text: 'p99', edits: ['a', 'c'] })).comments[1].text, 'p99');
});

test('a damaged or newer record is not read', () => {
  for (const json of ['{', 'null', '{"schema":2}', '{"schema":1,"comments":[null]}', '{"schema":1,"decision":1}'])
    assert.equal(parse(json), null, json);
});

test('a concern counts once, however many comments match it', () => {
  const matches = ['tail', 'tail', 'sum', 'sum', 'withdrawn', ''];
  const review = reviewWith(...matches.map(concern => ({ state: 'answered', concern })));
  assert.match(resultText(review, CONCERNS, []), /so would we.*1 of 2 blockers\. Of your objections, 1 didn't/);
  assert.match(resultText(review, CONCERNS.slice(2), []), /but we would approve\. Of your/);
  assert.equal(hasSeenBlockers(review, CONCERNS), false);
  assert.equal(hasSeenBlockers({ ...review, revealed: true }, CONCERNS), true);
});

test('Markdown keeps a comment as text', () => {
  const review = reviewWith({ quote: 'We wait.', text: '# 2*3*4 <b>', blocks: true }, { text: ' ' });
  assert.equal(
    toMarkdown('Search', review, () => 'Sentence 2'),
    '# Review: Search\n\n**Changes requested.**\n\n## Sentence 2 (blocks approval)\n\n> We wait.\n\n\\# 2\\*3\\*4 \\<b\\>\n',
  );
});
