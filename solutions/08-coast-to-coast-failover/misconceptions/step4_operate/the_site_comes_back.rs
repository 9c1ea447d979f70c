//! Believes: the failed site will come back.
//! Seen in: policies written the week after an unnecessary failover.
//! Rejected by: is_back_when_the_databases_are_lost
//! Must hear: how much write downtime is allowed, and how long would an operator need to confirm the loss?

use designs::coast_to_coast_failover::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, secs};

#[derive(Default)]
pub struct Failover {}

impl Policy for Failover {
    fn tick(&mut self, seen: &Observation) -> Action {
        if !seen.with_majority {
            return if seen.majority_for >= secs(8) {
                Action::Freeze
            } else {
                Action::Wait
            };
        }
        Action::Wait
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::RestoreSpeed,
        expects: [
            Expect::DowntimeInPartition(secs(22), secs(42)),
            Expect::DowntimeAfterLoss(secs(9), secs(17)),
        ],
        reverses_when: (Quantity::OutageLength, 14.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Failover::default())
}
