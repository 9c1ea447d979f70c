// @ts-check
// Answers that panic or exhaust a limit. Browsers give their workers stacks of different sizes, so each gets these.
import { expect } from '@playwright/test';
import { withModules } from './modules/index.mjs';

/** @typedef {Parameters<typeof withModules>[0]} Page */

const DESIGN = '11-sharded-check-ins';
export const EXERCISE = `designs/${DESIGN}/exercise.html`;

/** An answer whose first formula has this body, on line 3. @param {string} body */
export const formula = body => ({
  design: DESIGN,
  step: 'step2_calculate',
  source: `use designs::sharded_check_ins::Percent;
    pub fn days_left(used: f64, growth: f64, memory: f64, move_days: f64) -> f64 {
      ${body}
    }
    pub fn moved_by_modulo(shards: u32) -> Percent { todo!() }
    pub fn pages_freed(moved: Percent, records_on_a_page: u32) -> Percent { todo!() }`,
});

/** Firefox's protocol would drop an object that appears twice in the result. @param {Page} page @param {Submission} answer */
const firstFailure = async (page, answer) =>
  JSON.parse(
    await withModules(page, async ({ Runner }, each) => JSON.stringify((await Runner.judge(each)).failure), answer),
  );

/** @param {Page} page */
export async function expectPanicIsAVerdict(page) {
  const failure = await firstFailure(page, formula('println!("before"); panic!("no")'));
  expect(failure).toMatchObject({ fault: { line: 3 }, output: 'before\n' });
  expect(failure.verdict.failed_part).toBeTruthy();
}

/** @param {Page} page */
export async function expectLimitsHold(page) {
  for (const body of [
    'loop {}',
    '1.0 + days_left(used, growth, memory, move_days)',
    '[used].iter().map(|x| days_left(*x, growth, memory, move_days)).sum()',
    'let mut all = Vec::new(); loop { all.push(vec![used; 1000]); }',
  ]) {
    expect(await firstFailure(page, formula(body)), body).toMatchObject({ fault: { kind: 'limit' } });
  }
  for (const depth of [25, 60, 150, 3000]) {
    for (const [before, after] of [
      ['(', ')'],
      ['{', '}'],
      ['- ', ''],
      ['used + ', ''],
    ]) {
      const { rejected } = await withModules(
        page,
        ({ Simulator }, answer) => Simulator.send('compile', answer),
        formula(`${before.repeat(depth)}used${after.repeat(depth)}`),
      );
      // Accepting the answer is fine too. Overflowing the stack is not.
      if (rejected) expect(rejected.message, `${depth} × ${before}`).toContain('nested');
    }
  }
}
