//! Design 10: Replicated log.

mod coarse_model;
mod examples;
mod invariants;
mod settings;

mod choose {
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use designs::replicated_log::choose::*;
    use designs::replicated_log::lab::LAB;
    use designs::replicated_log::policy::{Acks, Settings};
    use designs::replicated_log::system::Fate;
    use designs::replicated_log::trial::{Log, Measured};
    use figures::number;
    use judge::at_most;

    fn clicks_acked_by_the_leader() -> Configuration {
        let clicks = Settings { replicas: 2, acks: Acks::Leader, min_in_sync: 1, ..Settings::RECOMMENDED };
        Configuration { audit: Settings::RECOMMENDED, clicks, ticker: Settings::RECOMMENDED }
    }

    #[test]
    fn clicks_lost_with_the_leader_are_blamed_on_acks() {
        let verdict = clicks_leader_crash()
            .run(clicks_acked_by_the_leader)
            .lost(at_most(0.1))
            .verdict();
        assert!(verdict.instead.contains("changing only `acks`"), "{verdict:?}");
    }

    /// Has the name of the exercise's test, because the reference's series are recorded under that name.
    #[test]
    fn the_clicks_are_counted_once() {
        let verdict = clicks_lost_acks()
            .run(clicks_acked_by_the_leader)
            .duplicated(at_most(10.0))
            .verdict();
        for expected in ["changing only `acks`", "20 to 25"] {
            assert!(verdict.instead.contains(expected), "{verdict:?}");
        }
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { min_in_sync: 1, ..Settings::RECOMMENDED };
        let scenarios = [
            audit_last_broker_destroyed(),
            audit_staggered_crashes(),
            audit_power_cut(),
            audit_follower_crash(),
            clicks_follower_crash(),
            clicks_leader_crash(),
            clicks_last_broker_crash(),
            clicks_lost_acks(),
            ticker_steady_state(),
            ticker_last_broker_crash(),
        ]
        .map(|choice| choice.scenario);
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &|| Log::with_settings(settings)) {
            let measured = Measured::run(&scenario.system, &|| Log::with_settings(settings), REPLAY_SEED);
            let lost = measured.totals.per_run(Fate::Lost);
            assert_eq!(replay.table.rows[1][..2], ["lost".into(), number(lost, 0, "")]);
        }
    }
}

mod lab {
    use design_kit::testing;
    use designs::replicated_log::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[], 8_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[]);
    }
}

mod operate {
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_recording_changes_nothing, assert_scenarios_replay};
    use designs::replicated_log::internal::Entry;
    use designs::replicated_log::lab::LAB;
    use designs::replicated_log::operate::*;
    use designs::replicated_log::policy::{Elect, Policy, Replica, Settings};
    use designs::replicated_log::system::Fate;
    use designs::replicated_log::trial::{Log, Measured};
    use figures::number;
    use judge::at_most;

    /// Elects a replica only after this many more calls.
    struct Slow(u32);

    impl Policy for Slow {
        fn accepts(&mut self, in_sync: u32) -> bool {
            in_sync >= 2
        }

        fn elect(&mut self, replicas: &[Replica]) -> Elect {
            self.0 = self.0.saturating_sub(1);
            let longest = replicas.iter().max_by_key(|r| r.records).filter(|_| self.0 == 0);
            longest.map_or(Elect::Nobody, |r| Elect::Broker(r.number))
        }
    }

    #[test]
    fn a_late_election_is_told_apart_from_none() {
        let verdict = |answer| all_lose_power().run(answer).timed_out(at_most(1_500.0)).verdict();
        let late = verdict(|| Box::new(Slow(300)));
        assert!(late.instead.contains("waited too long"), "{late:?}");
        let never = verdict(|| Box::new(Slow(u32::MAX)));
        assert!(never.instead.contains("never elected"), "{never:?}");
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { min_in_sync: 1, ..Settings::RECOMMENDED };
        let scenarios = [
            the_leader_crashes(),
            the_last_broker_is_destroyed(),
            staggered_crashes(),
            the_last_broker_loses_power(),
            all_lose_power(),
            staggered_crashes_and_a_power_cut(),
        ];
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &|| Log::with_policy(Box::new(settings))) {
            let measured = Measured::run(&scenario.system, &|| Log::with_policy(Box::new(settings)), REPLAY_SEED);
            let lost = measured.totals.per_run(Fate::Lost);
            assert_eq!(replay.table.rows[1][..2], ["lost".into(), number(lost, 0, "")]);
        }
    }

    #[test]
    fn recording_changes_no_measurement() {
        for scenario in [the_last_broker_loses_power(), staggered_crashes()] {
            assert_recording_changes_nothing::<Entry, _, _>(scenario, &|| Log::with_policy(Box::new(Slow(10))));
        }
    }
}
