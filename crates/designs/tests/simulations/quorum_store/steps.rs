//! The verdicts of the calculate and attack steps.

use design_kit::testing;
use designs::quorum_store::calculate::{MeanOfKth, mean_of_kth};
use designs::quorum_store::internal::{build_replay, describe_spread, run_both};
use designs::quorum_store::timeline::{self, Attack, LOST};
use models::quorum;
use sim::{Time, ms};

#[test]
fn an_ambiguous_mistake_names_no_misconception() {
    // Correct except for the last of three replies, where two known mistakes give the same value.
    let last: MeanOfKth = |n, k, mean| {
        let right = mean.scale(quorum::mean_of_kth(n, k));
        if (n, k) == (3, 3) { mean } else { right }
    };
    let v = mean_of_kth(last).verdict();
    assert!(!v.passed && v.misconception.is_none(), "{v}");
}

#[test]
fn a_verdict_counts_the_repaired_replicas() {
    let a = timeline::after(ms(2));
    let attack = |pause| Attack {
        write: [timeline::after(ms(5)), LOST, LOST],
        first: [a; 3],
        pause,
        second: [a; 3],
        clock_behind: Time::ZERO,
    };
    testing::assert_replay_is_complete(&build_replay(&attack(ms(1))));
    let instead = |attack: &Attack| {
        let [background, _] = run_both(attack);
        describe_spread(&background, background.reads[1].requested())
    };
    // The replies arrive after 10 + 1 + 2 ms, and the repairs 1 ms later.
    let late = instead(&attack(ms(20)));
    assert!(late.ends_with("reached 1 of the 3 replicas, and the first read's repairs had reached 2 more"));
    let simultaneous = instead(&attack(ms(0)));
    assert!(simultaneous.ends_with("and the first read's repairs had reached 2 more"));
    let reply_lost = instead(&Attack { first: [a, a, LOST], ..attack(ms(20)) });
    assert!(reply_lost.ends_with("and the first read's repairs had reached no others"));
}
