//! Checks that design 07 behaves as its chapter describes.

use super::scaled_down;
use designs::quorum_store::policy::Policy;
use designs::quorum_store::rules::{Merge, Rule};
use designs::quorum_store::system::{
    Baskets, Delays, Merged, Paired, Pairs, Repair, Settings, Setup, StoreFault, StoreFaultKind, StoreRun, When, Work,
};
use designs::quorum_store::{
    Answer, Attack, Configuration, Keep, Observation, Percent, Version, after, at_least, at_most, attack, choose,
    operate, percent,
};
use sim::{Dist, Time, ms, secs};

fn rule(merge: Merge) -> impl Fn() -> Box<dyn Policy> {
    move || Box::new(Rule { merge, repair_after: Time::ZERO })
}

fn pairs(settings: Settings, read: When) -> Setup {
    let work = Pairs { pairs: 6_000, from: Time::ZERO, interval: ms(1), read, read_failed: false };
    Setup { settings, work: Work::Pairs(work), ..Setup::default() }
}

fn settings(copies: u32, read: u32, write: u32) -> Settings {
    Settings { copies, read, write, repair: Repair::Never }
}

fn run(setup: &Setup, seed: u64) -> Paired {
    StoreRun::new(setup, &rule(Merge::ByHistory), seed).finish().paired()
}

fn baskets(merge: Merge, faults: Vec<StoreFault>) -> Merged {
    let settings = Settings { repair: Repair::AfterReads, ..settings(3, 2, 1) };
    let setup = Setup { settings, work: Work::Baskets(Baskets::default()), faults, ..Setup::default() };
    StoreRun::new(&setup, &rule(merge), 3).finish().merged()
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let setup = pairs(settings(3, 1, 1), When::After(Time::ZERO));
    let (one, two) = (run(&setup, 3), run(&setup, 3));
    assert_eq!((one.stale, one.sent), (two.stale, two.sent));
    assert_eq!(one.write_times.mean(), two.write_times.mean());
    assert_ne!(one.stale, run(&setup, 4).stale);
}

#[test]
fn overlapping_quorums_never_miss_a_successful_write() {
    for (n, r, w) in [(3, 2, 2), (3, 1, 3), (3, 3, 1), (5, 3, 3), (2, 1, 2)] {
        let p = run(&pairs(settings(n, r, w), When::After(Time::ZERO)), 1);
        assert_eq!(p.stale, 0, "{n} {r} {w}");
        // A write that waits for all replicas occasionally times out, and then its read is not counted.
        assert!((5_950..=6_000).contains(&p.read), "{n} {r} {w}: {}", p.read);
    }
    assert!(run(&pairs(settings(3, 2, 1), When::After(Time::ZERO)), 1).stale() > 0.1);
}

#[test]
fn visibility_times_predict_the_stale_read_rate() {
    let at = |gap| pairs(settings(3, 1, 1), When::After(gap));
    let waits = StoreRun::new(&at(Time::ZERO), &rule(Merge::ByHistory), 1)
        .finish()
        .visible_after();
    for gap in [0, 5, 20] {
        let predicted = waits.iter().filter(|w| **w > gap as f64).count() as f64 / waits.len() as f64;
        let measured = run(&at(ms(gap)), 2).stale();
        assert!((predicted - measured).abs() < 0.02, "{gap} ms: {predicted} {measured}");
    }
}

#[test]
fn mean_write_latency_matches_the_formula() {
    // Identical exponential write delays, and instant acknowledgements.
    let nothing = Dist::Constant(Time::ZERO);
    let delays = Delays {
        write: Dist::Exponential { mean: ms(6) },
        ack: nothing.clone(),
        read: nothing.clone(),
        reply: nothing,
        cross_zone: Time::ZERO,
    };
    for w in 1..=3 {
        let setup = Setup { delays: delays.clone(), ..pairs(settings(3, 1, w), When::After(Time::ZERO)) };
        let mean = run(&setup, 1).write_times.mean().as_ms();
        let formula = 6.0 * models::quorum::mean_of_kth(3, w);
        assert!((mean / formula - 1.0).abs() < 0.05, "{w}: {mean} {formula}");
    }
}

