//! Calls a policy with made-up observations, to tell apart mistakes that look alike in a run.

use crate::model::policy::{Answer, Observation};
use design_kit::units::mins;
use judge::{Percent, percent};

/// What a policy would do. None of it happened in a run, so a verdict must present it as a hypothetical.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Probes {
    /// Whether it moves at least 90% of the users in its first order, even from 90% utilisation.
    pub(crate) ignores_headroom: bool,
    /// Whether it ever moves more users when half have been moved and utilisation stays at 110%.
    pub(crate) adds_when_overloaded: bool,
    /// Whether it ever moves users back out in that situation.
    pub(crate) removes_when_overloaded: bool,
    /// Whether it moves any users once all the machines that it could request are running.
    pub(crate) moves_once_machines_run: bool,
}

impl Probes {
    /// Probes a policy for regions whose utilisation before the loss is `usual`.
    pub(crate) fn of(answer: &dyn Fn() -> Answer, usual: Percent) -> Probes {
        let start = Observation { since: mins(5), moved: percent(0), busy: usual, usual, machines: percent(0) };
        // The percentage that a new instance moves in each minute, if nothing but the time changes.
        let orders = |seen: Observation| -> Vec<f64> {
            let mut policy = answer();
            let order = |minute| policy.evacuate(&Observation { since: mins(minute), ..seen }).moved.0;
            (5..120).map(order).collect()
        };
        let full = Observation { busy: percent(90), usual: percent(90), ..start };
        let overloaded = orders(Observation { moved: percent(50), busy: percent(110), ..start });
        let launched = orders(Observation { busy: usual * 0.5, machines: percent(100), ..start });
        Probes {
            ignores_headroom: answer().evacuate(&full).moved >= percent(90),
            adds_when_overloaded: overloaded.iter().any(|moved| *moved > 50.01),
            removes_when_overloaded: overloaded.iter().any(|moved| *moved < 49.99),
            moves_once_machines_run: launched.iter().any(|moved| *moved > 0.0),
        }
    }
}
