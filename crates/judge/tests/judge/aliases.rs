//! Names from earlier releases must behave like their replacements.
#![expect(deprecated)]

use super::edges::place;
use super::replay::overspent_trial;
use judge::claim::{Judged, Width, expectation};
use judge::formula::Formula;
use judge::patience::Patience;
use judge::verdict::{Kind, Verdict};
use judge::{scatter, stats};
use std::time::Duration;

const LEAVE_ONE_OUT: [f64; 4] = [97.0, 99.0, 101.0, 103.0];

#[test]
fn scatter_estimates_errors_like_stats() {
    assert_eq!(scatter::error(&LEAVE_ONE_OUT), 15_f64.sqrt());
    assert_eq!(
        scatter::told_apart(&LEAVE_ONE_OUT),
        stats::margin_of_error(&LEAVE_ONE_OUT)
    );
}

#[test]
fn scatter_tells_a_near_limit_from_a_distant_one() {
    for (limit, is_near) in [(99.0, true), (10.0, false)] {
        assert_eq!(scatter::has_the_benefit(100.0, limit, &LEAVE_ONE_OUT), is_near);
        assert_eq!(scatter::is_clear(100.0, limit, &LEAVE_ONE_OUT), !is_near);
    }
}

#[test]
fn patience_is_over_only_at_its_limit() {
    for (limit, is_over) in [(Duration::ZERO, true), (Duration::MAX, false)] {
        assert_eq!(Patience::with_ourselves(limit).is_over(), is_over);
        assert_eq!(Patience::with_process(std::process::id(), limit).is_over(), is_over);
    }
}

#[test]
#[should_panic(expected = "too slow")]
fn or_explain_rejects_a_failed_verdict() {
    let mut verdict = Verdict::fail("99-x", &place("alias"), Kind::Trade);
    verdict.observed = "too slow".into();
    verdict.or_explain();
}

#[test]
#[should_panic(expected = "is too small")]
fn or_explain_rejects_a_wrong_formula() {
    Formula::new("99-x", " s", "?")
        .expect("one case", || 2.0, 3.0, 0.1, &[])
        .or_explain();
}

#[test]
#[should_panic(expected = "your claim")]
fn or_explain_rejects_a_wrong_claim() {
    Judged::by("99-x", 6, place("alias"), || {
        expectation("p99", 1.0, 2.0, Width::Factor, 3.0)
    })
    .or_explain();
}

#[test]
#[should_panic(expected = "required: at most 8")]
fn or_explain_rejects_an_unmet_objective() {
    overspent_trial().or_explain();
}
