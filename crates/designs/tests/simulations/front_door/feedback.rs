//! A verdict blames the right cause, and its example shows that beside the effect.

use super::scaled_down;
use crate::reports::{assert_opens_with, assert_shows, blames_the_fault, failure};
use designs::front_door::rules::EqualWeights;
use designs::front_door::{Fleet, Server, Weights, at_least, at_most, ms, operate, percent};

#[test]
fn a_slow_servers_traffic_is_shown_against_its_capacity() {
    let (_, example) = failure(|| {
        scaled_down(operate::eight_are_slow())
            .run(|| Box::new(EqualWeights))
            .error_rate(at_most(percent(3)))
            .assert_passes();
    });
    let labels = [
        "requests that your weights sent",
        "capacity when faulty: 10<",
        "error rate",
    ];
    assert_shows(&example, &labels, "can handle about 10");
}

/// Gives equal weights to the servers that pass a test, and none to the rest.
struct Only(fn(&Server, &Fleet) -> bool);

impl Weights for Only {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        f64::from(self.0(server, fleet))
    }
}

#[test]
fn using_too_few_servers_is_not_blamed_on_the_faulty_ones() {
    let trial =
        scaled_down(operate::three_fail()).run(|| Box::new(Only(|server, _| server.check_ok && server.number < 5)));
    let report = trial.success_rate(at_least(percent(45))).report();
    assert!(!blames_the_fault(&report));
    assert_opens_with(&report, "overloaded some healthy servers");
}

#[test]
fn a_brief_overload_is_blamed_rather_than_the_equal_weights_that_follow_it() {
    fn is_kept(server: &Server, fleet: &Fleet) -> bool {
        fleet.failing > 4.0 || 3.0 * server.errors <= server.answers
    }
    let (report, example) = failure(|| {
        scaled_down(operate::half_of_them_fail())
            .run(|| Box::new(Only(is_kept)))
            .latency_p99(at_most(ms(780)))
            .assert_passes();
    });
    assert_opens_with(&report, "overloaded some healthy servers");
    assert_shows(&example, &[], "10 servers each have under 1% of the total weight");
}

#[test]
fn rejections_are_explained_even_if_most_failures_are_errors() {
    let trial = scaled_down(operate::fault_spreads()).run(|| Box::new(Only(|_, fleet| fleet.failing < 14.0)));
    let report = trial.rejection_rate(at_most(percent(1))).report();
    assert!(blames_the_fault(&report));
    assert_opens_with(&report, "set every weight to zero");
}

#[test]
fn ejecting_slow_servers_is_not_described_as_using_them() {
    let trial = operate::eight_are_slow().run(|| {
        Box::new(Only(|server, fleet| {
            fleet.failing > 4.0 || server.mean_time.as_ms() <= 1.3 * fleet.mean_time.as_ms()
        }))
    });
    let report = trial.error_rate(at_most(percent(3))).report();
    assert!(
        !report.passed && !report.observed.contains("a faulty server"),
        "{report}"
    );
}
