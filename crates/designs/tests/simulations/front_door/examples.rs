//! How the example for a failure is recorded and chosen.

use design_kit::testing::assert_recording_changes_nothing;
use designs::front_door::internal::{Entry, typical_second};
use designs::front_door::operate;
use designs::front_door::rules::EqualWeights;

#[test]
fn recording_changes_no_measurement() {
    assert_recording_changes_nothing::<Entry, _, _>(operate::fault_spreads(), &|| Box::new(EqualWeights));
}

#[test]
fn the_typical_second_is_the_median_of_the_harm() {
    let harm = [90, 50, 0, 40, 30, 0];
    assert_eq!(typical_second(1..6, &|second| harm[second]), Some(3));
    assert_eq!(typical_second(5..6, &|second| harm[second]), None);
}
