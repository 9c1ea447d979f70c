//! Design 04: Retries to a slow dependency.

mod chapter;
mod coarse_model;
mod feedback;
mod model;
mod recording;
mod sampling;
mod verdicts;

use design_kit::trial::Scenario;
use designs::retry_storm::trial::Measured;

/// A scenario with a fifth of the processes, traffic and workers. Utilisation and per-process load are the same.
fn scaled_down<A>(mut scenario: Scenario<A, Measured>) -> Scenario<A, Measured> {
    let system = &mut scenario.spec.system.system;
    system.processes /= 5;
    system.rate /= 5.0;
    system.workers /= 5;
    scenario
}

mod choose {
    use super::scaled_down;
    use design_kit::testing::assert_scenarios_replay;
    use designs::retry_storm::Settings;
    use designs::retry_storm::choose::*;
    use designs::retry_storm::lab::LAB;
    use judge::Percent;
    use sim::secs;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            checkout(),
            checkout_in_a_stall(),
            feed(),
            feed_in_a_slow_down(),
            batch(),
        ];
        let settings = Settings { queue: 100, time_out: secs(1), tries: 2, retry_limit: Percent(10.0), calls: 1 };
        assert_scenarios_replay(scenarios.map(|choice| scaled_down(choice.scenario)), &LAB, &|| {
            (checkout().scenario.select)(Configuration { checkout: settings, feed: settings, batch: settings })
        });
    }
}

mod contention {
    use designs::retry_storm::contention::CONTENTION;

    #[test]
    fn jitter_more_than_halves_the_calls_of_a_hundred_clients() {
        let calls = CONTENTION.call(&[100.0, 10.0]).unwrap();
        assert!(calls[5] < 0.5, "{calls:?}");
        assert!(calls[0] > calls[1] && calls[1] > calls[4], "{calls:?}");
        let half = CONTENTION.call(&[50.0, 10.0]).unwrap();
        // Quadratic growth would give a ratio of 4.
        assert!((2.5..4.5).contains(&(calls[0] / half[0])), "{calls:?} {half:?}");
    }
}

mod lab {
    use design_kit::testing;
    use designs::retry_storm::internal::lab_system;
    use designs::retry_storm::lab::LAB;
    use designs::retry_storm::system::System;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("run_lasts", "30"), ("stall_lasts", "2.5")], 20_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("requests_per_second", "20"), ("run_lasts", "30")]);
    }

    #[test]
    fn the_default_system_matches_the_lab_with_no_fault() {
        assert_eq!(lab_system("stall_lasts=0 run_lasts=30"), System::default());
    }
}

mod operate {
    use super::scaled_down;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_recording_changes_nothing, assert_scenarios_replay};
    use designs::retry_storm::internal::Entry;
    use designs::retry_storm::lab::LAB;
    use designs::retry_storm::operate::*;
    use designs::retry_storm::rules::RetryUpTo;
    use designs::retry_storm::trial::{Candidate, Measured};

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            some_attempts_lost(),
            errors_persist(),
            error_burst(),
            dependency_stalls(),
            stall_off_peak(),
            dependency_slows_down(),
            quiet_processes(),
            one_shard_dead(),
        ];
        let answer = || Candidate { policy: Box::new(RetryUpTo::without_backoff(4)), chosen: None };
        for (scenario, replay) in assert_scenarios_replay(scenarios.map(scaled_down), &LAB, &answer) {
            let system = &scenario.system.system;
            let mentions_fault = replay.facts.rows.iter().any(|row| row[0].contains("after the fault"));
            assert_eq!(mentions_fault, system.slowdown.is_some(), "{}", scenario.key);
            let totals = Measured::run(&scenario.system, &answer, REPLAY_SEED).totals;
            let (from, to) = system.measured_period;
            let row = replay.table.rows.iter().find(|row| row[0] == "success rate").unwrap();
            assert_eq!(row[1], figures::number(totals.success_rate(from, to) * 100.0, 1, "%"));
        }
    }

    #[test]
    fn recording_changes_no_measurement() {
        let answer = || Candidate { policy: Box::new(RetryUpTo::without_backoff(4)), chosen: None };
        for scenario in [some_attempts_lost(), stall_off_peak()].map(scaled_down) {
            assert_recording_changes_nothing::<Entry, _, _>(scenario, &answer);
        }
    }
}
