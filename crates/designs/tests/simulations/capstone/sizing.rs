//! What is calculated rather than simulated: sizes, prices and the utilisation limit.

use designs::capstone::prices::out_to_the_internet;
use designs::capstone::rule::utilisation_limit;
use designs::capstone::sizing::{BUSY, World, designs_in_brief};
use designs::capstone::{Choice, Dollars, Fault, Plan, Proposal};
use judge::verdict::Kind;

#[test]
fn the_proposals_meet_the_utilisation_limit_with_warm_caches() {
    let w = World::default();
    for c in designs_in_brief() {
        let suited = w.suited(c.proposal);
        assert_eq!(suited.partitions, c.partitions);
        assert!((w.busy(&suited, c.proposal.bought_for()) - BUSY).abs() < 0.01);
        let [operations, bytes, bits] = w.currencies(&c);
        assert!(operations > 2.0 * bytes && operations > 2.0 * bits);
    }
    assert!(w.busy(&designs_in_brief()[0], Fault::Zone) > 1.5);
}

#[test]
fn history_and_traffic_match_a_manual_calculation() {
    let w = World::default();
    // 199 million scans a day of 500 bytes are 0.1 TB; 30 days are 3 TB.
    assert!((w.history(30.0).as_tb() - 2.99).abs() < 0.01);
    // 10 billion responses of 2 KB per day, for 30.4 days.
    assert!((w.answers_of_a_month() - 606_461.0).abs() < 1.0);
}

#[test]
fn egress_is_charged_tier_by_tier() {
    // 0.125 GB/s × 2.628 million s = 328,500 GB: 891 + 3,400 + 7,000 + 8,925.
    assert!((out_to_the_internet(328_500.0).0 - 20_216.0).abs() < 1.0);
    assert_eq!(out_to_the_internet(50.0), Dollars(0.0));
    assert!((out_to_the_internet(1_100.0).0 - 90.0).abs() < 1e-9);
}

fn plan<const DEPOTS: u32, const CUSTOMS: u32>() -> Plan {
    let choice = |proposal, partitions| Choice { proposal, partitions, cache_copies: 2 };
    Plan { depots: choice(Proposal::Regions, DEPOTS), customs: choice(Proposal::Zones, CUSTOMS) }
}

#[test]
fn the_proposals_meet_the_limit_with_no_partition_to_spare() {
    assert!(utilisation_limit(plan::<70, 70>).passed);
    assert!(!utilisation_limit(plan::<70, 69>).passed && !utilisation_limit(plan::<69, 70>).passed);
    assert!(
        !utilisation_limit(plan::<0, 70>).passed,
        "zero partitions have no capacity"
    );
}

#[test]
fn only_sizing_for_steady_state_shows_the_misconception() {
    let v = utilisation_limit(plan::<46, 70>).verdict;
    assert_eq!(v.belief.as_deref(), Some("the_rule_is_for_ordinary_days"));
    assert!(v.observed.contains("91.3%"), "{}", v.observed);
    let knobs = "fault=region seconds=120 partitions=46 cache_copies=2";
    assert!(v.replay.contains(knobs), "{}", v.replay);
    // A choice of 60 may come from counting each scan once instead of on both machines.
    for plan in [plan::<30, 70>, plan::<60, 70>, plan::<65, 70>] {
        let v = utilisation_limit(plan).verdict;
        assert_eq!((v.kind, v.belief), (Kind::Trade, None), "{}", plan().depots.partitions);
    }
}
