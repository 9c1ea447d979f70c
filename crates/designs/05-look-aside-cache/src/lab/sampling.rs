//! Samples the path from the cache to the database and back, second by second, for the essay's system figures.

use crate::lab;
use crate::lab::knobs::{self, BuiltInPolicy};
use crate::model::policy::OnMiss;
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{Caches, SLICE, Slice, System, SystemRun, ratio};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::Time;
use sim::parts::place;

/// A node that didn't restart has lost some of its hot keys if its hit rate is below this.
const DEGRADED_HIT_RATE: f64 = 0.75;
/// The database is catching up once the misses are below this share of its capacity.
const COMFORTABLE_LOAD: f64 = 0.9;
/// The limit is shedding load once it rejects this share of the misses.
const SHEDDING: f64 = 0.1;

/// The state at one moment.
struct Frame {
    at: Time,
    /// Totals since the start of the run.
    counts: Slice,
    /// Requests that have failed by now. The lab counts each in the second of its arrival instead.
    failed: u64,
    discarded: u64,
    in_flight: u64,
    hit_rates: Vec<f64>,
}

impl Frame {
    fn of(run: &SystemRun, at: Time) -> Frame {
        let caches = run.sim.only::<Caches>();
        let counts = run.totals().span(Time::ZERO, at + SLICE);
        Frame {
            at,
            counts,
            failed: counts.requests - counts.succeeded - caches.waiting_requests(at),
            discarded: caches.discarded,
            in_flight: caches.queries_in_flight(),
            hit_rates: caches.hit_rates(at),
        }
    }
}

/// What happened in one second. The journal has the refills and rejections.
#[derive(Clone, Copy, Default)]
struct Second {
    refills: u64,
    misses: u64,
    late: u64,
    rejected: u64,
}

/// Samples the first `until` seconds of the lab's first policy. A rate is for the second before its frame.
///
/// # Errors
/// Fails if the run ends before then, or if a result can be anything but in time or discarded.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let system = lab::system(values);
    if until > system.end.as_secs() {
        return Err(format!(
            "the run ends too soon to record second {until}; raise run_lasts"
        ));
    }
    if system.stores_late_results || system.outage > Time::ZERO {
        return Err("the samples describe only results that are in time or discarded; remove late and away".into());
    }
    let policy = values.get(&knobs::POLICY);
    let limit = (policy == BuiltInPolicy::CoalescingWithLimit).then(|| values.get(&knobs::QUERY_LIMIT));
    let mut run = SystemRun::new(&system, policy.build(values), SEED);
    let frame_at = |second| {
        run.sim.run_until(SLICE * second);
        Frame::of(&run, SLICE * second)
    };
    let (frames, mut seconds) = journal::fold(|| (0..=until as u64).map(frame_at).collect::<Vec<_>>(), note);
    seconds.resize(frames.len(), Second::default());

    let mut samples = Samples::new("s");
    let mut results = 0;
    for (pair, second) in frames.windows(2).zip(seconds) {
        let (before, now) = (&pair[0], &pair[1]);
        let second = Second {
            misses: now.counts.missed - before.counts.missed,
            late: now.discarded - before.discarded,
            ..second
        };
        results += second.refills + second.late;
        let queued = (now.counts.queries - results).saturating_sub(system.concurrency as u64);
        samples.frame(now.at.as_secs());
        add_settings(&mut samples, &system, now.at, limit);
        add_state(&mut samples, &system, now, queued);
        add_rates(&mut samples, before, now, second);
        add_events(&mut samples, &system, now, second, queued);
    }
    Ok(samples)
}

fn note(seconds: &mut Vec<Second>, at: Time, entry: &Entry) {
    let second = place(seconds, at.as_secs() as usize);
    match entry.step {
        Step::Filled => second.refills += 1,
        Step::Missed { action: OnMiss::Reject, .. } => second.rejected += 1,
        _ => {}
    }
}

fn add_settings(samples: &mut Samples, system: &System, at: Time, limit: Option<f64>) {
    samples.whole("nodes", system.nodes.into());
    samples.whole(
        "restarted",
        if at >= system.fault_start {
            system.cold_nodes.into()
        } else {
            0.0
        },
    );
    samples.whole("limit", limit.unwrap_or_default());
    samples.whole("capacity", system.capacity());
    samples.tenths("timeout", system.timeout.as_secs());
}

fn add_state(samples: &mut Samples, system: &System, now: &Frame, queued: u64) {
    // The queue is first in, first out, so the queries that haven't timed out are at its back.
    let awaited = queued.min(now.in_flight);
    samples.levels("hit_rates", &now.hit_rates);
    samples.whole("in_flight", now.in_flight as f64);
    samples.whole("awaited", awaited as f64);
    samples.whole("abandoned", (queued - awaited) as f64);
    let wait = queued as f64 / system.capacity();
    samples.tenths("wait", wait);
    samples.flag("wait_too_long", wait > system.timeout.as_secs());
}

fn add_rates(samples: &mut Samples, before: &Frame, now: &Frame, second: Second) {
    let requests = now.counts.requests - before.counts.requests;
    for (name, count) in [
        ("requests", requests),
        ("misses", second.misses),
        ("queries", now.counts.queries - before.counts.queries),
        ("rejected", second.rejected),
        ("refills", second.refills),
        ("late", second.late),
    ] {
        samples.whole(name, count as f64);
    }
    samples.percent("failing", ratio(now.failed - before.failed, requests));
}

fn add_events(samples: &mut Samples, system: &System, now: &Frame, second: Second, queued: u64) {
    let is_after_restart = now.at > system.fault_start;
    let is_late = second.late > second.refills;
    let mut warm_nodes = now.hit_rates.iter().rev().skip(system.cold_nodes as usize);
    let is_comfortable = !is_late && (second.misses as f64) < COMFORTABLE_LOAD * system.capacity();
    samples.event("start", true);
    samples.event("restarted", system.cold_nodes > 0 && now.at >= system.fault_start);
    samples.event("backlog", queued > system.concurrency as u64);
    samples.event(
        "shedding",
        is_after_restart && ratio(second.rejected, second.misses) > SHEDDING,
    );
    samples.event("late", is_late);
    samples.event(
        "spreading",
        is_late && warm_nodes.any(|hit_rate| *hit_rate < DEGRADED_HIT_RATE),
    );
    samples.event("catching_up", is_after_restart && is_comfortable);
}
