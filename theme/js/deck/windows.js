// Messages between the windows that show the slides in this browser.

/** Uses two routes, and drops the duplicates. A broadcast reaches a tab that was opened later, but a browser may
 * isolate pages that are opened from disk. A direct message always reaches an opener or the window that it opened.
 * @template Incoming, Outgoing */
export class Channel {
  sent = 0;
  /** Identifies this page load. */
  sender = Math.random();
  /** The last message received from each sender. @type {Map<number, number>} */
  received = new Map();

  /** @param {boolean} isLive A room's windows ignore the others.
   * @param {Window | null} partner Receives the direct messages. @param {(message: Incoming) => void} listener */
  constructor(isLive, partner, listener) {
    this.partner = partner;
    this.name = `${isLive ? 'room' : 'slides'}:${location.pathname}`;
    this.broadcast = new BroadcastChannel(this.name);
    const receive = (/** @type {MessageEvent} */ { data: { sender, serial, message } }) => {
      if (serial <= (this.received.get(sender) ?? 0)) return;
      this.received.set(sender, serial);
      listener(message);
    };
    this.broadcast.addEventListener('message', receive);
    addEventListener('message', event => {
      const source = /** @type {Window | null} */ (event.source);
      if (event.origin !== self.origin || event.data?.channel !== this.name || !source) return;
      if (source !== this.partner && source.opener !== window) return;
      this.partner = source;
      receive(event);
    });
  }

  /** @param {Outgoing} message */
  send(message) {
    const envelope = { channel: this.name, sender: this.sender, serial: ++this.sent, message };
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A broadcast has no target.
    this.broadcast.postMessage(envelope);
    // A page opened from disk has an opaque origin, which cannot be addressed.
    this.partner?.postMessage(envelope, location.protocol === 'file:' ? '*' : self.origin);
  }
}
