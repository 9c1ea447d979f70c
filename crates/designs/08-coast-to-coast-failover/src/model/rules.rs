//! The built-in policies, used by the lab, the attack and the calculations.

use crate::model::policy::{Action, Observation, Policy, Site};
use sim::Time;

/// Never promotes, and leaves the decision to an operator.
#[derive(Clone, Copy, Debug, Default)]
pub struct NeverPromote;

impl Policy for NeverPromote {
    fn tick(&mut self, _: &Observation) -> Action {
        Action::Wait
    }
}

/// Promotes the West after one timeout, unless the replica lags too far behind. Freezes the side without a majority
/// after another timeout.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timed {
    /// The promotion timeout: how long the primary must be unresponsive. [`Time::MAX`] means never.
    pub promote_after: Time,
    /// The freeze timeout: how long the primary's site must be without a majority before it stops accepting writes.
    /// [`Time::MAX`] means never.
    pub freeze_after: Time,
    /// The maximum replication lag. A replica that last reported more than this is not promoted.
    pub max_lag: Time,
}

impl Policy for Timed {
    fn tick(&mut self, observation: &Observation) -> Action {
        if !observation.with_majority {
            let frozen = observation.here == observation.primary && observation.majority_for >= self.freeze_after;
            return if frozen { Action::Freeze } else { Action::Wait };
        }
        let unresponsive = observation.primary == Site::East && observation.primary_silent >= self.promote_after;
        if unresponsive && observation.replica_behind <= self.max_lag {
            return Action::Promote(Site::West);
        }
        Action::Wait
    }
}
