// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { runInOrder } from '../../theme/js/workspace/test-order.js';

const TESTS = ['a', 'b', 'c', 'd'];

/** Runs tests that finish only when they are told to. */
function start(concurrency = 2) {
  /** @type {Map<string, PromiseWithResolvers<TestOutcome>>} */
  const running = new Map();
  /** @type {StepResult[]} */
  const shown = [];
  /** @type {string[]} */
  const progress = [];
  /** @param {string} name */
  function run(name) {
    const resolvers = /** @type {PromiseWithResolvers<TestOutcome>} */ (Promise.withResolvers());
    running.set(name, resolvers);
    return resolvers.promise;
  }
  const result = runInOrder(TESTS, run, {
    concurrency,
    onProgress: outcomes => progress.push(namesOf(outcomes)),
    onFailure: async partial => void shown.push(partial),
  });
  return {
    result,
    shown,
    progress,
    started: () => [...running.keys()].join(''),
    /** @param {string} name @param {string} kind */
    finish(name, kind) {
      const verdict = { test: name, kind, passed: kind === 'pass' };
      running.get(name)?.resolve(/** @type {TestOutcome} */ ({ verdict }));
      return setImmediate();
    },
    /** @param {string} name */
    crash(name) {
      running.get(name)?.reject(new Error(`${name} crashed`));
      return setImmediate();
    },
  };
}

/** @param {TestOutcome[]} outcomes */
const namesOf = outcomes => outcomes.map(({ verdict }) => verdict.test).join('');

/** @param {StepResult} result */
const brief = ({ state, failure, outcomes, pending }) =>
  [state, failure?.verdict.test, `in ${namesOf(outcomes)}`, pending && 'so far'].filter(Boolean).join(' ');

test('tests start in source order as workers become free, and a pass waits for them all', async () => {
  const { result, shown, progress, started, finish } = start();
  assert.equal(started(), 'ab');
  await finish('b', 'pass');
  assert.equal(started(), 'abc');
  for (const name of 'acd') await finish(name, 'pass');
  assert.equal(brief(await result), 'passes in abcd');
  assert.deepEqual(progress, ['', 'b', 'ab', 'abc', 'abcd']);
  assert.deepEqual(shown, []);
});

test('a failure is shown once the tests before it have finished, and the others follow', async () => {
  const { result, shown, finish } = start();
  await finish('b', 'objective');
  assert.equal(shown.length, 0);
  await finish('a', 'pass');
  assert.deepEqual(shown.map(brief), ['fails b in ab so far']);
  await finish('d', 'objective');
  await finish('c', 'pass');
  assert.deepEqual(shown.map(brief), ['fails b in ab so far', 'fails b in abc so far']);
  assert.equal(brief(await result), 'fails b in abcd');
});

test('a `todo` waits for the other tests, and a later failure replaces it', async () => {
  const { result, shown, finish } = start();
  await finish('a', 'todo');
  await finish('b', 'pass');
  assert.equal(shown.length, 0);
  await finish('c', 'crash');
  assert.deepEqual(shown.map(brief), ['fails c in abc so far']);
  await finish('d', 'todo');
  assert.equal(brief(await result), 'fails c in abcd');
});

test('the failure is the same whichever test finishes first', async () => {
  for (const [kinds, expected] of Object.entries({
    'pass objective objective pass': 'fails b',
    'todo pass todo objective': 'fails d',
    'pass todo pass todo': 'not-written b',
  })) {
    for (const order of ['abcd', 'dcba', 'cadb', 'bdac']) {
      const { result, shown, finish } = start(TESTS.length);
      for (const name of order) await finish(name, kinds.split(' ')[TESTS.indexOf(name)]);
      for (const each of [...shown, await result]) assert.ok(brief(each).startsWith(expected), `${kinds}: ${order}`);
    }
  }
});

test('no test starts after one has reached the interpreter’s limit', async () => {
  const { result, started, finish } = start();
  await finish('b', 'timeout');
  await finish('a', 'pass');
  assert.equal(started(), 'ab');
  assert.equal(brief(await result), 'fails b in ab');
  assert.equal((await result).tests, TESTS.length);
});

test('an error in a later test doesn’t hide a failure, but one in an earlier test does', async () => {
  for (const [failing, crashing, expected] of /** @type {const} */ ([
    ['a', 'b', ['fails a in a so far']],
    ['b', 'a', []],
  ])) {
    const { result, shown, started, finish, crash } = start();
    const rejection = assert.rejects(result, { message: `${crashing} crashed` });
    await crash(crashing);
    await finish(failing, 'objective');
    await rejection;
    assert.deepEqual(shown.map(brief), expected);
    assert.equal(started(), 'ab');
  }
});
