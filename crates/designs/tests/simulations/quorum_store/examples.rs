//! How the example for a failure is recorded and chosen.

use crate::reports::failure;
use design_kit::testing::assert_recording_changes_nothing;
use designs::quorum_store::internal::{Entry, Merge, Write, is_cause};
use designs::quorum_store::operate::{clock_skew, partition, steady_state};
use designs::quorum_store::policy::{Answer, Keep, Observation, Policy, Version};
use designs::quorum_store::rules::{self, Rule};
use judge::replay::Replay;
use judge::verdict::TestId;
use judge::{at_most, capture, percent};
use sim::{Time, ms};

#[test]
fn recording_changes_no_measurement() {
    let rule = || -> Answer { Box::new(Rule { merge: rules::Merge::LastWriteWins, repair_after: ms(0) }) };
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

/// Checks ancestry in one direction only. Its first failing run has no example.
struct OneSidedAncestry;

impl Policy for OneSidedAncestry {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.has_seen(second) {
            Keep::First
        } else {
            Keep::Both
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.age > ms(200)
    }
}

#[test]
fn the_replay_shows_the_examples_run() {
    let trial = steady_state()
        .run(|| Box::new(OneSidedAncestry))
        .items_lost(at_most(percent(0.01)))
        .items_resurrected(at_most(percent(0.4)));
    let (report, example) = failure(|| trial.assert_passes());
    assert_eq!((report.evidence.failing_seeds[0], example.seed), (2, 3));
    assert!(report.replay.contains("--seed 3 "), "{report}");

    // The page asks for a replay without naming a seed.
    let mut options = capture::Options::default();
    options.replay = true;
    let id = TestId { step: "step4_operate".into(), test: "it".into() };
    let replay = capture::run(id, options, || trial.assert_passes()).replay.unwrap();
    assert_eq!(
        serde_json::from_str::<Replay<serde_json::Value>>(&replay).unwrap().seed,
        3
    );
}
