//! Checks that design 17 behaves as its chapter describes: neither proposal dominates, and one requirement decides
//! between them.

use super::shortened;
use designs::capstone::sizing::{World, as_proposed};
use designs::capstone::system::{BEFORE, DURING, PHASES, PartitionRun, Scenario, Totals};
use designs::capstone::{Card, Cards, Choice, DESIGN, Dollars, Fault, Plan, Proposal, at_most, ms, percent, secs};
use designs::capstone::{attack, choose};

fn scenario(choice: Choice, fault: Fault) -> Scenario {
    Scenario::new(choice, fault, 60)
}

fn run(s: &Scenario, seed: u64) -> Totals {
    PartitionRun::new(s, seed).finish().totals().swap_remove(DURING)
}

fn with_two_cache_replicas(proposal: Proposal) -> Choice {
    Choice { proposal, partitions: 70, cache_copies: 2 }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    for choice in as_proposed() {
        let s = scenario(choice, Fault::Zone);
        let [first, again, other] = [3, 3, 4].map(|seed| format!("{:?}", run(&s, seed)));
        assert_eq!(first, again);
        assert_ne!(first, other);
    }
}

#[test]
fn one_requirement_reverses_the_decision() {
    let [a, b] = Proposal::BOTH.map(with_two_cache_replicas);
    // Depots must keep scanning during a region outage.
    let acknowledged_in_outage = |c| run(&scenario(c, Fault::Region), 1).acknowledged();
    assert_eq!(acknowledged_in_outage(a), 0.0);
    // Half of the depots fail over after 30 of the 60 seconds.
    assert!(
        (acknowledged_in_outage(b) - 0.75).abs() < 0.03,
        "{}",
        acknowledged_in_outage(b)
    );
    // An officer's read sees the last acknowledged scan.
    let lag = |c| run(&scenario(c, Fault::Nothing), 1).visibility_lags.quantile(0.99);
    assert!(lag(a) < ms(10) && lag(b) > ms(500));
    // More machines fix neither weakness.
    let large = |p| Choice { partitions: 300, ..with_two_cache_replicas(p) };
    assert!(acknowledged_in_outage(large(Proposal::Zones)) < 0.01);
    assert!(lag(large(Proposal::Regions)) > ms(500));
}

#[test]
fn the_cheaper_proposal_changes_at_each_break_even_point() {
    let brief = World::default();
    let is_a_cheaper = |world: World| {
        let [a, b] = Proposal::BOTH.map(|proposal| world.annual_cost(&world.smallest_sizing(proposal)).0);
        a < b
    };
    let facts = (DESIGN.facts)();
    // Whether A is cheaper well below, just below, just above and well above the point.
    let around = |key: &str, expected: f64, world_with: &dyn Fn(f64) -> World| {
        let point = facts.iter().find(|fact| fact.key == key).unwrap().value;
        assert!((point / expected - 1.0).abs() < 0.05, "{key}: {point}");
        [0.5, 0.8, 1.25, 2.0].map(|factor| is_a_cheaper(world_with(point * factor)))
    };
    let by_cost = around("flip_hour", 45_400.0, &|cost| World {
        downtime_cost_per_hour: Dollars(cost),
        ..brief
    });
    assert_eq!(by_cost, [true, true, false, false]);
    let by_downtime = around("flip_away", 1.82, &|hours| World {
        region_downtime_hours: hours,
        ..brief
    });
    assert_eq!(by_downtime, [true, true, false, false]);
    let by_reads = around("flip_reads", 747_000.0, &|reads| World { reads, ..brief });
    assert_eq!(by_reads, [false, false, true, true]);
    for days in [1.0, 30.0, 400.0] {
        assert!(!is_a_cheaper(World { history_days: days, ..brief }), "{days}");
    }
}

#[test]
fn more_partitions_or_cache_replicas_raise_the_success_rate() {
    let base = as_proposed()[0];
    let read_success_rate = |c: Choice| run(&scenario(c, Fault::Zone), 2).read_success_rate();
    let baseline = read_success_rate(base);
    assert!(read_success_rate(Choice { partitions: 120, ..base }) > baseline);
    assert!(baseline < 0.9 && read_success_rate(Choice { cache_copies: 2, ..base }) > 0.985);
}

#[test]
fn losing_a_cache_also_fails_scans() {
    let [one, two] = [1, 2].map(|cache_copies| {
        let s = scenario(Choice { cache_copies, ..as_proposed()[0] }, Fault::Zone);
        run(&s, 1).acknowledged()
    });
    assert!(one < 0.8 && two > 0.9, "{one} {two}");
    assert!(World::default().utilisation(&as_proposed()[0], Fault::Zone) > 1.5);
}

#[test]
fn utilisation_matches_the_calculation_and_both_get_the_same_load() {
    let [a, b] = as_proposed().map(|choice| {
        let t = run(&scenario(choice, Fault::Nothing), 3);
        let expected = World::default().utilisation(&choice, Fault::Nothing);
        assert!(
            (t.utilisation() - expected).abs() < 0.03,
            "{choice:?}: {} against {expected}",
            t.utilisation()
        );
        assert!((t.hit_rate() - 0.9).abs() < 0.01 && t.failed == 0.0 && t.acknowledged() > 0.995);
        t
    });
    assert!((a.reads() / b.reads() - 1.0).abs() < 0.01);
    assert!((a.scans as f64 / b.scans as f64 - 1.0).abs() < 0.05);
}