#[test]
fn a_write_acknowledged_after_the_timeout_fails() {
    for (back, answered) in [(99, 6_000), (101, 0)] {
        let [write, ack] = [400, back].map(|t| Dist::Constant(ms(t)));
        let delays = Delays { write, ack, ..Delays::disk() };
        let p = run(
            &Setup { delays, ..pairs(settings(3, 1, 1), When::After(Time::ZERO)) },
            1,
        );
        assert_eq!(
            (p.writes, p.written),
            (6_000, answered),
            "write delay 400 ms, ack delay {back} ms"
        );
    }
}

#[test]
fn writes_succeed_only_while_a_quorum_is_up() {
    for zones in 0..=2_u32 {
        for needed in 1..=3_u32 {
            let fault = StoreFault { kind: StoreFaultKind::ZonesDown(zones), from: Time::ZERO, lasting: Time::MAX };
            let base = pairs(settings(3, 1, needed), When::After(ms(10)));
            let p = run(&Setup { faults: vec![fault], ..base }, 1);
            let is_available = models::quorum::zones_to_lose(3, needed, 3) >= zones;
            assert_eq!(p.written > 0, is_available, "{zones} {needed}");
        }
    }
}

#[test]
fn a_failed_write_remains_on_the_replicas_it_reached() {
    let base = pairs(settings(3, 2, 2), When::After(Time::ZERO));
    let Work::Pairs(work) = base.work else {
        unreachable!("made of pairs")
    };
    let fault = StoreFault { kind: StoreFaultKind::WritesBlocked(2), from: Time::ZERO, lasting: Time::MAX };
    let work = Work::Pairs(Pairs { read_failed: true, ..work });
    let p = run(&Setup { faults: vec![fault], work, ..base }, 1);
    assert_eq!((p.written, p.read_failed), (0, 6_000));
    assert!((p.found_failed() - 2.0 / 3.0).abs() < 0.02, "{}", p.found_failed());
}

#[test]
fn only_hints_repair_writes_missed_during_an_outage() {
    let stale = |repair| {
        let base = pairs(
            Settings { repair, ..settings(2, 1, 1) },
            When::Between(secs(40), secs(50)),
        );
        let fault = StoreFault { kind: StoreFaultKind::ZonesDown(1), from: Time::ZERO, lasting: secs(20) };
        run(&Setup { faults: vec![fault], ..base }, 1).stale()
    };
    assert!(stale(Repair::Never) > 0.4 && stale(Repair::AfterReads) > 0.4);
    assert_eq!(stale(Repair::Hints), 0.0);
}

#[test]
fn last_write_wins_loses_items_and_merging_by_ancestry_does_not() {
    let cut = || vec![StoreFault { kind: StoreFaultKind::FirstZonePartitioned, from: secs(5), lasting: secs(15) }];
    let (clock, history) = (baskets(Merge::LastWriteWins, cut()), baskets(Merge::ByHistory, cut()));
    assert!(clock.adds > 500 && clock.lost() > 0.1, "{clock:?}");
    assert!(history.lost() < 0.02, "{history:?}");
    let (all, history) = (baskets(Merge::Union, vec![]), baskets(Merge::ByHistory, vec![]));
    assert!(all.resurrected() > 2.0 * history.resurrected(), "{all:?} {history:?}");
}

#[test]
fn update_counts_are_consistent() {
    let m = baskets(
        Merge::ByHistory,
        vec![StoreFault { kind: StoreFaultKind::FirstZonePartitioned, from: secs(5), lasting: secs(15) }],
    );
    assert!(m.succeeded <= m.changes && m.adds + m.removes <= m.succeeded);
    assert!(m.lost <= m.adds && m.resurrected <= m.removes && m.out_of_date <= m.replicas);
    assert_eq!(m.replicas, 180);
}

