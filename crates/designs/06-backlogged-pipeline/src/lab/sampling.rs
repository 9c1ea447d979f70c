//! Samples the backlog and the workers' headroom, minute by minute, for the essay's system figure.

use crate::lab::knobs::{self, BuiltInPolicy};
use crate::lab::parameters;
use crate::model::system::{DRAINED_LENGTH, SLICE, Slice, System, SystemRun};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::Time;

/// Samples the first `until` minutes of the lab's first policy. A measured rate is for the minute before its frame.
///
/// # Errors
/// Fails if the run ends before then, or if anything but the headroom can change the backlog.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let (system, minutes) = (parameters::system(values), until as u64);
    if SLICE * minutes > system.end {
        return Err(format!("the run ends before minute {until}; raise run_lasts"));
    }
    let policy = values.get(&knobs::POLICY);
    if system.customers_retry || system.burst > 0 || system.spike > 1.0 || policy != BuiltInPolicy::Fifo {
        return Err("the samples show only the headroom, so they need steady arrivals and plain FIFO".into());
    }
    let totals = SystemRun::new(&system, policy.build(values), SEED).finish().totals();
    let mut samples = Samples::new("min");
    for minute in 1..=minutes {
        let now = SLICE * minute;
        samples.frame(minute as f64);
        add_frame(&mut samples, &system, now, totals.span(now - SLICE, now));
    }
    Ok(samples)
}

fn add_frame(samples: &mut Samples, system: &System, now: Time, last_minute: Slice) {
    let recovery = system.fault_start + system.outage;
    // The frame describes the minute that has just ended, so the workers' state must be that minute's too.
    let (is_down, has_recovered) = (system.fault_start < now && now <= recovery, now > recovery);
    let capacity = if is_down { 0.0 } else { system.capacity() };
    let is_drained = last_minute.queue_length <= DRAINED_LENGTH;
    let in_minutes = |time: Time| time.as_secs() / SLICE.as_secs();

    samples.whole("workers", system.workers as f64);
    samples.whole("outage", in_minutes(system.outage));
    samples.flag("down", is_down);
    samples.whole("up_for", (in_minutes(now) - in_minutes(recovery)).max(0.0));
    samples.tenths("arrivals", system.rate);
    samples.tenths("capacity", capacity);
    samples.tenths("headroom", (capacity - system.rate).max(0.0));
    samples.whole("backlog", last_minute.queue_length as f64);
    samples.flag("drained", is_drained);
    for (name, count) in [
        ("on_time", last_minute.sent - last_minute.wasted),
        ("late", last_minute.wasted),
    ] {
        samples.tenths(name, count as f64 / SLICE.as_secs());
    }

    samples.event("start", true);
    samples.event("down", is_down);
    samples.event("recovered", has_recovered);
    samples.event("drained", has_recovered && is_drained);
}
