//! Shows how many misses became queries, and how many of those refilled the cache.

use super::misses::Log;
use super::{Run, Symptom};
use crate::model::system::Slice;
use design_kit::example::{Event, duration};
use design_kit::format::{counted, grouped};
use figures::{About, TimeSeries, number};
use sim::Time;

pub(super) fn chart(run: &Run<'_>, log: &Log, about: About) -> TimeSeries {
    let rate = |count: fn(Slice) -> u64| run.points(&|second| count(run.counts(second)) as f64);
    let (misses, queries) = (rate(|counts| counts.missed), rate(|counts| counts.queries));
    let fills = run.points(&|second| log.fills(second) as f64);
    let is_overloaded = run.failed.evidence.totals.span(run.period.0, run.period.1).timeouts > 0;
    let chart = TimeSeries::new(about, "refilling the cache (per s)", "");
    match run.symptom {
        Symptom::Duplicates => chart
            .line("queries", queries)
            .line("duplicates", rate(|counts| counts.duplicates)),
        Symptom::Retries | Symptom::Repeats => chart.line("queries", queries).line("misses", misses),
        _ if is_overloaded => chart
            .line("queries", queries)
            .line("results stored", fills)
            .limit("database capacity", run.system.capacity()),
        _ => chart.line("misses", misses).line("results stored", fills),
    }
}

/// One second of the chart, in words.
pub(super) fn moment(run: &Run<'_>, log: &Log, second: Time) -> Event {
    let counts = run.counts(second);
    let text = format!(
        "in 1 s, {} of {} miss, and the cache stores {}; the database gets {} queries/s",
        grouped(counts.missed),
        counted(counts.requests, "request"),
        counted(log.fills(second), "result"),
        grouped(counts.queries),
    );
    if counts.timeouts == 0 {
        return Event::new(second, text);
    }
    let capacity = number(run.system.capacity(), 0, "");
    Event::new(second, format!("{text} and can run {capacity}")).then(&format!(
        "{}/s time out after {}{}",
        grouped(counts.timeouts),
        duration(run.system.timeout),
        if run.system.stores_late_results {
            ""
        } else {
            ", and a late result is discarded"
        }
    ))
}