/// A policy built from a merge function and a repair function.
struct FnPolicy(fn(&Version, &Version) -> Keep, fn(&Observation) -> bool);

impl Policy for FnPolicy {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        (self.0)(first, second)
    }

    fn repair(&mut self, observation: &Observation) -> bool {
        (self.1)(observation)
    }
}

/// `reached.toml` is keyed by test name, so this test has the same name as the exercise's.
mod named_like_the_exercise {
    use super::*;

    #[test]
    fn keeps_items_through_a_partition() {
        fn earlier(first: &Version, second: &Version) -> Keep {
            if first.clock < second.clock {
                Keep::First
            } else {
                Keep::Second
            }
        }
        let v = operate::partition()
            .run(|| Box::new(FnPolicy(earlier, |observation| observation.age > ms(100))))
            .items_lost(at_most(percent(2)))
            .replicas_out_of_date(at_most(percent(4)))
            .verdict();
        assert!(!v.passed && v.misconception.is_none(), "{v}");
        assert!(
            !v.assumes.contains("replicas out of date"),
            "more replicas are out of date than with a correct answer: {v}"
        );
    }
}

fn by_history(first: &Version, second: &Version) -> Keep {
    match (first.has_seen(second), second.has_seen(first)) {
        (true, _) => Keep::First,
        (_, true) => Keep::Second,
        _ => Keep::Both,
    }
}

#[test]
fn ignoring_ancestry_for_close_timestamps_resurrects_items() {
    fn near_or_far(first: &Version, second: &Version) -> Keep {
        let apart = first.clock.max(second.clock) - first.clock.min(second.clock);
        if apart > secs(1) {
            by_history(first, second)
        } else {
            Keep::Both
        }
    }
    fn back(answer: fn() -> Answer) -> bool {
        operate::steady_state()
            .run(answer)
            .items_resurrected(at_most(Percent(0.4)))
            .verdict()
            .passed
    }
    assert!(back(|| Box::new(
        FnPolicy(by_history, |observation| observation.age > ms(200))
    )));
    assert!(!back(|| Box::new(
        FnPolicy(near_or_far, |observation| observation.age > ms(200))
    )));
}

#[test]
fn repairing_only_recent_writes_is_not_diagnosed_as_never_repairing() {
    let v = operate::zone_outage()
        .run(|| {
            Box::new(FnPolicy(by_history, |observation| {
                (ms(200)..secs(2)).contains(&observation.age)
            }))
        })
        .replicas_out_of_date(at_most(Percent(0.1)))
        .verdict();
    assert_eq!(v.misconception, None, "{v}");
}

/// A plan with the same quorums for all three services.
fn plan_with(settings: Settings) -> Configuration {
    Configuration {
        basket: settings,
        prices: Settings { repair: Repair::Hints, ..settings },
        history: settings,
    }
}

#[test]
fn the_one_zone_misconception_needs_exactly_one_zone_down() {
    let plan = || plan_with(settings(3, 3, 1));
    let answered = at_least(percent(99));
    let two = scaled_down(choose::prices_without_two_zones())
        .run(plan)
        .read_success_rate(answered)
        .verdict();
    assert!(!two.passed && two.misconception.is_none(), "{two}");
    let one = scaled_down(choose::basket_without_a_zone())
        .run(plan)
        .read_success_rate(answered)
        .verdict();
    assert_eq!(one.misconception.as_deref(), Some("a_zone_is_only_a_zone"), "{one}");
    assert!(
        one.observed.contains("0.00% of reads succeeded for the baskets"),
        "{one}"
    );
}

#[test]
fn the_slow_replies_misconception_needs_slow_replies() {
    let v = attack::run(|| Attack {
        write: [after(ms(1)); 3],
        first: [after(ms(1)); 3],
        pause: ms(1),
        second: [after(ms(1)); 3],
        clock_behind: ms(0),
    })
    .verdict();
    assert!(!v.passed && v.misconception.is_none(), "{v}");
}
