//! How the example for a failure is recorded and chosen.

use design_kit::testing::assert_recording_changes_nothing;
use designs::quorum_store::internal::{Entry, Merge, Write, is_cause};
use designs::quorum_store::operate::{clock_skew, partition};
use designs::quorum_store::policy::{Answer, Keep, Version};
use designs::quorum_store::rules::{self, Rule};
use sim::{Time, ms};

#[test]
fn recording_changes_no_measurement() {
    let rule = || -> Answer { Box::new(Rule { merge: rules::Merge::ByClock, repair_after: ms(0) }) };
    for scenario in [partition(), clock_skew()] {
        assert_recording_changes_nothing::<Entry, _, _>(scenario, &rule);
    }
}

fn version(changes: u128, items: u128) -> Version {
    Version::of(changes, items, Time::ZERO)
}

fn causes(update: Version, removes: bool, [first, second]: [Version; 2], keep: Keep) -> bool {
    let update = Write { coordinator: 0, version: update, item: 0b1, removes, succeeded: true, acks: 0b111 };
    is_cause(&Merge { coordinator: None, first, second, keep }, &update)
}

#[test]
fn only_the_merge_that_first_drops_an_item_causes_its_loss() {
    let add = version(0b1, 0b1);
    let concurrent = version(0b10, 0b10);
    assert!(causes(add, false, [add, concurrent], Keep::Second));
    assert!(!causes(add, false, [add, concurrent], Keep::Both));
    assert!(!causes(add, false, [add, version(0b11, 0b10)], Keep::Second));
}

#[test]
fn a_resurrection_by_a_concurrent_version_is_not_an_example() {
    let removal = version(0b11, 0);
    assert!(causes(removal, true, [removal, version(0b1, 0b1)], Keep::Both));
    assert!(!causes(removal, true, [removal, version(0b101, 0b101)], Keep::Both));
}
