//! Design 06: Pipeline with a backlog.

mod feedback;
mod headline;
mod recording;
mod sampling;
mod verdicts;

use designs::backlogged_pipeline::operate::Scenario;

/// A scenario with a third of the traffic and the workers. Utilisation is the same.
fn scaled_down(mut scenario: Scenario) -> Scenario {
    scenario.spec.system.rate /= 3.0;
    scenario.spec.system.workers /= 3;
    scenario
}

mod lab {
    use design_kit::testing;
    use designs::backlogged_pipeline::internal::lab_system;
    use designs::backlogged_pipeline::lab::LAB;
    use designs::backlogged_pipeline::system::System;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("run_lasts", "60")], 8_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("run_lasts", "40")]);
    }

    #[test]
    fn the_default_system_matches_the_lab_with_no_fault() {
        assert_eq!(lab_system("outage=0"), System::default());
    }
}

mod operate {
    use super::scaled_down;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_recording_changes_nothing, assert_scenarios_replay};
    use designs::backlogged_pipeline::internal::Entry;
    use designs::backlogged_pipeline::lab::LAB;
    use designs::backlogged_pipeline::operate::{
        combined_faults, customers_retry, steady_state, traffic_spike, worker_outage,
    };
    use designs::backlogged_pipeline::policy::Answer;
    use designs::backlogged_pipeline::rules::InOrder;
    use designs::backlogged_pipeline::system::ratio;
    use designs::backlogged_pipeline::trial::Measured;
    use sim::secs;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            steady_state(),
            worker_outage(),
            traffic_spike(),
            customers_retry(),
            combined_faults(),
        ];
        let answer = || -> Answer { Box::new(InOrder::FIFO) };
        for (scenario, replay) in assert_scenarios_replay(scenarios.map(scaled_down), &LAB, &answer) {
            let (from, to) = scenario.system.measured_period;
            let totals = Measured::run(&scenario.system, &answer, REPLAY_SEED).totals;
            let row = replay.table.rows.iter().find(|row| row[0] == "notifications on time");
            let counts = totals.span(from, to);
            assert_eq!(
                row.unwrap()[1],
                figures::number(100.0 * ratio(counts.on_time, counts.notifications), 1, "%")
            );
        }
    }

    #[test]
    fn recording_changes_no_measurement() {
        let policy = InOrder { is_lifo: true, safety_margin: Some(secs(2)) };
        assert_recording_changes_nothing::<Entry, _, _>(scaled_down(combined_faults()), &|| Box::new(policy));
    }
}
