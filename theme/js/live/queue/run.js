// Unpacks a queue's recording, and counts what happened in it.

/**
 * Times are in seconds, and are Infinity for something that never happens in the recording.
 * @typedef {object} Attempt
 * @property {number} place How many attempts the queue accepted before it.
 * @property {boolean} isRetry
 * @property {boolean} isRejected
 * @property {number} decided When its backoff began. Without one, this is `sent`.
 * @property {number} sent
 * @property {number} started
 * @property {number} finished
 * @property {number} timedOut
 */

/** @typedef {Omit<QueueRecording, 'attempts'> & {attempts: Attempt[], longest: number}} QueueRun */

/** The period over which the load is averaged, in seconds. Over a shorter one, it is mostly noise. */
const LOAD_WINDOW = 10;

/** @param {QueueRecording} recording @returns {QueueRun} */
export function unpack(recording) {
  let accepted = 0;
  const attempts = recording.attempts.map(([sent, backoff, started, work, timedOut, isRejected]) => {
    const after = (/** @type {number | null} */ delay) => (delay === null ? Infinity : (sent + delay) / 100);
    return {
      place: isRejected ? accepted : accepted++,
      isRetry: backoff !== null,
      isRejected,
      decided: after(-(backoff ?? 0)),
      sent: after(0),
      started: after(started),
      finished: after(work === null ? null : Number(started) + work),
      timedOut: after(timedOut),
    };
  });
  return { ...recording, attempts, longest: longestQueue(attempts) };
}

/** @param {Attempt[]} attempts */
function longestQueue(attempts) {
  const accepted = attempts.filter(attempt => !attempt.isRejected);
  let [front, longest] = [0, 0];
  for (const { place, sent } of accepted) {
    while (front <= place && accepted[front].started <= sent) front++;
    longest = Math.max(longest, place + 1 - front);
  }
  return longest;
}

/** When its caller learns that it has failed. @param {Attempt} attempt */
export const failedAt = attempt => (attempt.isRejected ? attempt.sent : attempt.timedOut);

/** When its caller gets a response in time. @param {Attempt} attempt */
export const succeededAt = attempt => (attempt.timedOut === Infinity ? attempt.finished : Infinity);

/**
 * How often something happens to the attempts in a period, per second.
 * @param {QueueRun} run @param {(attempt: Attempt) => number} timeOf @param {number} from @param {number} until
 */
export function rateOf(run, timeOf, from, until) {
  let count = 0;
  for (const attempt of run.attempts) {
    const time = timeOf(attempt);
    if (from < time && time <= until) count++;
  }
  return until > from ? count / (until - from) : 0;
}

/** The recent rate of attempts, per second. @param {QueueRun} run @param {number} time */
export const loadAt = (run, time) => rateOf(run, attempt => attempt.sent, Math.max(0, time - LOAD_WINDOW), time);
