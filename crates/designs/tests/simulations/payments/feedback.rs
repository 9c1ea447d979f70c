//! What the operate step tells a learner about a policy.

use designs::payments::hours;
use designs::payments::internal::format_duration;
use designs::payments::operate::made_up_payments;
use designs::payments::rules::CheckFirst;
use sim::secs;

#[test]
fn only_the_units_that_are_needed_appear() {
    let texts = [0, 30, 120, 85_501, 90_000].map(|seconds| format_duration(secs(seconds)));
    assert_eq!(texts, ["0 s", "30 s", "2 min", "23 h 45 min 1 s", "25 h"]);
}

#[test]
fn a_margin_must_cover_the_longest_delay() {
    // `CheckFirst` searches from an hour before the retention that it assumes.
    let first_violation = made_up_payments().first_violation;
    let with_margin = |margin| first_violation(&|| Box::new(CheckFirst { retention: hours(25) - margin }));
    assert!(with_margin(secs(60)).is_none());
    let violation = with_margin(secs(59)).unwrap().violation.observed;
    assert!(violation.contains("while the retry was in flight"), "{violation}");
}

#[test]
fn a_policy_must_not_overestimate_the_retention() {
    // The provider in the brief keeps a key for 24 hours.
    let first_violation = made_up_payments().first_violation;
    let assuming = |retention| first_violation(&|| Box::new(CheckFirst { retention }));
    assert!(assuming(hours(24)).is_none());
    let violation = assuming(hours(26)).unwrap().violation.observed;
    assert!(
        violation.contains("24 h 1 min") && violation.contains("an expired key"),
        "{violation}"
    );
}
