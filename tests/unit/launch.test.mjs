import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import puppeteer from 'puppeteer-core';
import { withLaunched } from '../../crates/site/book/export/launch.mjs';

test('a browser that never closes is killed and its pipes are released, whether or not the work succeeds', async t => {
  const pipe = new PassThrough();
  const browser = { close: () => new Promise(() => {}), process: () => ({ stdio: [pipe] }) };
  const launch = t.mock.method(puppeteer, 'launch', async () => browser);
  const warn = t.mock.method(console, 'warn', () => {});
  // Stands in for the browser's process, which keeps the event loop alive.
  const running = setTimeout(() => {}, 60_000);
  t.after(() => clearTimeout(running));

  assert.equal(await withLaunched({}, async () => 'result', 0), 'result');
  await assert.rejects(
    withLaunched({}, () => Promise.reject(new Error('broken page')), 0),
    /broken page/,
  );
  assert.deepEqual(
    launch.mock.calls.map(call => call.arguments[0].signal.aborted),
    [true, true],
  );
  assert.equal(warn.mock.callCount(), 2);
  assert.ok(pipe.destroyed);
});
