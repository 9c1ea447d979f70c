// Connects the book's slides to the room. The server holds the position and the timers, and every window follows it.
import { ask, complain, follow, isStale, onProblem, timeLeft } from './api.js';
import { ACCESS_KEY_NAMES, fromAddress, kept } from './common.js';
import { roomControls } from './controls.js';

/** @import { View } from './types.js' */

const SLOW_MS = 2000;
const SLOW =
  'Still waiting for the room, so there is no need to press again. Close any other windows that show this room, because they share a few connections.';

const role = new URLSearchParams(location.search).get('view') === 'projector' ? 'projector' : 'instructor';
const key = fromAddress() || kept.get(ACCESS_KEY_NAMES[role]) || '';
kept.set(ACCESS_KEY_NAMES[role], key);

/** @type {((state: object) => void)[]} */
const listeners = [];
/** @type {View | undefined} */
let latest;
let receivedAt = 0;
let problem = '';
/** The timers of the commands that are overdue. */
const slowCommands = new Set();
/** @type {((view: View) => void) | undefined} */
let updateControls;

/** @param {View['projector']} projector */
function invitation({ address, code, scan }) {
  const help = code ? 'Not loading? Turn off mobile data.' : 'Enter the code on your seat’s slip.';
  return {
    url: address + (code ?? ''),
    qr: scan ? `data:image/svg+xml,${encodeURIComponent(scan)}` : '',
    hint: address.includes('//127.0.0.1') ? 'For phones, restart with --listen.' : help,
    book: `${address}book`,
  };
}

/** @param {View} view */
function roomState({ projector, instructor, debate, verdict, slide }) {
  const { count } = projector;
  const poll = verdict ?? debate;
  return {
    join: invitation(projector),
    inviting: projector.inviting,
    people: count.joined,
    ...(slide.question && { answered: count.answered, expected: count.of, closed: projector.closed }),
    ...(instructor && {
      late: instructor.late.counted ? 0 : instructor.late.answers,
      revealed: instructor.revealed,
      reopenable: instructor.reopenable,
    }),
    ...(poll?.open && { answered: poll.voted, expected: count.joined }),
    intervals: projector.intervals ?? undefined,
    totals: poll?.totals,
    gained: poll?.gained,
    score: projector.score ?? undefined,
  };
}

function publish() {
  if (!latest && !problem) return;
  const state = {
    show: latest?.position.show ?? null,
    slide: latest?.position.slide ?? null,
    clock: latest?.clock ? { left: timeLeft(latest.clock, receivedAt), running: latest.clock.runs } : null,
    began: latest?.began ?? null,
    problem: problem || (slowCommands.size ? SLOW : ''),
    room: latest && roomState(latest),
  };
  for (const listener of listeners) listener(state);
  if (latest) updateControls?.(latest);
}

/** @param {View} view */
function receive(view) {
  if (!view[role]) problem = 'This link has the wrong key. Open the link that the room printed in its terminal.';
  else if (!isStale(view, latest)) [latest, receivedAt] = [view, Date.now()];
  publish();
}

/** A command is never retried, because one that took effect much later would be a surprise. @param {unknown} command */
async function send(command) {
  const timer = setTimeout(() => {
    slowCommands.add(timer);
    publish();
  }, SLOW_MS);
  try {
    receive(await ask('command', key, command, true));
  } finally {
    clearTimeout(timer);
    if (slowCommands.delete(timer)) publish();
  }
}

const driver = {
  /** @param {(state: object) => void} listener */
  subscribe(listener) {
    listeners.push(listener);
    publish();
  },
  /** @param {string} show @param {string} slide */
  go: (show, slide) => send({ slide: { show, slide } }),
  /** @param {boolean} runs */
  setRunning: runs => send({ runs }),
  addMinute: () => send('more'),
  /** @param {number} left */
  setLeft: left => send({ left }),
  closeInvitation: () => send({ invite: false }),
  reset: () => send('reset'),
  /** @param {string} question */
  reopen: question => send({ hide: question }),
  reopenAll: () => send('reopen'),
  get projectorUrl() {
    return latest?.instructor?.projector_url ?? '/wall';
  },
  /** @param {HTMLElement} element */
  mountControls(element) {
    updateControls = roomControls(element, key, send);
    if (latest) updateControls(latest);
  },
};
Object.assign(window, { deckDriver: driver });

onProblem(message => {
  problem = message;
  publish();
});
follow(key, receive).catch(complain);
