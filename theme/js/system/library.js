// The descriptions that the reader can open. Saved ones go by their storage key (see docs/stored-formats.md), and
// examples by their name.
import { lossWarning } from '../common/loss-warning.js';
import { store } from '../common/store.js';
import * as SystemAnalyser from './analyser.js';
import * as SystemDescription from './description.js';
/** @import { SystemStatusLine } from './status.js' */

export class SystemLibrary {
  static #PREFIX = 'dsr.system.';
  static #LAST_OPENED = 'dsr.last-system';

  /** @type {Map<string, string>} */
  examples = new Map();
  /** These can be restored until the reader leaves the page. @type {Map<string, string>} */
  deleted = new Map();
  #status;

  /** @param {SystemStatusLine} status Shows storage warnings. */
  constructor(status) {
    this.#status = status;
  }

  /** @param {string} key */
  static isStorageKey(key) {
    return key.startsWith(SystemLibrary.#PREFIX);
  }

  static #unusedKey() {
    for (let id = Date.now(); ; id += 1) {
      const key = SystemLibrary.#PREFIX + id.toString(36);
      if (store.get(key) === null) return key;
    }
  }

  async loadExamples() {
    const { examples } = await SystemAnalyser.call('examples');
    this.examples = new Map([...examples, ['empty', 'name = "My system"\n']]);
  }

  savedKeys() {
    return store.keys().filter(SystemLibrary.isStorageKey);
  }

  defaultKey() {
    return this.savedKeys().at(-1) ?? 'checkout';
  }

  lastOpenedKey() {
    const last = store.get(SystemLibrary.#LAST_OPENED);
    return this.savedKeys().find(key => key === last);
  }

  /** @param {string} text */
  keyOf(text) {
    return this.savedKeys().find(key => store.get(key) === text);
  }

  /** @param {string} key */
  textOf(key) {
    return this.examples.get(key) ?? store.get(key) ?? this.deleted.get(key) ?? '';
  }

  /** @param {string} key */
  nameOf(key) {
    return SystemDescription.nameOf(this.textOf(key));
  }

  /** An unused name for a copy of a description. @param {string} text */
  nameForCopy(text) {
    const taken = this.savedKeys().map(key => this.nameOf(key));
    for (let n = 1; ; n += 1) {
      const name = `Proposal ${n}: ${SystemDescription.nameOf(text)}`;
      if (!taken.includes(name.slice(0, SystemDescription.MAX_NAME_LENGTH))) return name;
    }
  }

  /** Returns a description's text, restoring it if it was deleted. @param {string} key */
  open(key) {
    const text = this.textOf(key);
    if (!SystemLibrary.isStorageKey(key)) return text;
    // Retrying a failed save also brings back its warning.
    if (this.deleted.delete(key) || store.saveError()) this.save(text, key);
    store.set(SystemLibrary.#LAST_OPENED, key);
    return text;
  }

  /** Saves a description, by default as a new one, and returns its key. @param {string} text */
  save(text, key = SystemLibrary.#unusedKey()) {
    const failure = store.set(key, text);
    store.set(SystemLibrary.#LAST_OPENED, key);
    if (failure) {
      this.#status.show(`${failure}. This description will be lost when you leave the page, so save it as a file.`);
    } else if (store.expires) {
      this.#status.show(lossWarning('also save this description as a file'));
    } else {
      this.#status.clear();
    }
    return key;
  }

  /**
   * @param {string} key
   * @param {string} text The version to restore.
   */
  delete(key, text) {
    this.deleted.set(key, text);
    store.remove(key);
  }
}
