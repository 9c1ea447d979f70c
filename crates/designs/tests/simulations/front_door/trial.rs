//! How scenarios vary between seeds, and how an answer is run, probed and replayed.

use super::scaled_down;
use design_kit::experiment::Experiment;
use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
use designs::front_door::DESIGN;
use designs::front_door::internal::{Probes, Variation, system};
use designs::front_door::operate::{self, Scenario};
use designs::front_door::policy::{Answer, Fleet, Server, Weights};
use designs::front_door::rules::{EqualWeights, RoundRobin};
use designs::front_door::system::{Fault, System};
use designs::front_door::trial::Measured;
use sim::{Time, secs};
use std::collections::BTreeSet;

fn all_scenarios() -> Vec<Scenario> {
    vec![
        operate::steady_state(),
        operate::one_fails_fast(),
        operate::one_hangs(),
        operate::one_slows_down(),
        operate::three_fail(),
        operate::nine_fail(),
        operate::eight_are_slow(),
        operate::half_of_them_fail(),
        operate::fault_spreads(),
        operate::all_share_a_fault(),
        operate::rolling_restart(),
    ]
}

fn equal_weights() -> Answer {
    Box::new(EqualWeights)
}

#[test]
fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
    let scenarios = all_scenarios().into_iter().map(scaled_down);
    for (scenario, replay) in assert_scenarios_replay(scenarios, DESIGN.lab, &equal_weights) {
        let measured = Measured::run(&scenario.system, &equal_weights, REPLAY_SEED);
        let row = replay.table.rows.iter().find(|r| r[0] == "success rate").unwrap();
        assert_eq!(row[1], figures::number(measured.totals.success_rate() * 100.0, 2, "%"));
    }
}

/// Weights that ignore the fleet's statistics.
struct By(fn(&Server) -> f64);

impl Weights for By {
    fn weight(&mut self, server: &Server, _: &Fleet) -> f64 {
        (self.0)(server)
    }
}

#[test]
fn an_invalid_weight_is_reported_with_its_server_and_time() {
    // The first gives 0 ÷ 0 before any response. The second is negative for a failing server.
    let success_ratio = || -> Answer { Box::new(By(|s| s.answers / (s.answers + s.errors))) };
    let below = || -> Answer { Box::new(By(|s| if s.errors > s.answers { -1.0 } else { 1.0 })) };
    let faulty = Variation::of(&operate::one_fails_fast().spec.system, 1).system.faults[0].first;
    let verdict = |scenario, answer: fn() -> Answer| scaled_down(scenario).run(answer).verdict();
    for (verdict, server, given) in [
        (verdict(operate::steady_state(), success_ratio), 0, "NaN at 0 s "),
        (verdict(operate::one_fails_fast(), below), faulty, "-1 at "),
    ] {
        assert!(!verdict.passed && verdict.misconception.is_none());
        let observed = format!("your weight for server {server} was {given}");
        assert!(verdict.observed.starts_with(&observed), "{}", verdict.observed);
        assert_eq!(verdict.ask.contains("subtract"), given.starts_with('-'));
    }
    assert!(verdict(operate::steady_state(), below).passed);
}

#[test]
fn equal_weights_are_equal_in_every_probe() {
    let mut measured = Measured::default();
    measured.probe(&System::default(), &equal_weights);
    let Probes { failing, red, one_error, half_fail, most_fail, slow, unheard, idle } = measured.probes;
    let all = [failing, red, one_error, half_fail, most_fail, slow, unheard, idle];
    assert_eq!(all, [1.0; 8]);
}

#[test]
fn any_server_can_fail_at_many_times() {
    let scenario = system("run_lasts=10", 5);
    let faults: Vec<Fault> = (1..=200)
        .map(|seed| Variation::of(&scenario, seed).system.faults[0])
        .collect();
    assert_eq!(
        faults.iter().map(|fault| fault.first).collect::<BTreeSet<_>>().len(),
        20
    );
    assert!(faults.iter().map(|fault| fault.from).collect::<BTreeSet<_>>().len() > 150);
}

#[test]
fn results_line_up_with_the_scenario() {
    let scenario = system("broken=4 run_lasts=10", 6);
    for seed in 1..=3 {
        let totals = Variation::of(&scenario, seed).run(&mut || Box::new(RoundRobin::default()), seed);
        assert_eq!(totals.failures[..4], totals.sent[..4]);
        assert!(totals.success_rate_between(Time::ZERO, secs(4)) > 0.99);
        assert!((totals.success_rate_between(secs(6), secs(10)) - 0.8).abs() < 0.01);
    }
}
