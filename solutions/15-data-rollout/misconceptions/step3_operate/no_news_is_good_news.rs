//! Believes: a machine that reports no errors is healthy.
//! Seen in: alerts on the error rate, with no alert on missing traffic.
//! Rejected by: limits_rows_that_crash_machines
//! Must hear: which field of `seen` changes when a machine stops reporting?

use designs::data_rollout::{Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, hours, percent};

#[derive(Default)]
pub struct Rollout {}

impl Policy for Rollout {
    fn next(&mut self, seen: &Observation) -> Next {
        for region in &seen.regions {
            if region.errors > seen.unchanged.errors + percent(3) {
                return Next::Rollback;
            }
        }
        if seen.in_stage >= hours(4) && seen.reads >= 20 {
            return Next::Advance;
        }
        Next::Hold
    }
}

pub fn answer() -> Answer {
    Box::new(Rollout::default())
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Rollback,
        expects: [Expect::CrashHarm(0.06, 0.12), Expect::RolloutTime(hours(9), hours(16))],
        reverses_when: (Quantity::DeadlineHours, 12.0),
    }
}
