// @ts-check
// Collects a test's uncaught errors, console errors and warnings, HTTP errors, and requests to other machines.
import { INSECURE_HOST } from './browsers.mjs';

/** `file:`, `data:` and `blob:` addresses have an empty host. */
const LOCAL_HOSTS = ['', '127.0.0.1', 'localhost', INSECURE_HOST];

export class Problems {
  /** @type {string[]} */
  #seen = [];
  /** @type {RegExp[]} */
  #allowed = [];

  /** @param {import('@playwright/test').BrowserContext} context */
  watch(context) {
    context.on('weberror', error => this.add(`uncaught: ${error.error().stack || error.error()}`));
    context.on('console', message => {
      if (['error', 'warning'].includes(message.type()))
        this.add(`console: ${message.text()} ${message.location().url}`);
    });
    // Routing the requests instead would double a page's loading time, and turn off the browser's cache.
    context.on('request', request => this.checkRequest(request.url()));
    context.on('response', response => this.checkResponse(response));
  }

  /** @param {string} problem */
  add(problem) {
    this.#seen.push(problem);
  }

  /** @param {string} url */
  checkRequest(url) {
    if (!LOCAL_HOSTS.includes(new URL(url).hostname)) this.add(`external: ${url}`);
  }

  /** @param {{status(): number, url(): string}} response */
  checkResponse(response) {
    if (response.status() >= 400) this.add(`status ${response.status()}: ${response.url()}`);
  }

  /** Excuses a problem that the test causes on purpose. @param {RegExp} pattern */
  allow(pattern) {
    this.#allowed.push(pattern);
  }

  unexpected() {
    return this.#seen.filter(problem => !this.#allowed.some(pattern => pattern.test(problem)));
  }
}
