//! The largest runbook that the tests accept. Within these limits, every run and the search of orderings are quick.

use crate::model::policy::{Runbook, Step};
use crate::model::system::hours;
use design_kit::invariants::Violation;
use sim::Time;

const MAX_STEPS: usize = 16;
const MAX_SLEEP: Time = hours(100);
const MAX_KEEP_OLD: Time = hours(1_000);

/// The first limit that a runbook exceeds.
pub(crate) fn violation(runbook: &Runbook) -> Option<Violation> {
    let lists = [
        ("prepare", &runbook.prepare),
        ("cutover", &runbook.cutover),
        ("rollback", &runbook.rollback),
        ("on_timeout", &runbook.on_timeout),
    ];
    for (name, steps) in lists {
        if steps.len() > MAX_STEPS {
            return Some(Violation {
                observed: format!("`{name}` has {} steps", steps.len()),
                wanted: "a list can have at most 16 steps",
                ask: "which steps repeat what an earlier one has already done?",
            });
        }
        let is_too_long = |step: &Step| matches!(step, Step::Sleep(duration) if *duration > MAX_SLEEP);
        if let Some(index) = steps.iter().position(is_too_long) {
            return Some(Violation {
                observed: format!("step {} of `{name}` sleeps for too long", index + 1),
                wanted: "a `Sleep` can last at most 100 h",
                ask: "what is that step waiting for, and is its duration in the unit that you meant?",
            });
        }
    }
    (runbook.keep_old > MAX_KEEP_OLD).then(|| Violation {
        observed: "`keep_old` is too long".into(),
        wanted: "`keep_old` can be at most 1,000 h",
        ask: "for how long must a rollback remain possible?",
    })
}
