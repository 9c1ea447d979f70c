//! Searches generated faults for one that a policy mishandles, and shrinks it to a simple case.
//!
//! A hand-picked case has one shape, so a policy with an ordinary bug can pass it. Here a design instead gives the
//! ranges of each [`Fault`], and a function that runs one case against its task's rules. The search tries both ends of
//! the ranges, then random cases, and stops at the first failure. It then bisects each choice in turn over the round
//! values in its range. This is a single pass, so the result is simple but not always the simplest.
//!
//! Invariants:
//!
//! - A case is a function of its list of choices and a seed that shrinking keeps, so shrinking edits that list and
//!   needs no code from the design.
//! - Every case that is run, shrunk or not, is within the ranges, and the one that is reported did fail.
//! - For a given list of faults, the cases before the first failure depend only on the pool of seeds.
//!
//! For example, an outage may follow an earlier one, fails 15% to 100% of requests, and lasts from 7 s to 25 h. A
//! policy mishandles any outage longer than 3 h:
//!
//! ```text
//!                       earlier   size   duration
//! case 1                no        100%   7 s           passes
//! case 2                yes       15%    25 h          fails, so shrinking starts
//! shrink "earlier"      no        15%    25 h          fails
//! shrink the size       no        100%   25 h          fails (the largest fault is the simplest)
//! shrink the duration   no        100%   7 s, 20 min   both pass
//!                       no        100%   4 h           fails
//!                       no        100%   1 h, 2 h      both pass
//! ```
//!
//! The learner is told about the last case that failed: a single, total outage of 4 h.

use super::Draw;
use judge::pool;
use sim::Stream;

/// A kind of fault, whose cases are `C`s.
pub struct Fault<C> {
    /// How many cases to try. The first takes the simplest end of every range, and the second the other end.
    pub cases: u64,
    /// Draws one case: what happened before the fault, and its size, onset and duration. Choices are shrunk in the order
    /// that they are drawn. Use no other source of randomness.
    pub draw: fn(&mut Draw) -> C,
}

/// Runs the cases of each fault in turn. If `run` finds something in one, returns what it finds in the shrunk case.
pub fn search<C, Found>(faults: &[Fault<C>], run: impl Fn(C) -> Option<Found>) -> Option<Found> {
    let pool_seed = pool::seeds(1).next().expect("a pool has seeds");
    let mut latest = None;
    for (kind, fault) in (0..).zip(faults) {
        let seed = Stream::new(pool_seed, kind).below(0, u64::MAX);
        let mut fails = |draw: &mut Draw| {
            let Some(found) = run((fault.draw)(draw)) else {
                return false;
            };
            latest = Some(found);
            true
        };
        if find_and_shrink(seed, fault.cases, &mut fails) {
            break;
        }
    }
    latest
}

/// Returns whether a case failed. If so, the last call of `fails` that returned true had the shrunk case.
fn find_and_shrink(seed: u64, cases: u64, fails: &mut dyn FnMut(&mut Draw) -> bool) -> bool {
    for index in 0..cases {
        let mut case = Draw::new(seed, index, cases);
        if fails(&mut case) {
            let mut position = 0;
            while position < case.choices.len() {
                shrink_choice(&mut case, position, fails);
                position += 1;
            }
            return true;
        }
    }
    false
}

/// Moves one choice to the simplest round value at which the case still fails. A run can be slow, so this bisects.
fn shrink_choice(case: &mut Draw, position: usize, fails: &mut dyn FnMut(&mut Draw) -> bool) {
    let choice = case.choices[position].clone();
    let Some(&simplest) = choice.round.first() else {
        return;
    };
    // A value that isn't round may also move to the next one that is, although that is further from the simplest.
    let distance = choice.value.abs_diff(simplest);
    let simpler = choice
        .round
        .partition_point(|value| value.abs_diff(simplest) < distance);
    let is_round = choice.round[simpler] == choice.value;
    let (mut low, mut high) = (0, if is_round { simpler } else { simpler + 1 });
    // Most choices don't matter, so the simplest value is tried first.
    let mut next = 0;
    while low < high {
        let mut candidate = case.with(position, choice.round[next]);
        if fails(&mut candidate) {
            *case = candidate;
            high = next;
        } else {
            low = next + 1;
        }
        next = low.midpoint(high);
    }
}

#[cfg(test)]
mod tests;
