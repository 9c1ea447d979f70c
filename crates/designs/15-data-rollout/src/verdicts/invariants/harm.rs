//! Measures the harm from errors in the coarse model, including what follows the policy's last call.

use super::metrics::{Rollout, UPDATED};
use super::{CHECK, rehearse};
use crate::model::policy::{Answer, Next};
use crate::model::system::{System, hours, minutes};
use sim::Time;

/// How long after a later stage begins its fault appears. The longest is the brief's leak's.
const LATER_STAGE_DELAYS: [Time; 3] = [minutes(15), hours(1), hours(3)];

/// The mean harm if each of the system's faults appears only some time after the second or third stage begins, as one
/// that depends on load might. The canary never shows it, so only the later bakes can.
pub(crate) fn from_later_stages(system: &System, policy: &dyn Fn() -> Answer) -> f64 {
    let stage_starts = rehearse(policy());
    let mut harms = Vec::new();
    for stage in [1, 2] {
        // A stage that is never reached causes no fault.
        let start = stage_starts.get(stage).copied().unwrap_or(system.end);
        for delay in LATER_STAGE_DELAYS {
            for &fault in &system.fault_variants {
                let later = System { fault: Some(fault), read_from: start + delay, ..system.clone() };
                harms.push(coarse_harm(&later, policy()));
            }
        }
    }
    harms.iter().sum::<f64>() / harms.len() as f64
}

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
