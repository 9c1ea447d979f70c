//! A verdict blames the right cause, and its example shows that beside the effect.

use super::scaled_down;
use crate::reports::{assert_opens_with, assert_shows, blames_the_fault, failure};
use designs::look_aside_cache::rules::{Coalescing, NoCoalescing};
use designs::look_aside_cache::{
    Answer, Observation, OnError, OnMiss, Policy, at_least, at_most, operate, percent, secs,
};

#[test]
fn an_overloaded_database_is_shown_to_refill_nothing() {
    let (_, example) = failure(|| {
        scaled_down(operate::four_cold_nodes())
            .run(|| Box::new(Coalescing::LEASE))
            .recovery_time(at_most(secs(20)))
            .assert_passes();
    });
    let labels = ["results stored", "database capacity 20<", "requests that failed"];
    assert_shows(&example, &labels, "the cache stores 0 results");
}

struct Always(OnMiss);

impl Policy for Always {
    fn on_miss(&mut self, _: &Observation) -> OnMiss {
        self.0
    }

    fn on_error(&mut self, _: &Observation) -> OnError {
        OnError::GiveUp
    }
}

#[test]
fn a_cache_that_was_never_healthy_does_not_blame_the_restart() {
    let trial = scaled_down(operate::four_cold_nodes()).run(|| Box::new(Always(OnMiss::Reject)));
    let report = trial.recovery_time(at_most(secs(20))).report();
    assert!(!blames_the_fault(&report));
    assert_opens_with(&report, "sent no queries");
}

#[test]
fn failures_that_need_the_outage_are_blamed_on_it() {
    let trial = scaled_down(operate::database_outage()).run(|| Box::new(Always(OnMiss::Fetch)));
    assert!(blames_the_fault(&trial.success_rate(at_least(percent(99.5))).report()));
}

#[test]
fn a_day_long_outage_quotes_the_error_that_failed_a_request() {
    let (report, example) = failure(|| {
        operate::day_long_outage()
            .run(|| Box::new(Always(OnMiss::Fetch)))
            .assert_passes();
    });
    assert!(
        report.observed.contains("had failed 501 of the last 501 requests"),
        "{report}"
    );
    assert_shows(&example, &["database"], "→ GiveUp\nthe request fails");
}

#[test]
fn a_day_long_outage_quotes_a_miss_that_refreshed_nothing() {
    let (report, example) = failure(|| {
        operate::day_long_outage()
            .run(|| Box::new(Always(OnMiss::ServeStale)))
            .assert_passes();
    });
    assert!(
        report.observed.contains("had not refreshed 20 of the 20 keys"),
        "{report}"
    );
    assert_shows(&example, &["database"], "have sent no query");
}

#[test]
fn a_made_up_outage_stops_once_retries_flood_the_database() {
    let (report, example) = failure(|| {
        operate::day_long_outage()
            .run(|| Box::new(NoCoalescing { after: OnError::Retry }))
            .assert_passes();
    });
    assert!(report.observed.contains("more than 500 queries"), "{report}");
    assert_shows(&example, &["database"], "still being retried");
}

#[test]
fn a_failed_request_is_either_rejected_or_kept_waiting() {
    // Entries expire on the warm nodes, so some misses have a stale entry and some don't.
    let shares = |answer: fn() -> Answer| {
        let trial = scaled_down(operate::four_cold_nodes())
            .run(answer)
            .success_rate(at_least(percent(0)));
        let objectives = trial.measure_failed_requests().report().objectives;
        (100.0 - objectives[0].value, objectives[1].value, objectives[2].value)
    };
    let (failed, rejected, waited) = shares(|| Box::new(Always(OnMiss::Reject)));
    assert!(failed > 10.0 && (failed - rejected).abs() < 1e-9 && waited == 0.0);
    let (failed, rejected, waited) = shares(|| Box::new(Always(OnMiss::Wait)));
    assert!(failed > 10.0 && (failed - waited).abs() < 1e-9 && rejected == 0.0);
}
