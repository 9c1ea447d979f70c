//! The warning for settings that pass, although they have a weakness that the task allows.

use super::{Evidence, Setup};
use crate::model::system::{MAX_ATTEMPTS, System, SystemRun};
use sim::{Time, secs};

/// Warns if the batch job's two layers multiply each other's retries. Its scenario has too few failures to show that,
/// whereas the other services' limits already rule it out.
pub(super) fn multiplied_retries(e: &Evidence) -> Option<String> {
    let Setup { system, chosen } = &e.scenario.system;
    let settings = chosen.filter(|_| e.scenario.key == "batch")?.settings;
    let outage = System { failing: 1.0, lost: 0.0, slowdown: None, end: secs(5), ..system.clone() };
    let totals = SystemRun::new(&outage, &mut || settings.policy(), 1).finish().totals();
    let attempts = totals.attempts_per_request(Time::ZERO, outage.end).round();
    // Two attempts in each layer are no worse than the usual four in one.
    let one_layer = settings.tries.min(MAX_ATTEMPTS).max(outage.calls).max(4);
    (attempts > f64::from(one_layer)).then(|| {
        format!(
            "The batch job meets its limits, but it retries in two layers. When every attempt fails, it sends {attempts} \
             attempts per item, more than either layer allows on its own. Which single layer should retry?"
        )
    })
}
