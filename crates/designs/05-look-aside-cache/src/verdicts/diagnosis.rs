//! Describes a failing policy's runs, for a verdict that names no misconception.

use crate::model::system::{Slice, System, Totals, ratio};
use crate::verdicts::probes::Probes;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::fraction;
use figures::number;
use sim::{Time, secs};

/// The length of a window in a series.
const WINDOW: Time = secs(5);
/// A summary quotes only this many of the largest shares, so that the main one stands out.
const MAX_SHARES: usize = 3;

/// Formats a count from pooled runs as its mean per run.
pub(crate) fn per_run(count: u64, totals: &Totals) -> String {
    number(ratio(count, totals.runs), 0, "")
}

/// Reports what the policy sent to the database, and what became of the requests that missed.
pub(crate) fn summary(system: &System, totals: &Totals, probes: &Probes) -> String {
    let counts = totals.span(system.measured_period.0, system.measured_period.1);
    let mut shares = Vec::new();
    let mut report = |count, total, what: &str| {
        let share = ratio(count, total);
        if share >= 0.02 {
            shares.push((share, format!("{} of {what}", fraction(share))));
        }
    };
    let Slice { queries, missed, .. } = counts;
    report(
        counts.duplicates,
        queries,
        "queries were for a key that was already being fetched",
    );
    report(counts.retries, queries, "queries were immediate retries");
    report(counts.timeouts, queries, "queries timed out");
    report(
        counts.rejected,
        missed,
        "misses failed immediately, with no entry to serve",
    );
    report(
        counts.failed_with_entry,
        missed,
        "misses were failed although there was a stale entry",
    );
    report(
        counts.waited_without_query,
        missed,
        "misses waited when no query for their key was in flight",
    );
    report(counts.deleted, missed, "misses led to the entry being deleted");
    report(counts.stale, missed, "misses were served an entry more than 10 s stale");
    shares.sort_by(|a, b| b.0.total_cmp(&a.0));

    let mut parts = Vec::new();
    let unreached_limit = probes
        .query_limit
        .filter(|limit| *limit as usize > totals.peak_in_flight);
    if let Some(limit) = unreached_limit.filter(|_| counts.timeouts > 0) {
        parts.push(format!(
            "if asked about a key with no entry, your policy would keep querying until {} were in flight",
            number(f64::from(limit), 0, "")
        ));
    }
    parts.push(format!(
        "the number of queries in flight peaked at {}",
        number(totals.peak_in_flight as f64, 0, "")
    ));
    parts.extend(shares.into_iter().take(MAX_SHARES).map(|(_, text)| text));
    parts.join("\n")
}

/// A question about the main reason why requests failed, if the runs show one.
pub(crate) fn failure_question(system: &System, totals: &Totals) -> Option<&'static str> {
    let counts = totals.span(system.measured_period.0, system.measured_period.1);
    let could_complete = system.capacity() * (system.measured_period.1 - system.measured_period.0).as_secs();
    let explains_failures = |count: u64| 2 * count > counts.requests - counts.succeeded;
    if ratio(counts.timeouts, counts.queries) > 0.1 {
        Some("how long does the last query you admit wait for its result, compared with the timeout?")
    } else if explains_failures(counts.failed_with_entry) {
        Some("which of the failed requests could be served without another query?")
    } else if ratio(counts.duplicates, counts.queries) > 0.1 {
        Some("how many of your queries fetch a key that is already on its way?")
    } else if explains_failures(counts.waited_without_query) {
        Some("when a request waits, which query is it waiting for?")
    } else if explains_failures(counts.rejected) && totals.peak_in_flight <= 2 * system.concurrency {
        Some("if you admitted more queries, how long would they wait at the database, compared with the timeout?")
    } else if explains_failures(counts.rejected) && ratio(counts.queries, totals.runs) < 0.5 * could_complete {
        Some("while your policy was rejecting requests, how much of the database's capacity was idle?")
    } else if explains_failures(counts.rejected) {
        Some("which of the requests you reject could have waited for a result instead?")
    } else {
        None
    }
}

/// The series to compare with a passing policy's. The number in flight is left out, because it reveals the limit.
pub(crate) fn series(system: &System, totals: &Totals) -> Vec<Series> {
    // The success rate is much noisier while cold nodes refill.
    let success_margin = if system.cold_nodes > 0 { 3.0 } else { 0.4 };
    let share = |name, worse, of: fn(Slice) -> f64| {
        let signal = Signal { name, unit: "%", decimals: 1, worse };
        signal.over_time(system.measured_period, WINDOW, |from, to| {
            100.0 * of(totals.span(from, to))
        })
    };
    vec![
        share("the share of queries that were duplicates", Worse::HigherBy(5.0), |s| {
            ratio(s.duplicates, s.queries)
        })
        .explaining(&[
            "success_rate",
            "recovery_time",
            "success_after_outage",
            "queries",
            "duplicate_queries",
        ]),
        share("the share of queries that timed out", Worse::HigherBy(10.0), |s| {
            ratio(s.timeouts, s.queries.max(s.timeouts))
        })
        .explaining(&["success_rate", "recovery_time", "success_after_outage", "queries"]),
        share("the success rate", Worse::LowerBy(success_margin), |s| {
            ratio(s.succeeded, s.requests)
        })
        .explaining(&["success_rate", "recovery_time", "success_after_outage"]),
        share("the share of responses that were stale", Worse::HigherBy(1.0), |s| {
            ratio(s.stale, s.requests)
        })
        .explaining(&["stale_responses", "stale_after_outage"]),
    ]
}
