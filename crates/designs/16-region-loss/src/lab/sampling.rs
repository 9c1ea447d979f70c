//! Samples a surviving region's load and queue, for the essay's system figure. The survivors are identical.

use crate::lab::{self, knobs};
use crate::model::system::journal::Second;
use crate::model::system::{END, QUEUE_LIMIT, System, SystemRun, TIMEOUT};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;

/// A collapse takes seconds, so there is a frame for each of this many after the decision, as well as for each minute.
const CLOSE_UP: usize = 15;

/// Samples the first `until` minutes of the lab's first policy.
///
/// # Errors
/// Fails if the run ends before then, or if the regions shed load, which the samples can't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let system = lab::system(values);
    if 60.0 * until > END.as_secs() {
        return Err(format!(
            "the run ends after {} min; record less of it",
            END.as_secs() / 60.0
        ));
    }
    if system.sheds_load {
        return Err("the samples describe regions that queue their excess load; remove sheds".into());
    }
    let policy = values.get(&knobs::POLICY).build(&system, values.get(&knobs::STEP_SIZE));
    let (_, seconds) = journal::fold(
        || SystemRun::new(&system, Box::new(policy), SEED).finish(),
        |seconds: &mut Vec<Second>, _, second: &Second| seconds.push(*second),
    );
    let decides = system.decision_time.as_secs() as usize;
    let mut samples = Samples::new("min");
    for (index, second) in seconds.iter().enumerate().take((60.0 * until) as usize + 1) {
        if index % 60 == 0 || (decides..decides + CLOSE_UP).contains(&index) {
            samples.frame(index as f64 / 60.0);
            add_quantities(&mut samples, &system, second);
            add_events(&mut samples, second, index >= decides);
        }
    }
    Ok(samples)
}

/// The parts of the load are percentages of a region's original capacity, and `load` is of its current capacity.
fn add_quantities(samples: &mut Samples, system: &System, second: &Second) {
    let Second { traffic, moved, warm, machines, queue, utilisation, served } = *second;
    let load_with = |moved| traffic * system.utilisation_with(moved, 1.0);
    let first_attempts = load_with(warm + (moved - warm) * system.cold_cache_load);
    for (name, share) in [
        ("own_load", load_with(0.0)),
        ("moved_load", load_with(moved) - load_with(0.0)),
        ("miss_load", first_attempts - load_with(moved)),
        ("retry_load", utilisation * (1.0 + machines) - first_attempts),
        ("capacity", 1.0 + machines),
        ("new_machines", machines),
        ("load", utilisation),
        ("moved", moved),
        ("unmoved", 1.0 - moved),
    ] {
        samples.whole(name, 100.0 * share);
    }
    samples.percent("survivors_failing", 1.0 - served);
    samples.percent("evacuees_failing", 1.0 - served * moved);
    samples.percent(
        "failing",
        1.0 - served * (system.regions - 1.0 + moved) / system.regions,
    );
    // What each group of users sends to one survivor, with their retries apart.
    let retries = if served < 1.0 { system.attempts - 1.0 } else { 0.0 };
    samples.whole("own_retries", 100.0 * retries * load_with(0.0));
    samples.whole("moved_retries", 100.0 * retries * (load_with(moved) - load_with(0.0)));
    samples.whole("unmoved_load", 100.0 * (1.0 - moved) * load_with(0.0));
    samples.tenths("wait", queue);
    // Every request waits for the whole queue, so either all are in time or none is.
    let [in_time, too_long] = if queue > TIMEOUT { [0.0, queue] } else { [queue, 0.0] };
    samples.tenths("wait_in_time", in_time);
    samples.tenths("wait_too_long", too_long);
    samples.flag("unavailable", true);
    samples.flag("overloaded", utilisation > 1.0);
    samples.flag("queue_full", queue >= QUEUE_LIMIT);
    samples.whole("timeout", TIMEOUT);
}

fn add_events(samples: &mut Samples, second: &Second, has_decided: bool) {
    let is_failing = second.served < 1.0;
    samples.event("lost", true);
    samples.event("decided", has_decided);
    samples.event("timing_out", is_failing);
    samples.event("warm", second.warm > 0.0);
    samples.event("launched", second.machines > 0.0);
}
