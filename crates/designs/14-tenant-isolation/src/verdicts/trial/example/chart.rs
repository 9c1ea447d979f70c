//! Charts the cause of a failure, and the quantity that the unmet objective limits.

use super::load::Load;
use super::tally::{Counts, Fate};
use super::{Case, Run, Symptom, name_workers};
use crate::model::system::{Fault, SERVICE_TIME, TIMEOUT};
use figures::{About, TimeSeries};
use std::ops::Range;

/// The seconds that a point covers for one regular tenant, which sends only a few requests a second.
const TENANT_STEP: usize = 3;

/// Who held the workers that the quoted request needed, or how many requests never reached one.
pub(super) fn cause(run: &Run, case: &Case<'_>, about: About) -> TimeSeries {
    if case.fate == Fate::Misrouted {
        let misrouted = percentages(run, case.subjects, |counts| counts.of(Fate::Misrouted));
        return TimeSeries::new(about, "requests sent to a crashed worker", "%").line("", misrouted);
    }
    let workers = case.workers();
    let line = |measure: fn(Load) -> f64| points(run, 1, &|seconds| measure(run.tally.loads.of(&workers, seconds)));
    let chart = TimeSeries::new(about, format!("mean in flight at {}", name_workers(&workers)), "");
    let chart = if run.tally.loads.of(&workers, run.seconds()).mean_new_in_flight() > 0.0 {
        chart
            .line(
                "regular tenants",
                line(|load| load.mean_in_flight() - load.mean_new_in_flight()),
            )
            .line("new tenants", line(Load::mean_new_in_flight))
    } else {
        chart.line("", line(Load::mean_in_flight))
    };
    match case.fate {
        Fate::TimedOut => chart.limit("timeouts from about", TIMEOUT.as_secs() / SERVICE_TIME.as_secs()),
        _ => chart,
    }
}

pub(super) fn effect(run: &Run, tenants: &[usize], about: About) -> TimeSeries {
    let successes = |about, whose: &str, minimum: f64| {
        let line = percentages(run, tenants, Counts::succeeded);
        // On an axis from zero, 98% would look the same as a minimum of 99%.
        let lowest = line.iter().map(|(_, rate)| *rate).fold(minimum, f64::min);
        let floor = [95.0, 90.0, 80.0, 50.0].into_iter().find(|floor| *floor < lowest);
        TimeSeries::new(about, format!("{whose} success rate"), "%")
            .line("", line)
            .range(floor.unwrap_or(0.0), 100.0)
            .limit("minimum", minimum)
    };
    let chart = match run.symptom {
        Symptom::Latency(limit) => TimeSeries::new(about, "regular tenants' p99 latency", "ms")
            .line(
                "",
                points(run, 1, &|seconds| {
                    run.tally.p99(seconds).map_or(f64::NAN, |p99| p99.as_ms())
                }),
            )
            .limit("limit", limit.as_ms()),
        Symptom::Goodput(minimum) => TimeSeries::new(about, "the tenant's goodput", "requests/s")
            .line(
                "",
                points(run, 1, &|seconds| counts(run, tenants, seconds).succeeded() as f64),
            )
            .limit("minimum", minimum),
        Symptom::TenantFailures(minimum) => successes(about, "the tenant's", minimum as f64),
        Symptom::NewFailures(minimum) => successes(about, "the new tenant's", minimum),
        Symptom::Failures(minimum) => successes(about, "regular tenants'", minimum),
        Symptom::Shortfall { achievable, points } => successes(about, "regular tenants'", achievable - points),
    };
    let fault = match run.system.fault {
        Fault::None => return chart,
        Fault::Poison => "poison",
        Fault::Flood => "new traffic",
        Fault::Hardware => "hardware failure",
    };
    let period = &run.tally.start.period;
    chart.shade(period.start.as_secs(), period.end.as_secs(), fault)
}

/// A share of these tenants' requests over time. It is NaN, and so not drawn, while they send none.
fn percentages(run: &Run, tenants: &[usize], part: fn(Counts) -> u64) -> Vec<(f64, f64)> {
    let step = match run.symptom {
        Symptom::TenantFailures(_) => TENANT_STEP,
        _ => 1,
    };
    points(run, step, &|seconds| {
        let counts = counts(run, tenants, seconds);
        100.0 * part(counts) as f64 / counts.arrived() as f64
    })
}

fn counts(run: &Run, tenants: &[usize], seconds: Range<usize>) -> Counts {
    let timelines = tenants.iter().map(|tenant| &run.tally.tenants[*tenant].timeline);
    Counts::sum(
        timelines
            .flat_map(|timeline| timeline.iter().take(seconds.end).skip(seconds.start))
            .copied(),
    )
}

fn points(run: &Run, step: usize, measure: &dyn Fn(Range<usize>) -> f64) -> Vec<(f64, f64)> {
    let end = run.seconds().end;
    let point = |from: usize| ((from + end.min(from + step)) as f64 / 2.0, measure(from..from + step));
    (0..end).step_by(step).map(point).collect()
}
