//! Tests that the summary blames what causes the downtime, and that the best change saves the most of it.

use super::advice::{applied, assert_advises, best_settings, changes, headline, precise_review, review, verdicts};
use super::losses::downtime;
use super::verdicts::{fixture, fixture_text};
use system_analyser::{Outcome, Review, System};

const TARGET: &str = "availability = '99.9%'";
const SINGLE_DB: &str = "component.db = { kind = 'store', replicas = 1, latency = '5 ms', availability = '99.99%' }";

/// A system in which api calls db, which is a minor single point of failure, and then `other`.
fn beside_a_single_database(top: &str, other: &str) -> System {
    let text = format!(
        "slo = '99% within 300 ms'\nload.rate = '100/s'\n{top}\n\
         component.api = {{ replicas = 2, concurrency = 8, latency = '5 ms', calls = ['db', 'other'] }}\n\
         {SINGLE_DB}\ncomponent.other = {{ {other} }}"
    );
    system_analyser::read(&text).unwrap()
}

#[track_caller]
fn assert_line(review: &Review, label: &str, expected: &str) {
    let said = headline(review, label);
    assert!(said.contains(expected), "{said}");
}

#[test]
fn missing_timeouts_outrank_a_standby_that_saves_less() {
    let before = review(&fixture("queue-without-timeout", ""));
    assert_line(
        &before,
        "Worst fault",
        "no `timeout` on call.api.cache, call.api.jobs and call.cache.db",
    );
    assert_line(&before, "Worst fault", ".replicas (3)");
    assert_line(&before, "Queue latency", "the default for component.jobs.slo");
    assert_advises(&before, "The availability target is missed.", "Set ");
    let (best, settings) = (&changes(&before)[0], best_settings(&before));
    for call in ["api.cache", "api.jobs", "cache.db"] {
        assert!(settings.contains(&format!("call.{call}.timeout")), "{settings}");
    }
    // With timeouts alone, db's responses can come too late to refill a cold cache.
    assert_eq!(best["can_stay_down"], false);
    let after = system_analyser::read(&applied(&fixture_text("queue-without-timeout"), best)).unwrap();
    assert_eq!(downtime(&verdicts(&after)).1, Outcome::Met);
}

#[test]
fn a_missing_timeout_is_named_and_set_whatever_the_callee() {
    let third_party = "kind = 'third party', latency = '5 ms', availability = '99.5%'";
    for (top, other) in [
        (TARGET.into(), "kind = 'store', latency = '5 ms'"),
        (format!("{TARGET}\ncall.api.other.share = '5%'"), third_party),
        (format!("{TARGET}\ncall.api.other.optional = true"), third_party),
        // Without a target, the hang still costs more than the database does.
        (String::new(), "replicas = 3, latency = '5 ms'"),
    ] {
        let review = review(&beside_a_single_database(&top, other));
        assert_line(&review, "Worst fault", "no `timeout` on call.api.other");
        assert_advises(&review, "other", "Set `timeout = \"100 ms\"` on call.api.other");
        assert!(!headline(&review, "Best change").contains("stay down"));
        let has_default_replicas = other.contains("store");
        assert_eq!(
            headline(&review, "Worst fault").contains("replicas (3)"),
            has_default_replicas
        );
    }
}

#[test]
fn a_change_that_saves_little_is_not_advised() {
    let required = "kind = 'third party', latency = '5 ms', availability = '99.5%'";
    assert_advises(
        &review(&beside_a_single_database(TARGET, required)),
        "Outages of other",
        "None of the standard changes meets the availability target or saves many failed or late requests. To cut \
         downtime, look for a way to serve requests while other is down",
    );
}

#[test]
fn errors_are_not_called_outages() {
    let flaky = "kind = 'third party', latency = '5 ms', error_rate = '0.3%', availability = '99.999%'";
    assert_advises(
        &review(&beside_a_single_database(TARGET, flaky)),
        "Steady-state errors cause 2.2 h",
        "Set `attempts = 2` and `retry_budget = \"10%\"` on call.api.other",
    );
}

#[test]
fn one_change_meets_both_the_latency_and_the_availability_target() {
    let system = beside_a_single_database(TARGET, "replicas = 3, latency = { p50 = '20 ms', p99 = '450 ms' }");
    assert_line(
        &precise_review(&system),
        "Best change",
        "meets the SLO for all requests and the availability target",
    );
}

#[test]
fn a_change_that_only_shifts_the_worst_risks_figure_does_not_address_it() {
    let tables = "[component]\napi = { replicas = 3, latency = '5 ms', calls = ['pay', 'geo'] }\n\
        pay = { kind = 'third party', latency = '5 ms', availability = '90%' }\n\
        geo = { kind = 'third party', latency = '5 ms', error_rate = '5%' }";
    let review = review(&super::system("90% within 300 ms", 20.0, tables));
    assert_advises(&review, "Outages of pay", "Set `attempts");
    assert_line(&review, "Best change", "It doesn't address the worst risk.");
}
