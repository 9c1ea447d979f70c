//! A verdict blames the right cause, and its example shows that beside the effect.

use super::scaled_down;
use crate::reports::{assert_opens_with, assert_shows, blames_the_fault, failure, quoted_call};
use designs::retry_storm::rules::{NeverRetry, RetryUpTo};
use designs::retry_storm::{Configuration, Settings, UNBOUNDED, choose};
use designs::retry_storm::{Gate, Next, Observation, Policy, at_least, at_most, operate, percent, secs};

#[test]
fn a_slow_recovery_shows_the_queue_and_a_retry_that_added_to_it() {
    let (_, example) = failure(|| {
        scaled_down(operate::dependency_stalls())
            .run(|| Box::new(RetryUpTo { budget: percent(20), ..RetryUpTo::without_backoff(4) }))
            .recovery_time(at_most(secs(140)))
            .assert_passes();
    });
    assert_shows(
        &example,
        &["work queued at the dependency", "timeout 1"],
        "of work, and the timeout is 1 s",
    );
    assert!(quoted_call(&example).text.contains("→ Retry"), "{:#?}", example.events);
}

#[test]
fn a_failure_without_a_queue_shows_the_policys_decisions() {
    let (_, example) = failure(|| {
        operate::some_attempts_lost()
            .run(|| Box::new(NeverRetry))
            .success_rate(at_least(percent(99.5)))
            .assert_passes();
    });
    assert_shows(
        &example,
        &["Retry<", "GiveUp<"],
        "returns Retry 0 times, GiveUp 239 times",
    );
}

/// Rejects a tenth of the requests, however healthy the dependency is.
struct AlwaysSheds;

impl Policy for AlwaysSheds {
    fn may_send(&mut self, seen: &Observation) -> Gate {
        if seen.random < 0.1 { Gate::Reject } else { Gate::Send }
    }

    fn on_failure(&mut self, _: &Observation) -> Next {
        Next::GiveUp
    }
}

#[test]
fn constant_shedding_is_not_blamed_on_the_stall_or_on_a_lack_of_retries() {
    let trial = scaled_down(operate::dependency_stalls()).run(|| Box::new(AlwaysSheds));
    let report = trial.recovery_time(at_most(secs(140))).report();
    assert!(!blames_the_fault(&report));
    assert_opens_with(&report, "rejected requests without sending them");
}

/// Retries every failure after a pause, so the retries outlast a burst of errors.
struct Persistent;

impl Policy for Persistent {
    fn on_failure(&mut self, _: &Observation) -> Next {
        Next::Retry(secs(3))
    }
}

#[test]
fn a_storm_after_an_error_burst_is_not_blamed_on_a_lack_of_retries() {
    let trial = scaled_down(operate::error_burst()).run(|| Box::new(Persistent));
    let report = trial.recovery_time(at_most(secs(80))).report();
    assert!(blames_the_fault(&report));
    assert_opens_with(&report, "kept retrying against an overloaded dependency");
}

#[test]
fn runs_that_never_recover_are_counted() {
    let trial = scaled_down(operate::dependency_stalls()).run(|| Box::new(RetryUpTo::without_backoff(4)));
    let report = trial.recovery_time(at_most(secs(140))).report();
    let count = format!("all {} runs ended without recovery", report.runs);
    assert!(report.observed.contains(&count), "{report}");
}

#[test]
fn a_made_up_burst_quotes_the_retries_that_multiplied_the_load() {
    let (report, example) = failure(|| {
        operate::late_and_long_faults()
            .run(|| Box::new(RetryUpTo::without_backoff(4)))
            .assert_passes();
    });
    assert_opens_with(&report, "sent 3,200 attempts for 800 requests");
    assert_shows(&example, &["dependency"], "→ Retry(0 s)");
}

#[test]
fn a_made_up_recovery_quotes_a_request_that_was_given_up() {
    let (report, example) = failure(|| {
        operate::late_and_long_faults()
            .run(|| Box::new(NeverRetry))
            .assert_passes()
    });
    assert_opens_with(&report, "hid 0 of the last");
    assert_shows(&example, &["dependency"], "→ GiveUp");
}

/// The warnings for a batch job with these attempts, retry budget and calls.
fn batch_warnings<const TRIES: u32, const BUDGET: u32, const CALLS: u32>() -> String {
    let batch = choose::batch();
    let trial = choose::Scenario { scenario: scaled_down(batch.scenario), ..batch }.run(|| {
        let (time_out, retry_limit) = (secs(30), percent(BUDGET));
        let batch = Settings { queue: UNBOUNDED, time_out, tries: TRIES, retry_limit, calls: CALLS };
        Configuration { checkout: batch, feed: batch, batch }
    });
    let report = trial.success_rate(at_least(percent(99))).report();
    assert!(report.passed, "{report}");
    report.warnings.concat()
}

#[test]
fn a_batch_job_is_warned_only_if_its_layers_multiply_attempts() {
    assert!(batch_warnings::<3, 100, 3>().contains("9 attempts per item"));
    assert_eq!(batch_warnings::<10, 100, 1>(), "");
    assert_eq!(batch_warnings::<3, 10, 5>(), "");
}
