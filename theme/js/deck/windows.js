// Messages between the speaker's window and the projector window that it opened.
/** @import { LabChanges, State } from './types.js' */

/** The projector sends an action or nothing. The speaker sends the rest.
 * @typedef {{action?: string, state?: State, slide?: string | null, labChanges?: LabChanges | null}} Message */

/** A page opened from disk has an opaque origin, which cannot be addressed. @param {Window} to @param {Message} deck */
export const send = (to, deck) => to.postMessage({ deck }, location.protocol === 'file:' ? '*' : self.origin);

/** @param {(source: Window) => boolean} isPartner @param {(message: Message, source: Window) => void} listener */
export function listen(isPartner, listener) {
  addEventListener('message', event => {
    const source = /** @type {Window | null} */ (event.source);
    if (event.origin === self.origin && source && isPartner(source) && event.data?.deck)
      listener(event.data.deck, source);
  });
}
