//! Design 05: Look-aside cache.

mod chapter;
mod coarse_model;
mod examples;
mod feedback;
mod sampling;

use designs::look_aside_cache::operate::Scenario;

/// A scenario with a fifth of the traffic, the keys and the database's capacity.
fn scaled_down(mut scenario: Scenario) -> Scenario {
    let system = &mut scenario.spec.system;
    system.rate /= 5.0;
    system.keys /= 5;
    system.concurrency /= 5;
    scenario
}

mod lab {
    use design_kit::testing;
    use designs::look_aside_cache::internal::lab_system;
    use designs::look_aside_cache::lab::LAB;
    use designs::look_aside_cache::system::System;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("run_lasts", "20")], 8_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("run_lasts", "20")]);
    }

    #[test]
    fn the_default_system_matches_the_lab_with_no_fault() {
        assert_eq!(lab_system("emptied=0"), System::default());
    }
}

mod operate {
    use super::scaled_down;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use designs::look_aside_cache::lab::LAB;
    use designs::look_aside_cache::operate::*;
    use designs::look_aside_cache::policy::Answer;
    use designs::look_aside_cache::rules::Coalescing;
    use designs::look_aside_cache::trial::Measured;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            steady_state(),
            hot_keys_change(),
            four_cold_nodes(),
            all_nodes_cold(),
            database_outage(),
            combined_faults(),
        ];
        let answer = || -> Answer { Box::new(Coalescing::LEASE) };
        for (scenario, replay) in assert_scenarios_replay(scenarios.map(scaled_down), &LAB, &answer) {
            let (from, to) = scenario.system.measured_period;
            let totals = Measured::run(&scenario.system, &answer, REPLAY_SEED).totals;
            let row = replay.table.rows.iter().find(|row| row[0] == "success rate");
            assert_eq!(
                row.unwrap()[1],
                figures::number(100.0 * totals.success_rate(from, to), 1, "%")
            );
        }
    }
}
