//! Step 3 · operate: write the rollout policy.
//!
//! # Your task
//!
//! A data change goes to 1%, 10% and 50% of 2,000 machines, and then to all of them. `next` is
//! called every 5 minutes. Return one of:
//!
//! - `Next::Advance`: start the next stage. After the third stage, the change goes to every machine
//!   and your policy is not called again.
//! - `Next::Hold`: stay in the current stage.
//! - `Next::Rollback`: republish the old rows. Every running machine has them 30 minutes later.
//!   Crashed machines need manual repair, at 12 machines an hour.
//! - `Next::UseLastGood`: activate the kill switch. Running machines revert to their last known
//!   good data immediately, and crashed machines do so on their next restart. This also causes a
//!   data freeze: no machine accepts new data of any kind for 8 hours.
//!
//! # What your policy can see
//!
//! - `seen.stage` (`u32`, a whole number): the current stage, 1, 2 or 3.
//! - `seen.share` (`Percent`): the share of the fleet that has the change.
//! - `seen.in_stage` (`Time`): the time since this stage began.
//! - `seen.since_start` (`Time`): the time since the first stage began.
//! - `seen.changed` (`Group`): the updated machines, which have the change.
//! - `seen.unchanged` (`Group`): the control group, which does not.
//! - `seen.regions` (`[Group; 5]`): the updated machines in each region, largest region first.
//! - `seen.reads` (`u32`): the total number of reads of the changed rows, on all machines, since
//!   the first stage began.
//!
//! A `Group` has three fields:
//!
//! - `machines` (`u32`): the number of machines in the group.
//! - `down` (`u32`): how many of them are down.
//! - `errors` (`Percent`): the current error rate, from a sample of 600 requests per running
//!   machine. It is 0% if no machine is running.
//!
//! Write a `Percent` as `percent(7)`, and a `Time` as `minutes(10)` or `hours(2)`. You can compare
//! and add both types: `seen.changed.errors > percent(7) + percent(0.5)`.
//!
//! In steady state the error rate is 0.5%, and each machine goes down for ten minutes about once
//! every 30 days. Each updated machine reads a good change's rows about once every two hours.
//!
//! # Scenarios to pass
//!
//! Harm is measured in fleet-minutes: one fleet-minute is the whole fleet failing for one minute.
//!
//! 1. A good change:
//!    - the rollout is complete within 24 h on average
//!    - at most 10% of changes are stopped
//! 2. A good change on a noisy day. Once every 3 hours on average, the error rate on all machines
//!    rises by 2 percentage points for ten minutes. Each machine, updated or not, also goes down
//!    for ten minutes once every 2 hours on average:
//!    - the rollout is complete within 24 h on average
//!    - at most 10% of changes are stopped
//! 3. The rows crash a machine as soon as it gets them, and again on every restart:
//!    - at most 0.25 fleet-minutes of harm
//!    - at most 4 manual repairs
//! 4. The rows cause a slow leak. A machine starts to fail requests after 3 hours, and its error
//!    rate rises linearly to 100% over the next 30 minutes:
//!    - at most 0.5 fleet-minutes of harm
//!    - at most 1 h of data freeze
//! 5. The rows crash a machine when it reads them, but no machine reads them before hour 72:
//!    - at most 0.5 fleet-minutes of harm
//!    - at most 4 manual repairs
//! 6. The rows make 5% of requests fail in the smallest region:
//!    - at most 0.5 fleet-minutes of harm
//!    - at most 1 h of data freeze
//!
//! Each scenario is run many times, and a rollout that never completes counts as 48 h. You choose
//! how long each stage lasts, and the stages need not be equal.
//!
//! If the change makes 2% of all requests fail, the on-call engineer is paged. The engineer
//! activates the kill switch 20 minutes later, unless the change is gone from every machine.
//!
//! When your policy passes all six scenarios, fill in `claim` below.

use designs::data_rollout::{
    Answer, Claim, Expect, Group, Limit, Next, Observation, Policy, Quantity, Time, hours, minutes, percent,
};

/// Your policy's state, kept between calls. You can add fields (numbers start at 0), but many
/// policies need none.
#[derive(Default)]
pub struct Rollout {}

impl Policy for Rollout {
    fn next(&mut self, seen: &Observation) -> Next {
        todo!("step 3: advance, hold or stop")
    }
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Rollout::default())
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if improved by 10%, would most reduce the harm
/// from the slow leak?
///
/// - `Limit::CheckInterval`: the time between calls to your policy (5 minutes).
/// - `Limit::Rollback`: how long a rollback takes (30 minutes).
/// - `Limit::Restart`: the restart interval (4 minutes).
/// - `Limit::Store`: the store's concurrency (40 loads).
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`.
///
/// - `Expect::CrashHarm`: the harm in scenario 3, in fleet-minutes (an `f64`).
/// - `Expect::LeakHarm`: the harm in scenario 4, in fleet-minutes (an `f64`).
/// - `Expect::RolloutTime`: the time until a good change has reached every machine (a `Time`).
///
/// `reverses_when` gives the crossover point: a quantity, and the value in hours (an `f64`) at
/// which your policy starts or stops beating a policy that advances at every check. The checker
/// compares the two at 0.8× and 1.25× your value, and the winner must be different at those two
/// points.
///
/// - `Quantity::DeadlineHours`: the rollout deadline. Your policy wins if it completes the rollout
///   of a good change by then.
/// - `Quantity::LeakHours`: how long a machine runs before the leak starts to cause errors. Your
///   policy wins if it causes at most 20% as much harm.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::Store,
///     expects: [Expect::CrashHarm(3.0, 5.0), Expect::RolloutTime(hours(50), hours(90))],
///     reverses_when: (Quantity::LeakHours, 100.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 3: the claim for your policy")
}
