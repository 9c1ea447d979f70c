//! Records each attempt of a small run, for the essay's queue figures.

use crate::lab::attempts::{History, histories};
use crate::lab::{self, knobs};
use crate::model::system::{System, SystemRun};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Attempt, Queue, Recording};
use sim::Time;

/// With more attempts than this, the marks are too small to see.
const MAX_ATTEMPTS: usize = 5_000;

/// An attempt as a recording stores it, in hundredths of a second.
fn recorded(history: &History) -> Attempt {
    let hundredths = |time: Time| (time.as_secs() * 100.0).round() as u32;
    let sent = hundredths(history.sent);
    let delay = |time: Option<Time>| time.map(|time| hundredths(time) - sent);
    Attempt {
        sent,
        backoff: history.previous_failed.map(|failed| sent - hundredths(failed)),
        is_rejected: history.is_rejected,
        started: delay(history.started),
        finished: delay(history.finished),
        timed_out: delay(history.timed_out),
    }
}

/// Records the first `until` seconds of the lab's first policy.
///
/// # Errors
/// Fails if the system is more than one first-in, first-out queue and its worker, or has too many attempts to draw.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let system = lab::system(values);
    check_drawable(&system)?;
    if until > system.end.as_secs() {
        return Err(format!("the run ends before {until} s; raise run_lasts"));
    }
    let policy = values.get(&knobs::POLICY);
    let run = || SystemRun::new(&system, &mut || policy.build(values), SEED).finish();
    let mut attempts: Vec<Attempt> = histories(run).iter().map(recorded).collect();

    let end = (until * 100.0) as u32;
    // A retry that is still backing off at the end is already on screen.
    attempts.retain(|attempt| attempt.sent - attempt.backoff.unwrap_or(0) <= end);
    for Attempt { sent, started, finished, timed_out, .. } in &mut attempts {
        for delay in [started, finished, timed_out] {
            *delay = delay.filter(|delay| *sent + delay <= end);
        }
    }
    if attempts.len() > MAX_ATTEMPTS {
        return Err(format!(
            "the run has {} attempts, and a queue can show {MAX_ATTEMPTS}; lower requests_per_second, or end it sooner",
            attempts.len()
        ));
    }
    Ok(Recording::Queue(Queue {
        capacity: system.capacity(),
        timeout: system.timeout.as_secs(),
        limit: (system.queue < usize::MAX).then_some(system.queue),
        stall: system
            .slowdown
            .map(|stall| (stall.from.as_secs(), stall.end().as_secs())),
        attempts,
    }))
}

fn check_drawable(system: &System) -> Result<(), String> {
    let unsupported = [
        (system.workers > 1 || system.own_queues, "more than one worker"),
        (system.is_lifo, "a LIFO queue"),
        (system.cancels_queued, "cancelled attempts"),
        (system.lost > 0.0, "lost attempts"),
        (system.failing > 0.0 || system.dead_shard, "errors"),
        (system.slowdown.is_some_and(|fault| fault.speed > 0.0), "a slowdown"),
    ];
    match unsupported.into_iter().find(|(applies, _)| *applies) {
        Some((_, what)) => Err(format!(
            "a queue cannot show {what}; change the settings, or use a chart"
        )),
        None => Ok(()),
    }
}
