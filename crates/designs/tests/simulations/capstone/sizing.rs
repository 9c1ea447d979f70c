//! What is calculated rather than simulated: sizes, prices and the utilisation limit.

use designs::capstone::prices::egress;
use designs::capstone::rule::utilisation_limit;
use designs::capstone::sizing::{UTILISATION_LIMIT, World, as_proposed};
use designs::capstone::{Choice, Dollars, Fault, Plan, Proposal};
use judge::verdict::Kind;

#[test]
fn the_proposals_meet_the_utilisation_limit_with_warm_caches() {
    let w = World::default();
    for c in as_proposed() {
        let suited = w.smallest_sizing(c.proposal);
        assert_eq!(suited.partitions, c.partitions);
        assert!((w.utilisation(&suited, c.proposal.bought_for()) - UTILISATION_LIMIT).abs() < 0.01);
        let [operations, bytes, bits] = w.machines_by_resource(&c);
        assert!(operations > 2.0 * bytes && operations > 2.0 * bits);
    }
    assert!(w.utilisation(&as_proposed()[0], Fault::Zone) > 1.5);
}

#[test]
fn history_and_traffic_match_a_manual_calculation() {
    let w = World::default();
    // 199 million scans a day of 500 bytes are 0.1 TB; 30 days are 3 TB.
    assert!((w.history(30.0).as_tb() - 2.99).abs() < 0.01);
    // 10 billion responses of 2 KB per day, for 30.4 days.
    assert!((w.monthly_response_gb() - 606_461.0).abs() < 1.0);
}

#[test]
fn egress_is_charged_tier_by_tier() {
    // 0.125 GB/s × 2.628 million s = 328,500 GB: 891 + 3,400 + 7,000 + 8,925.
    assert!((egress(328_500.0).0 - 20_216.0).abs() < 1.0);
    assert_eq!(egress(50.0), Dollars(0.0));
    assert!((egress(1_100.0).0 - 90.0).abs() < 1e-9);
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
    assert_eq!(v.misconception.as_deref(), Some("the_rule_is_for_ordinary_days"));
    assert!(v.observed.contains("91.3%"), "{}", v.observed);
    let knobs = "fault=region seconds=120 partitions=46 cache_copies=2";
    assert!(v.replay.contains(knobs), "{}", v.replay);
    // A choice of 60 may come from counting each scan once instead of on both machines.
    for plan in [plan::<30, 70>, plan::<60, 70>, plan::<65, 70>] {
        let v = utilisation_limit(plan).verdict;
        assert_eq!(
            (v.kind, v.misconception),
            (Kind::Trade, None),
            "{}",
            plan().depots.partitions
        );
    }
}
