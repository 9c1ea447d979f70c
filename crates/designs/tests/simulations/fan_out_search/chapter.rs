//! Checks that design 02 behaves as its chapter says.

use super::scaled_down;
use designs::fan_out_search::policy::Policy;
use designs::fan_out_search::rules::{HedgeAfter, NeverHedge};
use designs::fan_out_search::system::{Cell, CellRun, LEAF_QUANTILES, Storm, Totals};
use designs::fan_out_search::{
    Action, Attack, Configuration, DESIGN, Hedge, Observation, Settings, at_least, at_most, attack, choose, operate,
};
use judge::percent;
use sim::{Time, ms, secs};

fn run(cell: &Cell, policy: impl Policy + 'static, seed: u64) -> Totals {
    CellRun::new(cell, Box::new(policy), seed)
        .finish()
        .totals()
        .swap_remove(1)
}

fn hedge(after: u64, budget: f64) -> HedgeAfter {
    HedgeAfter { after: ms(after), budget: percent(budget) }
}

fn small() -> Cell {
    Cell { leaves: 30, phases: vec![ms(500), secs(4)], ..Cell::default() }
}

/// A value that the brief gives.
fn given(key: &str) -> f64 {
    let givens = DESIGN.manifest().unwrap().given;
    let found = givens.iter().find(|given| given.key == key);
    found.unwrap_or_else(|| panic!("the brief has no value `{key}`")).value
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let one = run(&small(), hedge(18, 6.0), 3);
    let two = run(&small(), hedge(18, 6.0), 3);
    assert_eq!(format!("{one:?}"), format!("{two:?}"));
    let other = run(&small(), hedge(18, 6.0), 4);
    assert_ne!(one.latencies.mean(), other.latencies.mean());
}

#[test]
fn policies_see_the_same_workload() {
    let wait = run(&small(), NeverHedge, 3);
    let late = run(&small(), hedge(999, 100.0), 3);
    // Hedging 1 ms before the deadline changes almost nothing, and doesn't affect arrivals.
    assert_eq!(wait.queries, late.queries);
    assert_eq!(wait.requests, late.requests);
    assert_eq!(wait.latencies.quantile(0.5), late.latencies.quantile(0.5));
}

#[test]
fn every_query_gets_a_response_by_the_deadline() {
    for cell in [
        small(),
        Cell { machine_down: true, ..small() },
        Cell { workers: 1, queue: 2, ..small() },
        Cell {
            storm: Some(Storm { factor: 10.0, share: 1.0, from: secs(1), lasting: secs(2) }),
            ..small()
        },
    ] {
        for budget in [0.0, 6.0, 100.0] {
            let t = run(&cell, hedge(18, budget), 5);
            assert_eq!(t.requests, t.queries * u64::from(cell.leaves), "{cell:?}");
            assert_eq!(t.latencies.len(), t.queries);
            assert!(
                t.latencies.quantile(1.0) <= cell.deadline.scale(1.002),
                "{:?}",
                t.latencies.quantile(1.0)
            );
            assert!(t.complete <= t.queries);
            assert!(t.hedges <= t.requests);
        }
    }
}

#[test]
fn a_query_waits_for_the_slowest_leaf() {
    // Without queueing, the median query latency is the leaf quantile 0.5^(1/n) plus a network round trip.
    let cell = Cell { rate: 20.0, leaves: 69, phases: vec![ms(500), secs(200)], ..Cell::default() };
    let t = run(&cell, NeverHedge, 1);
    // 69 leaves: the leaf's p99, which is 40 ms.
    let median = t.latencies.quantile(0.5).as_ms();
    assert!((38.0..43.0).contains(&median), "{median}");
}

#[test]
fn the_hedge_budget_holds_in_a_storm() {
    let cell = Cell { storm: Some(Storm { factor: 8.0, share: 1.0, from: ms(500), lasting: secs(4) }), ..small() };
    let t = run(&cell, hedge(10, 5.0), 2);
    assert!(t.extra() > 0.04 && t.extra() < 0.06, "{}", t.extra());
}

#[test]
fn a_dead_machine_makes_half_of_the_responses_partial() {
    let cell = Cell { machine_down: true, ..small() };
    let waiting = run(&cell, NeverHedge, 1);
    assert!(
        (0.35..0.60).contains(&waiting.complete_share()),
        "{}",
        waiting.complete_share()
    );
    let hedging = run(&cell, hedge(20, 6.0), 1);
    assert!(hedging.complete_share() > 0.99, "{}", hedging.complete_share());
}

#[test]
fn hedging_does_not_help_with_correlated_latency() {
    let cell = Cell { correlated_share: 1.0, ..small() };
    let wait = run(&cell, NeverHedge, 1).latencies.quantile(0.9).as_ms();
    let hedging = run(&cell, hedge(20, 100.0), 1).latencies.quantile(0.9).as_ms();
    assert!((hedging / wait - 1.0).abs() < 0.05, "{wait} {hedging}");
}

#[test]
fn the_defaults_match_the_brief() {
    for (key, share) in [
        ("leaf_p50", 0.5),
        ("leaf_p95", 0.95),
        ("leaf_p99", 0.99),
        ("leaf_p999", 0.999),
        ("leaf_p9999", 0.9999),
    ] {
        let row = LEAF_QUANTILES.iter().find(|(p, _)| *p == share).unwrap();
        assert_eq!(row.1, given(key), "{key}");
    }
    let cell = Cell::default();
    assert_eq!(f64::from(cell.leaves), given("leaves"));
    assert_eq!(cell.workers as f64, given("slots"));
    assert_eq!(cell.queue as f64, given("queue"));
    assert_eq!(cell.rate, given("rate"));
    assert_eq!(cell.network, Time::from_ms_f64(given("network")));
    assert_eq!(cell.deadline.as_ms(), given("deadline"));
}

