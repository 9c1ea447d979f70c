//! Step 3 · operate: let good changes through, and stop bad ones early.
//!
//! A change goes to 1%, 10% and 50% of 2,000 machines, then to all of them. The starter bakes each
//! stage for ten minutes. Run it to see what goes wrong, then fix it.
//!
//! A good change whose rows are in use must finish within 24 h, even on a noisy day with unrelated
//! error spikes and scattered restarts. Normally 0.5% of requests fail, and each updated machine
//! reads the changed rows about every two hours.
//!
//! Bad changes must cause few failed requests, few manual repairs and no needless data freeze. They
//! can show in any stage, and may:
//!
//! - crash 40% or more of the updated machines;
//! - cause a leak from the first stage on, which fails requests after 3 h;
//! - lie dormant for up to 90 days, then crash machines;
//! - fail 5% or more of requests, in any one region or in all.

use designs::data_rollout::{Answer, Group, Next, Observation, Policy, Time, hours, minutes, percent};

/// State kept between calls, if you need any. For one value per region, add `counts: Vec<u32>`
/// here, and `counts: vec![0; 5]` in `answer`.
pub struct Rollout {}

impl Policy for Rollout {
    /// Called every 5 minutes until the rollout completes or stops. Returns `Advance`, `Hold`, or:
    ///
    /// - `Rollback`: reverts running machines in 30 minutes. Crashed ones need manual repair.
    /// - `UseLastGood`: the kill switch. It reverts running machines immediately and crashed ones
    ///   on restart, but freezes all data for 8 h.
    ///
    /// `seen` has `stage` (1 to 3), `share`, the times `in_stage` and `since_start`, `reads` (total
    /// reads of the changed rows), and these groups: `changed`, `unchanged` and `regions` (the
    /// updated machines in each of five regions).
    ///
    /// Each group has the counts `machines` and `down`, and the rate `errors`, sampled from 600
    /// requests per running machine.
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.changed.errors > percent(5) {
            Next::Rollback
        } else if seen.in_stage >= minutes(10) {
            Next::Advance
        } else {
            Next::Hold
        }
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Rollout {})
}
