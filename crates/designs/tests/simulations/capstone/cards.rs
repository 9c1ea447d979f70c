//! The attack step's fault cards.

use design_kit::testing;
use designs::capstone::attack::{CURRENT_AFTER, PLAYED, PROMISED};
use designs::capstone::internal::{Results, measure, replay, scaled, scenarios, validate};
use designs::capstone::lab::LAB;
use designs::capstone::sizing::{World, designs_in_brief};
use designs::capstone::{Card, Fault, percent, trial};

#[test]
fn a_card_can_be_replayed_and_opened_in_the_lab() {
    let card = Card { fault: Fault::NetworkPartition, seconds: 130, load: percent(50) };
    testing::assert_replay_is_complete(&replay(&card, 2));
    // If the run ends before the views catch up, the replay says so.
    let late = replay(&Card { load: percent(89), seconds: 180, ..card }, 1).facts.rows;
    let old = late
        .iter()
        .find(|row| row[0] == "Time views stay stale after the fault")
        .unwrap();
    assert_eq!(old[1..], ["0\u{202f}s", "at least 80\u{202f}s"]);
    testing::assert_lab_accepts(&LAB, &trial::lab(&scenarios(&card)[0]));
    assert!(validate(&Card { seconds: 90, ..card }).is_err());
    assert!(validate(&Card { load: percent(120), ..card }).is_err());
}

#[test]
fn both_proposals_meet_the_slo_at_the_highest_load_without_a_fault() {
    let steady = Card { fault: Fault::Nothing, seconds: 180, load: percent(125) };
    assert!(measure(&steady).iter().all(Results::meets_slo));
}

/// A zone outage of any length overloads B's first region at a lower load than it overloads A.
#[test]
fn a_zone_outage_breaks_b_before_a() {
    for seconds in [120, 180] {
        let [a, b] = measure(&Card { fault: Fault::Zone, seconds, load: percent(55) });
        assert!(a.meets_slo() && !b.meets_slo(), "{seconds} s: {a:?} {b:?}");
    }
}

/// The load at which B starts to miss the SLO can be calculated. At 0.85× and 1.25× that load, the results are at
/// least 20% away from the limits.
#[test]
fn b_fails_at_the_calculated_load() {
    let world = World::default();
    let [_, b] = designs_in_brief();
    let region = 1.0 / world.busy(&b, Fault::Region);
    let limit = CURRENT_AFTER.as_secs();
    let partition = |seconds: u64| world.apply * limit / (world.scans * (seconds as f64 / 2.0 + limit));
    for (fault, seconds, load) in [
        (Fault::Region, 120, region),
        (Fault::Region, 180, region),
        (Fault::NetworkPartition, 120, partition(120)),
        (Fault::NetworkPartition, 180, partition(180)),
    ] {
        let card = Card { fault, seconds, load: percent(load * 100.0) };
        let [low, high] = PLAYED.map(|factor| measure(&scaled(&card, factor)));
        // The fraction of each limit that is used.
        let used = |results: &Results| {
            [
                (1.0 - results.read_success()) / (1.0 - PROMISED),
                results.catch_up() / limit,
            ]
        };
        assert!(used(&low[1]).iter().all(|u| *u < 0.8), "{card:?} {low:?}");
        assert!(used(&high[1]).iter().any(|u| *u > 1.2), "{card:?} {high:?}");
        let a = if fault == Fault::NetworkPartition {
            &high[0]
        } else {
            &low[0]
        };
        assert_eq!(a.meets_slo(), fault == Fault::NetworkPartition, "{card:?} {a:?}");
    }
}
