//! Charts the quantity that the unmet objective limits.

use super::requests::Requests;
use super::{Run, Symptom};
use crate::model::system::{SLICE, Slice, WINDOW, ratio};
use design_kit::example::duration;
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

/// A point covers at least this many requests on average, so that a rate at low traffic isn't just noise.
const MIN_REQUESTS_PER_POINT: f64 = 50.0;

pub(super) fn draw(run: &Run<'_>, requests: &Requests, about: About) -> TimeSeries {
    let limit = run.failed.limit;
    let percent = |about, quantity, share: &dyn Fn(Slice) -> f64| {
        TimeSeries::new(about, quantity, "%").line("", points(run, SLICE, |period| 100.0 * share(run.counts(period))))
    };
    let chart = match run.symptom {
        Symptom::NoRecovery => {
            let rate = |count: fn(Slice) -> u64| {
                points(run, SLICE, move |(from, to)| {
                    count(run.counts((from, to))) as f64 / (to - from).as_secs()
                })
            };
            TimeSeries::new(about, "attempts", "per s")
                .line("all attempts", rate(|counts| counts.attempts()))
                .line("responses in time", rate(|counts| counts.goodput))
                .line("new requests", rate(|counts| counts.requests))
                .limit("capacity", run.system.capacity())
                .deadline(
                    run.deadline().as_secs(),
                    format!("limit: recover within {}", number(limit, 0, "s")),
                )
        }
        Symptom::Amplification => {
            let amplification = |period| ratio(run.counts(period).attempts(), run.counts(period).requests);
            TimeSeries::new(about, "attempts per incoming request", "")
                .line("", points(run, SLICE * WINDOW as u64, amplification))
                .limit("limit", limit)
        }
        Symptom::Retries => percent(about, "retry rate", &|counts| {
            ratio(counts.retries_of_arrivals, counts.requests)
        })
        .limit("limit", limit),
        Symptom::Failures => {
            let failed = |counts: Slice| ratio(counts.requests - counts.succeeded, counts.requests);
            percent(about, "requests that failed", &failed).limit("limit", 100.0 - limit)
        }
        Symptom::Rejections => {
            let rejected = |counts: Slice| ratio(counts.healthy_rejected_locally, counts.to_healthy_shards);
            percent(about, "requests for healthy shards rejected", &rejected).limit("limit", limit)
        }
        Symptom::Latency(longest) => {
            let slow = |(from, to): (Time, Time)| {
                let seconds = from.as_secs() as usize..to.as_secs() as usize;
                let slow = seconds.filter_map(|second| requests.slow.get(second)).sum();
                100.0 * ratio(slow, run.counts((from, to)).succeeded)
            };
            TimeSeries::new(about, format!("successes slower than {}", duration(longest)), "%")
                .line("", points(run, SLICE, slow))
                .limit("limit for p99", 1.0)
        }
    };
    match run.fault() {
        Some((name, from, to)) => chart.shade(from.as_secs(), to.as_secs(), name),
        None => chart,
    }
}

/// Measures consecutive periods of at least `shortest`, and places each value in the middle of its period.
pub(super) fn points(run: &Run<'_>, shortest: Time, measure: impl Fn((Time, Time)) -> f64) -> Vec<(f64, f64)> {
    let length = shortest.max(secs((MIN_REQUESTS_PER_POINT / run.system.rate).ceil() as u64));
    // The time before a fault shows what is normal.
    let start = if run.fault().is_some() {
        run.delay
    } else {
        run.system.measured_period.0
    };
    let count = (run.system.measured_period.1.min(run.system.end) - start).as_ns() / length.as_ns();
    let point = |index| {
        let from = start + length * index;
        ((from + length / 2).as_secs(), measure((from, from + length)))
    };
    (0..count).map(point).collect()
}
