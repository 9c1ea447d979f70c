// Writes a review as Markdown for a colleague. It leaves out the key, so that it spoils nothing of ours.
import { writtenComments } from './record.js';

const DECISIONS = { approve: 'Approved', 'request-changes': 'Changes requested' };

/** Keeps text from being read as markup. @param {string} text */
const escaped = text =>
  text
    .trim()
    .replace(/[\\`*_[\]<>|~&$]/g, '\\$&')
    .replace(/^[ \t]*([#=+-])/gm, '\\$1');

/**
 * @param {string} title
 * @param {import('./record.js').Review} review
 * @param {(target: string) => string} nameOf
 */
export function toMarkdown(title, review, nameOf) {
  const comments = writtenComments(review).flatMap(({ target, quote, text, blocks, later }) => [
    `## ${nameOf(target)}${blocks ? ' (blocks approval)' : ''}${later ? ', on a second look' : ''}`,
    `> ${escaped(quote)}`,
    escaped(text),
  ]);
  const decision = review.decision ? DECISIONS[review.decision] : 'No decision yet';
  return `${[`# Review: ${title}`, `**${decision}.**`, ...comments].join('\n\n')}\n`;
}
