//! Charts the cause of a failure, and the quantity that the unmet objective limits.

use super::requests::{Request, Test, hit_rate, mean, share};
use super::{Run, Symptom};
use crate::model::setup::Setup;
use crate::model::system::SLICE;
use crate::verdicts::trial::cause::Cause;
use design_kit::timeline::windows;
use figures::{About, TimeSeries};
use sim::Time;

pub(super) fn cause(run: &Run, about: About) -> TimeSeries {
    let means = |value: fn(&Request) -> f64| points(run, SLICE, &|requests| mean(requests, value));
    match run.cause {
        Cause::UnusedReplica => {
            let unused = run.unused_replicas();
            let load = |is_unused: bool| {
                let in_flight = |request: &Request| {
                    let group = request
                        .replicas
                        .iter()
                        .filter(|each| unused.contains(&each.id) == is_unused);
                    group.map(|each| each.in_flight).max().unwrap_or(0).into()
                };
                points(run, SLICE, &|requests| mean(requests, in_flight))
            };
            TimeSeries::new(about, "in flight", "requests")
                .line("busiest replica", load(false))
                .line("unused replica", load(true))
        }
        Cause::Spills => TimeSeries::new(about, "admitted requests", "%")
            .line("hit rate", points(run, SLICE, &|requests| 100.0 * hit_rate(requests)))
            .line(
                "sent away from their prefix",
                percentages(run, &Request::is_spilled, &Request::is_completed),
            ),
        Cause::Queueing => TimeSeries::new(about, "queue length", "requests")
            .line("longest", means(Request::longest_queue))
            .line("shortest", means(Request::shortest_queue)),
        Cause::Rejections => TimeSeries::new(about, "share", "%")
            .line("requests rejected", percentages(run, &Request::is_rejected, &|_| true))
            .line(
                "best replica had no queue",
                percentages(run, &Request::is_rejected_avoidably, &|_| true),
            ),
    }
}

pub(super) fn effect(run: &Run, about: About) -> TimeSeries {
    // Requests that a crash destroys would show as a dip before the crash, and no objective counts them.
    let of_all =
        |counted: Test<'_>| percentages(run, counted, &|request| request.is_completed() || request.is_rejected());
    let chart = |quantity: &str| TimeSeries::new(about, quantity, "%");
    let mut chart = match run.symptom {
        Symptom::NotOnTime => chart("requests on time").line("", of_all(&Request::is_on_time)),
        Symptom::Late => chart("late requests").line("", of_all(&Request::is_late)),
        Symptom::Misses => {
            chart("prefix miss rate").line("", percentages(run, &|request| request.is_miss, &Request::is_completed))
        }
        Symptom::EarlyRejections => chart("early rejections").line("", of_all(&Request::is_rejected_early)),
        Symptom::Starved(tenant) => {
            // One tenant sends only a few requests a minute, so its points cover longer periods.
            let on_time = |requests: &[Request]| {
                100.0 * share(requests, &Request::is_on_time, &|request| request.tenant == tenant)
            };
            chart("requests on time")
                .line(format!("tenant {tenant}"), points(run, SLICE * 3, &on_time))
                .line("all tenants", of_all(&Request::is_on_time))
        }
    };
    let Setup { warm_up, cold_start, crashed, hot_share, replicas, .. } = run.setup;
    if crashed > 0 {
        let end = (warm_up + cold_start).min(run.setup.end());
        chart = chart.shade(
            warm_up.as_secs(),
            end.as_secs(),
            format!("{crashed} of {replicas} replicas down"),
        );
    } else if hot_share > 0.0 {
        chart = chart.shade(warm_up.as_secs(), run.setup.end().as_secs(), "hot tenant");
    }
    let starts_with_fault = run.setup.has_fault() && run.measured_from() == warm_up;
    if !starts_with_fault && run.measured_from() > Time::ZERO {
        chart = chart.mark(run.measured_from().as_secs(), "measured from here");
    }
    chart.limit(run.symptom.limit_name(), run.limit)
}

fn percentages(run: &Run, counted: Test<'_>, among: Test<'_>) -> Vec<(f64, f64)> {
    points(run, SLICE, &|requests| 100.0 * share(requests, counted, among))
}

fn points(run: &Run, length: Time, measure: &dyn Fn(&[Request]) -> f64) -> Vec<(f64, f64)> {
    let point = |(from, to): (Time, Time)| ((from + length / 2).as_secs(), measure(run.between(from, to)));
    windows(Time::ZERO, run.setup.end(), length, length)
        .map(point)
        .collect()
}
