//! The checks of the calculate and attack steps.

use design_kit::testing;
use designs::photo_store::calculate::{Bottleneck, bottleneck};
use designs::photo_store::internal::{attack_lab_settings, attack_replay, attack_world, validate_attack};
use designs::photo_store::lab::LAB;
use designs::photo_store::{Attack, Resource, kb, percent, tb};

/// Comparing only some of the pairs finds the largest value for some orderings but not for others.
#[test]
fn every_ordering_is_checked_and_the_verdict_names_the_resource() {
    use Resource::{Memory, Operations, Space};
    let pairwise: [Bottleneck; 4] = [
        |n| {
            if n.space > n.operations {
                Space
            } else if n.operations > n.memory {
                Operations
            } else {
                Memory
            }
        },
        |n| {
            if n.memory > n.space {
                Memory
            } else if n.space > n.operations {
                Space
            } else {
                Operations
            }
        },
        |n| {
            if n.operations > n.memory {
                Operations
            } else if n.space > n.memory {
                Space
            } else {
                Memory
            }
        },
        |n| {
            if n.operations > n.space {
                Operations
            } else if n.space > n.memory {
                Space
            } else {
                Memory
            }
        },
    ];
    for f in pairwise {
        let verdict = bottleneck(f);
        assert!(!verdict.passed && verdict.misconception.is_none(), "{verdict}");
        assert!(
            verdict.observed.contains("you named ") && verdict.instead.contains("unmet"),
            "{verdict}"
        );
    }
    let verdict = bottleneck(|n| if n.space >= n.operations { Space } else { Operations });
    assert_eq!(verdict.misconception.as_deref(), Some("memory_never_decides"));
}

#[test]
fn an_attack_can_be_replayed_and_opened_in_the_lab() {
    let attack = Attack { image: kb(8), requests_per_second: 15_000.0, edge_hits: percent(80) };
    testing::assert_replay_is_complete(&attack_replay(&attack, 2));
    testing::assert_lab_accepts(&LAB, &attack_lab_settings(&attack));
    assert_eq!(attack_world(&attack).images * attack.image, tb(36));
    assert!(validate_attack(&Attack { edge_hits: percent(50), ..attack }).is_err());
}