#[test]
fn a_region_outage_strands_the_unshipped_scans() {
    let [a, b] = as_proposed().map(|choice| scenario(choice, Fault::Region));
    let stranded = PartitionRun::new(&Scenario { fault: Fault::Nothing, ..b }, 3).would_strand(b.from);
    assert!(stranded > 0.0);
    assert_eq!(PartitionRun::new(&b, 3).finish().stranded(), stranded);
    assert_eq!(PartitionRun::new(&a, 3).finish().stranded(), 0.0, "A has no log");
}

/// This holds however early the fault begins, and however long it delays the scans in flight.
#[test]
fn a_fault_does_not_affect_the_visibility_lag_before_it() {
    for fault in [Fault::Nothing, Fault::NetworkPartition, Fault::Region] {
        let s = Scenario::new(as_proposed()[1], fault, 120);
        let run = PartitionRun::new(&Scenario { end: s.until + secs(80), ..s }, 3).finish();
        let p99 = run.totals()[BEFORE].visibility_lags.quantile(0.99);
        assert!(p99 > ms(1_100) && p99 < ms(1_900), "{fault:?}: {p99:?}");
    }
}

#[test]
fn a_partition_makes_views_stale_and_a_login_outage_affects_both() {
    let [a, b] = as_proposed().map(|choice| run(&scenario(choice, Fault::NetworkPartition), 3));
    assert!(b.acknowledged() > 0.999 && b.read_success_rate() > 0.999);
    assert!(a.visibility_lags.quantile(0.99) < ms(10) && b.visibility_lags.quantile(0.99) > secs(30));
    for t in as_proposed().map(|choice| run(&scenario(choice, Fault::Login), 3)) {
        assert!(
            (t.read_success_rate() - 0.8).abs() < 0.01 && t.acknowledged() > 0.999,
            "{}",
            t.read_success_rate()
        );
    }
}

#[test]
fn cold_caches_warm_up_and_a_remote_replica_hides_them() {
    let read_success_rate = |choice| run(&scenario(choice, Fault::ColdCaches), 3).read_success_rate();
    let [a, b] = Proposal::BOTH.map(with_two_cache_replicas);
    assert!(read_success_rate(a) < 0.8 && read_success_rate(as_proposed()[1]) < 0.9 && read_success_rate(b) > 0.999);
    let night = scenario(a, Fault::ColdCaches);
    let night = Scenario { load: 0.3, end: night.until + secs(20), ..night };
    let run = PartitionRun::new(&night, 3).finish().totals();
    let [before, during, after] = [BEFORE, DURING, PHASES - 1].map(|phase| run[phase].hit_rate());
    assert!(during < before - 0.2 && after > during, "{before} {during} {after}");
}

#[test]
fn the_misconception_behind_excess_partitions_depends_on_the_caches() {
    let bill = |choice: fn() -> Plan| {
        let trial = shortened(choose::customs_at_peak()).run(choice);
        trial.bill_relative_to_b(at_most(percent(130))).verdict().misconception
    };
    fn plan(partitions: u32, cache_copies: u32) -> Plan {
        let customs = Choice { proposal: Proposal::Zones, partitions, cache_copies };
        Plan { depots: customs, customs }
    }
    assert_eq!(bill(|| plan(240, 1)).as_deref(), Some("a_cache_is_a_luxury"));
    // This is far more than any cache loss requires.
    assert_eq!(bill(|| plan(400, 1)).as_deref(), Some("more_is_safer"));
    assert_eq!(bill(|| plan(0, 1)), None);
}

#[test]
fn a_cards_verdict_names_the_proposal_that_it_breaks() {
    fn cards(fault: Fault, load: u32) -> Cards {
        let card = Card { fault, seconds: 120, load: percent(load) };
        Cards { against_a: card, against_b: card }
    }
    // A survives a network partition at any load, so the verdict must blame only B.
    let v = attack::against_b(|| cards(Fault::NetworkPartition, 100)).verdict();
    assert!(
        v.misconception.is_none() && v.instead.contains("B already missed"),
        "{v}"
    );
    // If the run ends before the views catch up, the verdict gives no catch-up time.
    assert!(v.observed.contains("still stale when the run stopped"), "{v}");
    // More load does not make this a card against B.
    let v = attack::against_b(|| cards(Fault::Region, 25)).verdict();
    assert!(v.instead.contains("proposal A missed the SLO at 1.25"), "{v}");
    let v = attack::against_a(|| cards(Fault::Nothing, 100)).verdict();
    assert!(v.instead.starts_with("your card has no fault"), "{v}");
}

#[test]
fn a_cards_verdict_tells_a_wrong_load_from_a_wrong_fault() {
    fn cards(fault: Fault, load: u32) -> Cards {
        let card = Card { fault, seconds: 120, load: percent(load) };
        Cards { against_a: card, against_b: card }
    }
    let report = attack::against_a(|| cards(Fault::ColdCaches, 45)).report();
    assert!(report.instead.contains("your load is too low"), "{report}");
    assert_eq!(report.unmet().unwrap().key, "a_low");
    let knobs = report.scenario.unwrap().lab.knobs.unwrap();
    assert!(knobs.starts_with("fault=cold-caches "), "{knobs}");
    assert!(attack::against_a(|| cards(Fault::ColdCaches, 52)).verdict().passed);
    for verdict in [
        attack::against_a(|| cards(Fault::Zone, 20)).verdict(),
        attack::against_b(|| cards(Fault::ColdCaches, 20)).verdict(),
    ] {
        assert!(verdict.instead.contains("no load makes it a card"), "{verdict}");
    }
}
