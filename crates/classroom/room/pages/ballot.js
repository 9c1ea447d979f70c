// A phone's ballot, for a debate or a verdict on the design.
import { ask, complain } from './api.js';
import { fill, make, one, say } from './common.js';

/** @import { View } from './types.js' */

const SIDES = { debate: ['a', 'b'], verdict: ['approve', 'change', 'reject'] };
const ROUNDS = { first: 'First vote', second: 'Second vote' };

/** Votes are sent one at a time, so that their responses arrive in order. */
let queue = Promise.resolve();
let unsent = 0;
let sequence = 0;

/** Shows a phone's buttons and votes. @param {string} key @param {View} view @param {(view?: View) => void} show */
export function showBallot(key, view, show) {
  const poll = view.verdict ?? view.debate;
  const ids = view.verdict ? SIDES.verdict : SIDES.debate;
  const sides = (!view.phone.removed && (view.verdict?.choices ?? view.design?.debate?.sides)) || [];
  const { open: round, own = {} } = poll ?? {};
  /** @param {string} side */
  const vote = side => {
    // The clock orders votes across reloads and tabs, and the room's number covers a move to another device.
    sequence = Math.max(Date.now(), sequence + 1, (poll?.sequence ?? 0) + 1);
    const request = { design: view.design?.folder, round, side, sequence };
    unsent += 1;
    say('#alert', '');
    show();
    queue = queue.then(async () => {
      const next = await ask('vote', key, request).catch(complain);
      unsent -= 1;
      show(next);
    });
  };
  fill(one('#ballot'), [view.design, poll, sides], () =>
    round
      ? sides.map((name, index) => {
          const side = ids[index];
          return make(
            'button',
            { id: `side-${side}`, ariaPressed: String(own[round] === side), onclick: () => vote(side) },
            name,
          );
        })
      : [],
  );
  const recorded = Object.entries(ROUNDS).flatMap(([name, label]) => {
    const side = sides[ids.indexOf(own[name] ?? '')];
    return side ? `${label}: ${side}.` : [];
  });
  say('#voted', unsent ? 'Sending your vote…' : recorded.join(' '));
}
