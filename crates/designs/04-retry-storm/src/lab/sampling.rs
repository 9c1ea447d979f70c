//! Samples the callers, the queue and the workers, for the essay's system figures.

use crate::lab;
use crate::lab::attempts::{History, histories};
use crate::lab::knobs::{self, BuiltInPolicy};
use crate::model::rules::RetryUpTo;
use crate::model::system::{RECENT, SLICE, System, SystemRun, ratio};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use judge::percent;
use sim::{Time, ms};

/// The time between frames.
const STEP: Time = ms(500);

/// The run as it is at one moment.
struct Frame<'a> {
    now: Time,
    attempts: &'a [History],
}

impl Frame<'_> {
    fn is_past(&self, time: Option<Time>) -> bool {
        time.is_some_and(|time| time < self.now)
    }

    fn is_in_last(&self, period: Time, time: Option<Time>) -> bool {
        self.is_past(time) && time >= Some(self.now - period)
    }

    fn count(&self, applies: impl Fn(&History) -> bool) -> u64 {
        self.attempts.iter().filter(|attempt| applies(attempt)).count() as u64
    }

    /// The first attempts and the retries that were sent in the period before now.
    fn sent_in_last(&self, period: Time) -> [u64; 2] {
        [false, true]
            .map(|is_retry| self.count(|a| self.is_in_last(period, Some(a.sent)) && (a.number > 1) == is_retry))
    }

    fn is_queued(&self, attempt: &History) -> bool {
        attempt.sent < self.now && !self.is_past(attempt.started.or(attempt.dropped))
    }

    fn is_in_service(&self, attempt: &History) -> bool {
        self.is_past(attempt.started) && !self.is_past(attempt.finished)
    }
}

/// Samples the first `until` seconds of the lab's first policy. A rate is for the second before its frame, unless its
/// name starts with `recent`, for the mean over a retry budget's 10 s, or `long_run`, for the rate that is expected once
/// the budget has run out.
///
/// # Errors
/// Fails if the run ends before then, if an attempt can fail in any way but by timing out, or if a policy does anything
/// but retry at once.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let system = lab::system(values);
    let policy = values.get(&knobs::POLICY);
    check_describable(&system, policy)?;
    if until > system.end.as_secs() {
        return Err(format!("the run ends before {until} s; raise run_lasts"));
    }
    let budget = (policy == BuiltInPolicy::Budget).then(|| RetryUpTo {
        budget: percent(values.get(&knobs::RETRY_BUDGET)),
        ..RetryUpTo::without_backoff(values.get(&knobs::MAX_ATTEMPTS) as u32)
    });
    let frames = (until / STEP.as_secs()) as u64;
    // A response that leaves just before the last frame may yet arrive too late.
    let end = STEP * frames + system.network;
    let run = || {
        SystemRun::new(&system, &mut || policy.build(values), SEED)
            .sim
            .run_until(end)
    };
    let attempts = histories(run);

    let mut samples = Samples::new("s");
    let first = if budget.is_some() { RECENT } else { SLICE };
    for now in (0..=frames).map(|frame| STEP * frame).filter(|now| *now >= first) {
        let frame = Frame { now, attempts: &attempts };
        samples.frame(now.as_secs());
        add_settings(&mut samples, &system);
        add_occupancy(&mut samples, &frame);
        add_rates(&mut samples, &frame);
        add_wait(&mut samples, &frame, &system);
        add_stall(&mut samples, &frame, &system);
        if let Some(policy) = budget {
            add_budget(&mut samples, &frame, &system, policy);
        }
    }
    Ok(samples)
}

fn check_describable(system: &System, policy: BuiltInPolicy) -> Result<(), String> {
    let has_budget = policy == BuiltInPolicy::Budget;
    let unsupported = [
        (!has_budget && policy != BuiltInPolicy::Immediate, "this policy"),
        (has_budget && system.processes > 1, "the budgets of several processes"),
        (system.calls > 1, "retries by the layer above"),
        (system.own_queues, "more than one queue"),
        (system.queue < usize::MAX, "rejected attempts"),
        (system.lost > 0.0, "lost attempts"),
        (system.failing > 0.0 || system.dead_shard, "errors"),
        (system.slowdown.is_some_and(|fault| fault.speed > 0.0), "a slowdown"),
    ];
    match unsupported.into_iter().find(|(applies, _)| *applies) {
        Some((_, what)) => Err(format!("the samples cannot show {what}; change the settings")),
        None => Ok(()),
    }
}

fn add_settings(samples: &mut Samples, system: &System) {
    samples.whole("workers", system.workers as f64);
    samples.whole("capacity", system.capacity());
    samples.whole("timeout_ms", system.timeout.as_ms());
    samples.tenths("timeout", system.timeout.as_secs());
    samples.flag("drops", system.cancels_queued);
    samples.flag("lifo", system.is_lifo);
}

