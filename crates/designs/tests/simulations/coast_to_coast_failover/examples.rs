//! How the example for a failure is recorded and chosen.

use design_kit::testing;
use designs::coast_to_coast_failover::internal::{Entry, last_overlap};
use designs::coast_to_coast_failover::operate::partition;
use designs::coast_to_coast_failover::policy::Site;
use designs::coast_to_coast_failover::rules::Timed;
use designs::coast_to_coast_failover::system::Span;
use designs::coast_to_coast_failover::trial::Candidate;
use sim::secs;

#[test]
fn recording_changes_no_measurement() {
    let settings = Timed { promote_after: secs(12), freeze_after: secs(8), max_lag: secs(5) };
    let answer = || Candidate { policy: Box::new(settings), chosen: None };
    testing::assert_recording_changes_nothing::<Entry, _, _>(partition(), &answer);
}

#[test]
fn a_split_brain_ends_when_the_first_coast_stops() {
    let span = |from, until| Span { from: secs(from), until: secs(until) };
    let east = [span(0, 10), span(50, 60)];
    assert_eq!(last_overlap(&east, &[span(5, 90)]), Some((Site::East, secs(60))));
    assert_eq!(last_overlap(&east, &[span(20, 55)]), Some((Site::West, secs(55))));
    assert_eq!(last_overlap(&east, &[span(10, 50)]), None);
}
