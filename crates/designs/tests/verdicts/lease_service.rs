//! Design 09: built-in policies, attacks and a formula.

use crate::answers::{Drawn, for_random};
use crate::formulas::Corrupter;
use crate::remeasure::{Expected, assert_report_is_true, observations};
use designs::lease_service::policy::{Answer, Fence, Rule};
use designs::lease_service::system::{System, SystemRun};
use designs::lease_service::trial::Measured;
use designs::lease_service::{Attack, Time, at_most, attack, calculate, ms, operate, percent, secs};
use judge::Bound;
use proptest::prelude::*;
use proptest::sample::select;

const OBJECTIVES: [Expected<Measured>; 3] = [
    Expected {
        key: "corrupted",
        unit: "%",
        bound: Bound::AtMost(0.1),
        measure: |e| 100.0 * (e.totals.corrupted as f64 / e.totals.incidents as f64),
    },
    Expected {
        key: "downtime",
        unit: "s",
        bound: Bound::AtMost(22.0),
        measure: |e| (e.totals.downtime / e.totals.incidents).as_secs(),
    },
    Expected {
        key: "orders_without_the_lease",
        unit: "",
        bound: Bound::AtMost(1.0),
        measure: |e| e.totals.orders as f64 / e.totals.incidents as f64,
    },
];

/// Whether a built-in policy really has the misconception with this key.
fn has_misconception(rule: Rule, key: &str) -> bool {
    let never_stops = rule.deadline == Time::MAX;
    match key {
        "a_lock_held_is_held" => never_stops && rule.fence == Fence::None,
        "a_look_is_enough" => !never_stops && rule.fence == Fence::None,
        "the_first_write_is_soon_enough" => rule.fence == Fence::Writes,
        "the_store_stops_it" => never_stops && rule.fence != Fence::None,
        "a_second_is_a_second" => !never_stops,
        "silence_means_loss" => rule.deadline < secs(8),
        // No built-in policy compares clocks or rejects a repeated token.
        _ => false,
    }
}

#[test]
fn policies() {
    static RULE: Drawn<Rule> = Drawn::new();
    check_policies(12, &RULE, || RULE.get().boxed());
}

#[test]
#[ignore = "slow: tries many random inputs"]
fn many_policies() {
    static RULE: Drawn<Rule> = Drawn::new();
    check_policies(48, &RULE, || RULE.get().boxed());
}

/// Checks the reports on random policies, which `answer` must read from `rule`.
fn check_policies(cases: u32, rule: &Drawn<Rule>, answer: fn() -> Answer) {
    let scenarios = select(
        &[
            operate::the_holder_pauses,
            operate::delayed_messages,
            operate::clock_skew,
            operate::holder_partitioned,
            operate::an_election,
        ][..],
    );
    let deadlines = prop_oneof![3 => (3_000..20_000_u64).prop_map(ms), 1 => Just(Time::MAX)];
    let fences = select(&[Fence::None, Fence::Writes, Fence::ReadsAndWrites][..]);
    for_random(cases, (scenarios, deadlines, fences), |(scenario, deadline, fence)| {
        rule.set(Rule::new(deadline, fence));
        let report = scenario()
            .run(answer)
            .corrupted(at_most(percent(0.1)))
            .downtime(at_most(secs(22)))
            .orders_without_the_lease(at_most(1.0))
            .report();
        assert_report_is_true(&report, scenario(), answer, &OBJECTIVES);
        if let Some(key) = &report.misconception {
            assert!(has_misconception(rule.get(), key), "{key}");
        }
        report
    });
}

/// With the limit this near the value, some runs meet it and others miss it, and the tolerance decides the outcome.
#[test]
fn close_calls() {
    let answer = || -> Answer { Rule::new(secs(10), Fence::ReadsAndWrites).boxed() };
    let judge = |limit| {
        operate::the_holder_pauses()
            .run(answer)
            .downtime(at_most(limit))
            .report()
    };
    let downtime = judge(Time::ZERO).objectives[0].value;
    for_random(6, 0.94..1.04, |factor| {
        let limit = secs(1).scale(downtime * factor);
        let report = judge(limit);
        let objective = Expected { bound: at_most(limit.as_secs()), ..OBJECTIVES[1] };
        assert_report_is_true(&report, operate::the_holder_pauses(), answer, &[objective]);
        report
    });
}

#[test]
fn attacks() {
    static ATTACK: Drawn<Attack> = Drawn::new();
    // Successful attacks are rare, so half of the draws come from the region where they are.
    let times = prop_oneof![
        (4_000..6_000_u64, 0..12_000_u64, 0..6_000_u64),
        (4_500..4_600_u64, 11_500..12_000_u64, 3_000..5_000_u64),
    ];
    for_random(60, times, |(at, pause, delay)| {
        ATTACK.set(Attack { pauses_at: ms(at), pauses_for: ms(pause), delay: ms(delay) });
        let report = attack::run(|| ATTACK.get()).report();
        let system = System {
            fault_start: Some(ms(at)),
            fault_duration: ms(pause),
            delay: ms(delay),
            is_heavy_tailed: false,
            preparation_time: secs(1),
            incidents: 1,
            ..System::default()
        };
        let [target, control] = [Fence::Writes, Fence::ReadsAndWrites].map(|fence| {
            let run = SystemRun::new(
                &system,
                &|| Rule::new(secs(10), fence).boxed(),
                report.evidence.seeds[0],
            );
            run.finish().totals().corrupted as f64
        });
        assert_eq!(
            observations(&report),
            [("corrupted_target", target), ("corrupted_control", control)]
        );
        assert_eq!(report.passed, target > 0.0 && control == 0.0);
        report
    });
}

#[test]
fn formulas() {
    static ERROR: Corrupter = Corrupter::new();
    ERROR.assert_errors_are_reported(4, || {
        calculate::shortest_term(|deadline, drift, delay| ERROR.apply(deadline / (1.0 - drift.fraction()) + delay))
    });
}