/// A policy that always asks to be called again.
struct AlwaysAskAgain(u32);

impl Policy for AlwaysAskAgain {
    fn decide(&mut self, observation: &Observation) -> Action {
        if observation.waited == Time::ZERO {
            self.0 = 0;
        }
        self.0 += 1;
        Action::AskAgain(Time::ZERO)
    }
}

#[test]
fn a_policy_that_always_asks_again_does_not_stall_the_run() {
    let cell = Cell { leaves: 2, phases: vec![ms(500), secs(2)], ..Cell::default() };
    let run = CellRun::new(&cell, Box::new(AlwaysAskAgain(0)), 1).finish();
    let t = &run.totals()[1];
    assert_eq!(t.hedges, 0);
    assert!(run.events() < t.requests * 200, "{} events", run.events());
}

#[test]
fn utilisation_never_exceeds_capacity() {
    let storm = Storm { factor: 10.0, share: 1.0, from: secs(1), lasting: secs(3) };
    let cell = Cell { storm: Some(storm), ..small() };
    let busy = run(&cell, hedge(0, 100.0), 1).utilisation();
    assert!(busy > 0.7 && busy <= 1.0, "{busy}");
}

/// The same settings for every service. `after` is the hedge delay in ms and the budget, if the plan hedges.
fn plan(after: Option<(u64, u32)>, deadline: u64) -> Configuration {
    let hedge = after.map_or(Hedge::Never, |(delay, budget)| Hedge::After {
        delay: ms(delay),
        budget: percent(budget),
    });
    let all = Settings { hedge, deadline: ms(deadline) };
    Configuration { web_search: all, suggestions: all, archive: all }
}

#[test]
fn the_lab_accepts_the_settings_of_any_plan() {
    for plan in [
        || plan(Some((20, 6)), 5_000),
        || plan(Some((2_000, 250)), 0),
        || plan(None, 55),
    ] as [fn() -> Configuration; 3]
    {
        let storm = choose::web_search_in_a_storm();
        let lab = choose::Scenario { scenario: scaled_down(storm.scenario), ..storm }
            .run(plan)
            .lab()
            .unwrap();
        let knobs = lab.knobs.unwrap();
        let typed = knobs.split(' ').map(|knob| knob.split_once('=').unwrap());
        let read = design_kit::lab::read_knobs(DESIGN.lab, typed);
        assert!(
            read.is_ok() && lab.otherwise.contains("ms"),
            "{knobs}: {read:?} {}",
            lab.otherwise
        );
    }
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn only_a_short_deadline_is_diagnosed_as_too_early() {
    let diagnosis = |plan: fn() -> Configuration| {
        let trial = choose::web_search_in_a_storm().run(plan);
        trial.complete_responses(at_least(percent(55))).verdict().misconception
    };
    assert_eq!(
        diagnosis(|| plan(Some((20, 6)), 90)).as_deref(),
        Some("early_is_complete")
    );
    assert_eq!(diagnosis(|| plan(Some((0, 100)), 1_000)), None);
}

#[test]
fn slowing_many_machines_is_not_diagnosed_as_slowing_one() {
    fn slow(machines: f64) -> Attack {
        Attack { queries_per_second: 100.0, machines: percent(machines), factor: 3.0, lasting: secs(4) }
    }
    let misconception = |answer: fn() -> Attack| attack::run(answer).verdict().misconception;
    assert_eq!(misconception(|| slow(0.5)).as_deref(), Some("worst_is_one_machine"));
    assert_eq!(misconception(|| slow(10.0)), None);
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn a_long_deadline_is_not_blamed_on_hedging() {
    let answer = || {
        let hedge = Hedge::After { delay: ms(40), budget: percent(1) };
        Configuration { archive: Settings { hedge, deadline: ms(1_000) }, ..plan(None, 1_000) }
    };
    let report = choose::archive()
        .run(answer)
        .extra_requests(at_most(percent(1)))
        .p99_latency(at_most(ms(370)))
        .complete_responses(at_least(percent(70)))
        .report();
    assert_eq!(report.misconception, None);
    assert_eq!(report.evidence.settings, ["deadline"]);
}

/// Checks its budget when a request is sent, and hedges 19 ms later without checking again.
struct CheckThenAct;

impl Policy for CheckThenAct {
    fn decide(&mut self, seen: &Observation) -> Action {
        if seen.waited >= ms(19) {
            Action::Hedge
        } else if seen.hedges_last_second * 100 < seen.requests_last_second * 7 {
            Action::AskAgain(ms(19))
        } else {
            Action::Wait
        }
    }
}

#[test]
fn a_budget_that_is_checked_too_early_is_described_as_a_hypothetical() {
    let trial = scaled_down(operate::every_leaf_slow()).run(|| Box::new(CheckThenAct));
    let v = trial.extra_requests(at_most(percent(8))).verdict();
    assert!(v.instead.contains("if your 7% budget had room"), "{v}");
    assert!(v.ask.contains("between that check and the hedged request"), "{v}");
}

#[test]
fn a_short_overload_is_not_described_as_headroom() {
    let short = || Attack { queries_per_second: 320.0, machines: percent(100), factor: 3.0, lasting: ms(200) };
    let v = attack::run(short).verdict();
    assert!(v.instead.contains("ended before"), "{v}");
}
