// Timers, and how far a show is from its schedule.
/** @import { Clock, Position, Show, Slide } from './types.js' */

export const MINUTE = 60_000;

/** An agenda that starts within this long of its planned time follows the wall clock. */
const ON_SCHEDULE = 25 * MINUTE;

/** Nobody teaches this many minutes behind, so the timers must be from a rehearsal or an earlier class. */
const STALE_MINUTES = 120;

const twoDigits = (/** @type {number} */ n) => String(n).padStart(2, '0');

/** @param {Clock} clock @param {number} elapsed @returns {Clock} */
export const advance = ({ left, running }, elapsed) => ({ left: running ? left - elapsed : left, running });

/** Minutes and seconds, without a sign. @param {number} ms */
export function formatTimer(ms) {
  const seconds = Math.abs(Math.ceil(ms / 1000));
  return `${Math.floor(seconds / 60)}:${twoDigits(seconds % 60)}`;
}

/** The words after the speaker's timer. The planned length is left out where the timer may exceed it.
 * @param {number} left @param {Pick<Slide, 'kind' | 'minutes'>} slide */
export function timerCaption(left, { kind, minutes }) {
  if (left < 0) return 'over';
  return kind === 'break' || left > minutes * MINUTE ? 'left' : `left of ${minutes}:00`;
}

/** @param {number} epochMs */
export const timeOfDay = epochMs => new Date(epochMs).toTimeString().slice(0, 5);

/** When a slide is due: a time of day, or minutes into a single session. @param {Show} show @param {number} index */
export function dueAt({ begins, starts }, index) {
  if (begins === null) return `Minute ${starts[index]}`;
  const minutes = begins + starts[index];
  return `${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`;
}

/** When the show's first slide was due, and whether that is the time in the printed timetable.
 * @param {Show} show @param {number} began */
function startOf({ begins, starts }, began) {
  const actual = began - (starts[1] ?? 0) * MINUTE;
  const planned = new Date(actual).setHours(0, begins ?? 0, 0, 0);
  const isPrinted = begins !== null && Math.abs(actual - planned) <= ON_SCHEDULE;
  return { start: isPrinted ? planned : actual, isPrinted };
}

/** When the printed timetable ends this slide, or null if the show isn't following the timetable.
 * @param {Position} position @param {number} began */
export function printedEnd({ show, index, slide }, began) {
  const { start, isPrinted } = startOf(show, began);
  return isPrinted ? start + (show.starts[index] + slide.minutes) * MINUTE : null;
}

/** How late this slide will end if its timer runs out, in minutes. Negative means early.
 * @param {Position} position @param {{began: number, left: number, now: number}} times */
export function minutesBehind({ show, index, slide }, { began, left, now }) {
  const { start } = startOf(show, began);
  const plannedEnd = show.starts[index] + (slide.optional ? 0 : slide.minutes);
  return Math.round((now + Math.max(0, left) - start) / MINUTE) - plannedEnd;
}

/** @param {Position} position @param {number} began @param {number} now */
export const isStale = (position, began, now) => minutesBehind(position, { began, left: 0, now }) >= STALE_MINUTES;

/** @param {number} behind @param {number} spare The section's planned spare minutes. */
export function describePace(behind, spare) {
  const pace = behind ? `${Math.abs(behind)} min ${behind > 0 ? 'behind' : 'ahead'}` : 'on time';
  return spare && spare > behind ? `${pace} · ${spare - behind} min spare` : pace;
}