/// The attempts in the queue and at the workers: those that have timed out, and the other first attempts and retries.
fn add_occupancy(samples: &mut Samples, frame: &Frame<'_>) {
    let mut add = |place: &str, is_there: &dyn Fn(&History) -> bool| {
        let awaited = frame.count(|a| is_there(a) && !frame.is_past(a.timed_out));
        let retries = frame.count(|a| is_there(a) && !frame.is_past(a.timed_out) && a.number > 1);
        samples.whole(&format!("{place}_timed_out"), (frame.count(is_there) - awaited) as f64);
        samples.whole(&format!("{place}_first"), (awaited - retries) as f64);
        samples.whole(&format!("{place}_retries"), retries as f64);
    };
    add("queued", &|attempt| frame.is_queued(attempt));
    add("serving", &|attempt| frame.is_in_service(attempt));
}

fn add_rates(samples: &mut Samples, frame: &Frame<'_>) {
    let is_new = |time| frame.is_in_last(SLICE, time);
    let [first, retries] = frame.sent_in_last(SLICE);
    let in_time = frame.count(|a| is_new(a.finished) && a.timed_out.is_none());
    let timeouts = frame.count(|a| is_new(a.timed_out));
    for (name, count) in [
        ("first", first),
        ("retries", retries),
        ("dropped", frame.count(|a| is_new(a.dropped))),
        ("late", frame.count(|a| is_new(a.finished)) - in_time),
        ("in_time", in_time),
    ] {
        samples.whole(name, count as f64);
    }
    samples.tenths("timing_out", 100.0 * ratio(timeouts, timeouts + in_time));
}

/// The median wait of the attempts that were started in the last second, and the mean work that one needs.
fn add_wait(samples: &mut Samples, frame: &Frame<'_>, system: &System) {
    let started = frame.attempts.iter().filter(|a| frame.is_in_last(SLICE, a.started));
    let mut waits: Vec<Time> = started
        .filter_map(|a| Some(a.started? - a.sent - system.network))
        .collect();
    waits.sort();
    let median = waits.get(waits.len() / 2).copied();
    let (wait, work) = median.map_or((Time::ZERO, Time::ZERO), |wait| (wait, system.service_time));
    samples.whole("wait_ms", wait.as_ms().floor());
    samples.tenths("wait", wait.as_secs());
    samples.whole("work_ms", work.as_ms());
    samples.tenths("work", work.as_secs());
    samples.flag("expires_in_queue", wait > system.timeout);
    samples.flag("expires", wait + work > system.timeout);
}

fn add_stall(samples: &mut Samples, frame: &Frame<'_>, system: &System) {
    let (from, end) = system
        .slowdown
        .map_or((Time::MAX, Time::MAX), |stall| (stall.from, stall.end()));
    let is_over = frame.now >= end;
    let has_dead_work = frame.count(|a| frame.is_queued(a) && frame.is_past(a.timed_out)) > 0;
    let is_stale = |a: &History| a.timed_out.is_some() && a.started > a.timed_out;
    let serves_stale = frame.count(|a| frame.is_in_service(a) && a.started > Some(end) && is_stale(a)) > 0;
    samples.flag("stalled", frame.now >= from && !is_over);
    samples.event("start", true);
    samples.event("stalled", frame.now >= from);
    samples.event("expiring", frame.now - from > system.timeout + SLICE);
    samples.event("resumed", is_over);
    samples.event("settled", frame.now - end >= SLICE * 2);
    // With the newest first, a worker reaches an attempt that has timed out only when it has no other.
    samples.event("caught_up", system.is_lifo && serves_stale);
    samples.event("drained", is_over && !has_dead_work && !system.cancels_queued);
}

/// Shows the budget by its totals and its long-run load. In any one 10 s window, chance can leave part of the budget
/// unspent, or put the load on the wrong side of the capacity.
fn add_budget(samples: &mut Samples, frame: &Frame<'_>, system: &System, policy: RetryUpTo) {
    let is_denied = |a: &History| frame.is_past(a.timed_out) && a.number < policy.max_attempts && !a.is_retried;
    let denied = frame.count(is_denied);
    samples.whole("budget", policy.budget.0);
    samples.whole("admitted", frame.count(|a| a.number > 1 && a.sent < frame.now) as f64);
    samples.whole("denied", denied as f64);
    samples.event("denying", denied > 0);

    let allowed = system.rate * policy.budget.fraction();
    let retries = if denied > 0 { allowed } else { 0.0 };
    samples.tenths("allowed", allowed);
    samples.tenths("long_run_first", system.rate);
    samples.tenths("long_run_retries", retries);
    samples.tenths("long_run_load", system.rate + retries);
    samples.tenths("headroom", (system.capacity() - system.rate - retries).max(0.0));

    let [first, retries] = frame.sent_in_last(RECENT);
    let denied = frame.count(|a| is_denied(a) && frame.is_in_last(RECENT, a.timed_out));
    for (name, count) in [
        ("recent_first", first),
        ("recent_retries", retries),
        ("recent_denied", denied),
        ("recent_wanted", retries + denied),
    ] {
        samples.tenths(name, count as f64 / RECENT.as_secs());
    }
}
