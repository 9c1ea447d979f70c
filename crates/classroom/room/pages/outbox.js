// Keeps committed answers on the phone until the room acknowledges them, even across a reload.
import { ask, complain } from './api.js';
import { kept } from './common.js';

/** @import { Round, Submission, View } from './types.js' */

/** @param {string} key @returns {Submission[]} */
const unsent = key => kept.get(`${key}.unsent`) ?? [];

/** @param {string} key @param {Round} round @param {string} question */
export const isSending = (key, { design, groups }, question) =>
  unsent(key).some(each => each.design === design && each.groups === groups && question in each.answers);

/** Retries until the room accepts or rejects the answer. @param {string} key @param {Submission} submission @returns {Promise<View>} */
async function deliver(key, submission) {
  try {
    return await ask('commit', key, submission);
  } finally {
    const sent = JSON.stringify(submission);
    kept.set(
      `${key}.unsent`,
      unsent(key).filter(other => JSON.stringify(other) !== sent),
    );
  }
}

/** @param {string} key @param {Submission} submission */
export function send(key, submission) {
  kept.set(`${key}.unsent`, [...unsent(key), submission]);
  return deliver(key, submission);
}

/** Sends the answers that were waiting when the page last closed. @param {string} key @param {(view?: View) => void} show */
export async function resend(key, show) {
  for (const submission of unsent(key)) show(await deliver(key, submission).catch(complain));
}
