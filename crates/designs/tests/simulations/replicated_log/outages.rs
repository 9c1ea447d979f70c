//! The test that takes a policy through made-up outages.

use designs::replicated_log::operate::repeated_long_outages;
use designs::replicated_log::{Answer, Election, Settings};

const SAFE: Settings = Settings { election: Election::Eligible, ..Settings::RECOMMENDED };

#[test]
fn eligible_leader_replicas_pass() {
    assert!(repeated_long_outages(|| Box::new(SAFE)).passed);
}

#[test]
fn each_kind_of_mistake_is_named() {
    let says = |answer: fn() -> Answer, expected| {
        let report = repeated_long_outages(answer);
        assert!(!report.passed && report.observed.contains(expected), "{report}");
    };
    says(
        || Box::new(Settings { election: Election::Unclean, ..SAFE }),
        "immediately, this policy elected",
    );
    says(|| Box::new(Settings::RECOMMENDED), "elected no leader");
    says(|| Box::new(Settings { min_in_sync: 1, ..SAFE }), "only the leader");
}
