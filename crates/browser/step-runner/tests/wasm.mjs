// Tests the exercise page's module against native verdicts. Run it with `cargo xtask ci labs/verdicts`, which passes
// the module, the `respond` example and every design's comparisons.toml as JSON. With DSR_SAMPLE=1, it skips the
// starters and solutions of most choose and operate steps.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { moduleOf } from '../../../../.ci/labs-node.mjs';

const [modulePath, nativeProgram, comparisonsPath] = process.argv.slice(2);
const comparisons = JSON.parse(readFileSync(comparisonsPath, 'utf8'));
const root = new URL('../../../../', import.meta.url);
const read = path => readFileSync(new URL(path, root), 'utf8');
// A course copy has no solutions.
const needsSolutions = { skip: !existsSync(new URL('solutions', root)) };

/** Every kind of step, with short simulations. */
const SAMPLE = ['01/calculate', '07/attack', '09/operate', '11/choose'];

/** Sends a request, and recovers from traps as the page does. */
function send(request, traps = []) {
  const instance = moduleOf(modulePath);
  try {
    return JSON.parse(instance({ ...request, traps }));
  } catch {
    const response = JSON.parse(instance({ op: 'recover' }));
    return response.trap ? send(request, [...traps, response.trap]) : response;
  }
}

// Compared, or a stale module would be tested only on the steps and tests that it already has.
const { steps } = compare({ op: 'steps' });
const kindOf = ({ step }) => step.split('_')[1];
const idOf = step => `${step.design.slice(0, 2)}/${kindOf(step)}`;
const findStep = id => steps.find(step => idOf(step) === id);
const isQuick = step => !['choose', 'operate'].includes(kindOf(step)) || SAMPLE.includes(idOf(step));
const chosenSteps = process.env.DSR_SAMPLE === '1' ? steps.filter(isQuick) : steps;
const request = ({ design, step }, source, { name }) => ({ op: 'judge', design, step, source, test: name });

/** Like `send`, but the native response must be identical. */
function compare(request) {
  const native = execFileSync(nativeProgram, { input: JSON.stringify(request), stdio: 'pipe', maxBuffer: Infinity });
  const response = send(request);
  assert.deepEqual(response, JSON.parse(native));
  return response;
}

/** Runs a hedging policy whose method has this body, which is on line 4. */
function policy(body, run = compare) {
  const step = findStep('02/operate');
  const source = `use designs::fan_out_search::{Action, Answer, Observation, Policy, ms};
    #[derive(Default)] pub struct Hedger { calls: u32, kept: Vec<Vec<u64>> }
    impl Policy for Hedger { fn decide(&mut self, seen: &Observation) -> Action {
      ${body}
    } }
    fn deeper(depth: u64) -> u64 { 1 + deeper(depth + 1) }
    pub fn answer() -> Answer { Box::new(Hedger::default()) }`;
  return run(request(step, source, step.tests[0]));
}

test('every starter file is measured, or reported as unfinished', () => {
  assert.notEqual(chosenSteps.length, 0);
  for (const step of chosenSteps) {
    const source = read(`exercises/${step.design}/.starter/src/${step.step}.rs`);
    const { verdict } = compare(request(step, source, step.tests[0]));
    assert.ok(
      source.includes('todo!') ? verdict.kind === 'todo' : verdict.measured.length > 0,
      `${step.design}/${step.step}`,
    );
  }
});

test('a panic is reported with its line and the earlier output', () => {
  const { verdict, output, fault } = policy('self.calls += 1; println!("call"); let _ = 1 - self.calls; Action::Wait');
  assert.equal(verdict.observed, 'your code panicked: attempt to subtract with overflow');
  assert.match(output, /^(call\n){2,}$/);
  assert.equal(fault.line, 4);
});

test("a panic in one of the design's functions is a verdict", () => {
  const { verdict } = policy('Action::AskAgain(ms(1) / self.calls as u64)');
  assert.equal(verdict.observed, 'your code panicked: attempt to divide by zero');
});

for (const body of [
  'loop {}',
  'Action::AskAgain(ms(deeper(0)))',
  'let mut all = Vec::new(); loop { all.push(seen.leaves); }',
  'self.kept.push(vec![0; 500_000]); Action::Wait',
]) {
  test(`a runaway answer is stopped: ${body}`, () => {
    const { verdict, fault } = policy(body);
    assert.deepEqual([verdict.kind, fault.kind], ['timeout', 'limit']);
  });
}

test('nesting of any depth is either judged or rejected', () => {
  for (let depth = 1; depth < 3000; depth = Math.ceil(depth * 1.5)) {
    for (const [open, close] of [
      ['(', ')'],
      ['{', '}'],
      ['!', ''],
      ['if true {', '} else { true }'],
    ]) {
      const { verdict, rejected } = policy(`let _ = ${open.repeat(depth)}true${close.repeat(depth)}; todo!()`, send);
      assert.ok(verdict?.kind === 'todo' || rejected.message.includes('nested'), `${depth} × ${open}`);
    }
  }
});

test('the calls in a test are also limited in total', () => {
  const { fault } = policy('let _ = vec![seen.leaves; 10_000]; Action::Wait', send);
  assert.match(fault.message, /too long in total/);
});

test('an interval that is too wide gets the native feedback', () => {
  assert.ok(compare({ op: 'interval', low: '1 ms', high: '2 s', unit: 'ms' }).problem);
});

for (const id of SAMPLE) {
  test(`a wrong answer to ${id} gets the native diagnosis, example and replay`, needsSolutions, () => {
    const step = findStep(id);
    const folder = `solutions/${step.design}/misconceptions/${step.step}`;
    const [file] = readdirSync(new URL(folder, root)).sort();
    const source = read(`${folder}/${file}`);
    const rejecting = step.tests.find(({ name }) => source.includes(name));
    const { verdict, replay } = compare({ ...request(step, source, rejecting), replay: true, example: true });
    assert.equal(`${verdict.belief}.rs`, file);
    assert.equal(Boolean(replay?.shown), kindOf(step) !== 'calculate');
  });
}

for (const step of chosenSteps) {
  const path = `solutions/${step.design}/src/${step.step}.rs`;
  test(`${path} passes with the native results`, needsSolutions, () => {
    const recorded = comparisons[step.design][kindOf(step)]?.find(({ role }) => role === 'reference');
    const run = recorded ? send : compare;
    // No answer satisfies both customers.
    const tests = step.tests.filter(({ name }) => !name.startsWith('customer_'));
    const verdicts = tests.map(each => run(request(step, read(path), each)).verdict);
    for (const verdict of verdicts) assert.ok(verdict.passed, `${verdict.test}: ${verdict.observed}`);
    if (!recorded) return;
    const scores = verdicts.flatMap(({ objectives, measurement }) => (measurement ? [] : objectives));
    assert.deepEqual(
      scores.map(score => score.value_text),
      recorded.scores.map(score => score.text),
    );
    assert.equal(verdicts.find(verdict => verdict.measurement).measurement.text, recorded.claim.text);
  });
}
