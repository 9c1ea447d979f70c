//! Design 04: settings, built-in policies, attacks and a formula.

use crate::answers::{Drawn, for_random};
use crate::formulas::Corrupter;
use crate::remeasure::{Expected, assert_report_is_true, observations};
use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::{Slice, Slowdown, System, SystemRun};
use designs::retry_storm::trial::{Evidence, Measured};
use designs::retry_storm::{Answer, Attack, Configuration, Settings};
use designs::retry_storm::{at_least, at_most, attack, calculate, choose, ms, operate, percent, secs};
use judge::Bound;
use proptest::prelude::*;
use proptest::sample::select;

/// A count in the measurement period, as a percentage of the requests.
fn per_100_requests(e: &Evidence, count: fn(&Slice) -> u64) -> f64 {
    let (from, to) = e.scenario.system.system.measured_period;
    let counts = e.totals.span(from, to);
    count(&counts) as f64 / counts.requests as f64 * 100.0
}

const OBJECTIVES: [Expected<Measured>; 3] = [
    Expected {
        key: "success_rate",
        unit: "%",
        bound: Bound::AtLeast(95.0),
        measure: |e| per_100_requests(e, |counts| counts.succeeded),
    },
    Expected {
        key: "retry_rate",
        unit: "%",
        bound: Bound::AtMost(10.0),
        measure: |e| per_100_requests(e, |counts| counts.retries_of_arrivals),
    },
    Expected {
        key: "latency_p99",
        unit: "ms",
        bound: Bound::AtMost(2_000.0),
        measure: |e| e.totals.latencies.quantile(0.99).as_ms(),
    },
];

/// Judges an answer on [`OBJECTIVES`], and checks the report.
fn checked_report<A: 'static>(
    scenario: impl Fn() -> design_kit::trial::Scenario<A, Measured>,
    answer: fn() -> A,
) -> judge::Report {
    let report = scenario()
        .run(answer)
        .success_rate(at_least(percent(95)))
        .retry_rate(at_most(percent(10)))
        .latency_p99(at_most(secs(2)))
        .report();
    assert_report_is_true(&report, scenario(), answer, &OBJECTIVES);
    report
}

#[test]
fn settings() {
    static SETTINGS: Drawn<Settings> = Drawn::new();
    check_settings(4, &SETTINGS, || for_every_service(SETTINGS.get()));
}

#[test]
#[ignore = "slow: tries many random inputs"]
fn many_settings() {
    static SETTINGS: Drawn<Settings> = Drawn::new();
    check_settings(8, &SETTINGS, || for_every_service(SETTINGS.get()));
}

fn for_every_service(settings: Settings) -> Configuration {
    Configuration { checkout: settings, feed: settings, batch: settings }
}

/// Checks the reports on random settings, which `answer` must read from `drawn`.
fn check_settings(cases: u32, drawn: &Drawn<Settings>, answer: fn() -> Configuration) {
    let scenarios = select(&[choose::checkout, choose::checkout_in_a_stall, choose::feed][..]);
    let settings = (10..500_usize, 200..2_000_u64, 1..4_u32, 0..30_u32).prop_map(|(queue, timeout, tries, budget)| {
        Settings { queue, time_out: ms(timeout), tries, retry_limit: percent(budget), calls: 1 }
    });
    for_random(cases, (scenarios, settings), |(scenario, settings)| {
        drawn.set(settings);
        checked_report(|| scenario().scenario, answer)
    });
}

/// A scenario with a fifth of the processes, traffic and workers. A report must be true at any scale.
fn scaled_down(mut scenario: operate::Scenario) -> operate::Scenario {
    let system = &mut scenario.spec.system.system;
    system.processes /= 5;
    system.rate /= 5.0;
    system.workers /= 5;
    scenario
}

#[test]
fn policies() {
    static POLICY: Drawn<RetryUpTo> = Drawn::new();
    let scenarios = select(
        &[
            operate::some_attempts_lost,
            operate::errors_persist,
            operate::quiet_processes,
        ][..],
    );
    let policies = (1..6_u32, 0..500_u64, 0..50_u32).prop_map(|(tries, backoff, budget)| RetryUpTo {
        max_attempts: tries,
        initial_backoff: ms(backoff),
        budget: percent(budget),
    });
    for_random(8, (scenarios, policies), |(scenario, policy)| {
        POLICY.set(policy);
        checked_report(|| scaled_down(scenario()), || -> Answer { Box::new(POLICY.get()) })
    });
}

/// The mean success rate from 20 s to 30 s after an attack, in percent, with one retry and this retry budget.
fn success_rate_after(attack: Attack, budget: u32, seeds: &[u64]) -> f64 {
    let slowdown = Slowdown { lasting: attack.lasting, speed: attack.capacity_left.fraction(), ..Slowdown::STALL };
    let (from, to) = (
        slowdown.end_rounded_up() + secs(20),
        slowdown.end_rounded_up() + secs(30),
    );
    let system = System { rate: attack.requests_per_second, slowdown: Some(slowdown), end: to, ..System::default() };
    let policy = RetryUpTo { budget: percent(budget), ..RetryUpTo::without_backoff(2) };
    let success = |seed: &u64| {
        let run = SystemRun::new(&system, &mut || Box::new(policy), *seed);
        run.finish().totals().success_rate(from, to)
    };
    seeds.iter().map(success).sum::<f64>() / seeds.len() as f64 * 100.0
}

#[test]
#[ignore = "slow: tries many random inputs"]
fn attacks() {
    static ATTACK: Drawn<Attack> = Drawn::new();
    // Both policies can handle these request rates without an attack.
    for_random(4, (240.0..360.0, 1_200..1_500_u64), |(requests_per_second, stall)| {
        ATTACK.set(Attack { requests_per_second, capacity_left: percent(0), lasting: ms(stall) });
        let report = attack::run(|| ATTACK.get()).report();
        let [target, control] =
            [100, 20].map(|budget| success_rate_after(ATTACK.get(), budget, &report.evidence.seeds));
        let observed = observations(&report);
        for expected in [("attacked_target", target), ("attacked_control", control)] {
            assert!(observed.contains(&expected), "{expected:?} is not in {observed:?}");
        }
        assert_eq!(report.passed, target < 50.0 && control >= 99.0);
        report
    });
}

#[test]
fn formulas() {
    static ERROR: Corrupter = Corrupter::new();
    ERROR.assert_errors_are_reported(5, || {
        calculate::tries_at_the_bottom(|layers, attempts| ERROR.apply(f64::from(attempts.pow(layers))))
    });
}
