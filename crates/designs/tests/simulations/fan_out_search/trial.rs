//! How an answer is run, probed and replayed.

use super::scaled_down;
use design_kit::experiment::Experiment;
use design_kit::replay::sentence;
use design_kit::testing::assert_scenarios_replay;
use design_kit::trial::Scenario;
use designs::fan_out_search::choose::{archive, suggestions, web_search, web_search_in_a_storm};
use designs::fan_out_search::internal::candidate;
use designs::fan_out_search::policy::{Action, Observation, Policy};
use designs::fan_out_search::rules::{Hedge, HedgeAfter, NeverHedge, Settings};
use designs::fan_out_search::system::{Cell, CellRun};
use designs::fan_out_search::trial::{Measured, Setup, pooled};
use designs::fan_out_search::{DESIGN, operate};
use judge::{Percent, percent};
use sim::{Time, ms};

fn hedge() -> Box<dyn Policy> {
    Box::new(HedgeAfter { after: ms(18), budget: percent(6) })
}

#[test]
fn each_step_of_the_ramp_is_as_slow_as_it_says() {
    let cell = operate::worsening_slowdown().spec.system.cell;
    let phases = pooled(2, &cell, || Box::new(NeverHedge));
    let usual = cell.rate / 2.0 * cell.leaf_times().mean().as_secs() / cell.workers as f64;
    for (step, totals) in cell.ramp.iter().rev().zip(phases.iter().rev()) {
        let factor = totals.utilisation() / usual;
        assert!((factor / step.factor - 1.0).abs() < 0.15, "{factor} in {step:?}");
    }
}

#[test]
fn a_replay_matches_a_single_run() {
    let scenario = scaled_down(operate::every_leaf_slow()).spec;
    let run = CellRun::new(&scenario.system.cell_for(3), hedge(), 3).finish();
    let complete = run.totals()[2].complete_share() * 100.0;
    let replay = Measured::replay(&scenario, &|| (hedge(), None), 3);
    let row = replay.table.rows.iter().find(|r| r[0] == "complete responses").unwrap();
    assert_eq!(row[2], figures::number(complete, 1, "%"));
    assert_ne!(row[1], row[2]);
}

fn operate_scenarios() -> Vec<operate::Scenario> {
    vec![
        operate::steady_state(),
        operate::one_machine_slow(),
        operate::every_leaf_slow(),
        operate::every_leaf_a_little_slower(),
        operate::after_the_storm(),
        operate::one_machine_down(),
        operate::worsening_slowdown(),
        operate::storm_at_low_load(),
        operate::storm_after_a_quiet_minute(),
    ]
}

/// A scaled-down scenario with a quarter of the leaves, each of which has the same load.
fn with_fewer_leaves<A>(mut scenario: Scenario<A, Measured>) -> Scenario<A, Measured> {
    scenario.spec.system.cell.leaves = scenario.spec.system.cell.leaves.div_ceil(4);
    scaled_down(scenario)
}

#[test]
fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
    let scenarios = operate_scenarios().into_iter().map(with_fewer_leaves);
    let operated = assert_scenarios_replay(scenarios, DESIGN.lab, &|| (hedge(), None));
    let hedge = Hedge::After { delay: ms(18), budget: Percent(7.4) };
    let settings = || candidate(Settings { hedge, deadline: ms(555) }, false);
    let choices = [web_search(), web_search_in_a_storm(), suggestions(), archive()];
    let chosen = assert_scenarios_replay(
        choices.map(|choice| with_fewer_leaves(choice.scenario)),
        DESIGN.lab,
        &settings,
    );
    for (scenario, replay) in operated.into_iter().chain(chosen) {
        let summary = replay.summary;
        assert!(summary.starts_with(&sentence(scenario.description)), "{summary}");
    }
}

#[test]
fn the_budget_is_probed_at_the_scenarios_load() {
    struct ByLoad;
    impl Policy for ByLoad {
        fn decide(&mut self, observation: &Observation) -> Action {
            let allowed = if observation.requests_last_second < 15_000 {
                9
            } else {
                5
            };
            match observation.waited {
                Time::ZERO => Action::AskAgain(ms(20)),
                _ if 100 * observation.hedges_last_second < allowed * observation.requests_last_second => Action::Hedge,
                _ => Action::Wait,
            }
        }
    }
    let probes = |rate| {
        let setup = Setup { cell: Cell { rate, ..Cell::default() }, chosen: None };
        let mut measured = Measured::default();
        measured.probe(&setup, &|| (Box::new(ByLoad), None));
        measured.probes
    };
    assert_eq!(
        [100.0, 200.0].map(|rate| probes(rate).budget_percent),
        [Some(9.0), Some(5.0)]
    );
    assert!(probes(200.0).waits_at_budget);
}

#[test]
fn the_seed_decides_which_machine_fails_and_when_a_storm_starts() {
    let setup = operate::every_leaf_slow().spec.system;
    let [a, others @ ..] = [1, 2, 3, 4].map(|seed| setup.cell_for(seed));
    assert!(others.iter().any(|b| a.faulty_machine != b.faulty_machine));
    assert!(others.iter().any(|b| a.storm != b.storm));
    let storm = a.storm.unwrap();
    assert_eq!(a.phases[1..], [storm.from, storm.from + storm.lasting]);
}
