//! Believes: only code needs to be monitored during a rollout, and data just needs to be delivered.
//! Seen in: content and configuration that go to the whole fleet at once while code is staged, as CrowdStrike's July 2024 review describes.
//! Rejected by: limits_rows_that_crash_machines
//! Must hear: what does your policy check between updating the first machine and the last?

use designs::data_rollout::{Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, hours, percent};

#[derive(Default)]
pub struct Rollout {}

impl Policy for Rollout {
    fn next(&mut self, seen: &Observation) -> Next {
        Next::Advance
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
