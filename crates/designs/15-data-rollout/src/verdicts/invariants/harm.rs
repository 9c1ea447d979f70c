//! Measures the harm from errors in the coarse model, including what follows the policy's last call.

use super::CHECK;
use super::metrics::{Rollout, UPDATED};
use crate::model::policy::{Answer, Next};
use crate::model::system::{System, minutes};
use sim::Time;

/// The harm in fleet-minutes, until a rollback, the kill switch or the end of the run. `system` must have errors as its
/// fault, because crashed machines would take time to recover.
pub fn coarse_harm(system: &System, mut policy: Answer) -> f64 {
    let mut rollout = Rollout::like(system);
    let (mut now, mut ends_at, mut harm) = (Time::ZERO, system.end, 0.0);
    let mut next_check = CHECK;
    while now < ends_at {
        if now == next_check {
            match policy.next(&rollout.check(now).seen) {
                Next::Hold => next_check += CHECK,
                Next::Advance => {
                    rollout.stage_starts.push(now);
                    if rollout.stage_starts.len() < UPDATED.len() {
                        next_check += CHECK;
                    }
                }
                Next::Rollback => ends_at = ends_at.min(now + system.rollback_time),
                Next::UseLastGood => break,
            }
        }
        harm += rollout.failing([0; 5], now + minutes(1) / 2);
        now += minutes(1);
        if rollout.failing([0; 5], now) >= system.paging_threshold {
            ends_at = ends_at.min(now + system.on_call_response_time);
        }
    }
    harm
}
