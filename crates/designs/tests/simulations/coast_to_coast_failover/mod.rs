//! Design 08: Coast-to-coast failover.

mod chapter;
mod coarse_model;
mod examples;
mod feedback;
mod model;
mod sampling;
mod trial;
mod verdicts;

mod choose {
    use design_kit::experiment::Chosen;
    use design_kit::testing::assert_scenarios_replay;
    use designs::coast_to_coast_failover::choose::*;
    use designs::coast_to_coast_failover::lab::LAB;
    use designs::coast_to_coast_failover::trial::Candidate;
    use sim::secs;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { promote_after: secs(30), freeze_after: secs(20), max_lag: secs(5) };
        let scenarios = [
            ledger_in_a_long_partition(),
            ledger_in_a_very_long_partition(),
            ledger_after_a_loss(),
            ledger_with_a_stale_replica(),
            chat_in_a_short_partition(),
            chat_in_a_long_partition(),
            chat_after_a_loss(),
            chat_with_a_stale_replica(),
        ];
        assert_scenarios_replay(scenarios.map(|choice| choice.scenario), &LAB, &|| Candidate {
            policy: Box::new(settings),
            chosen: Some(Chosen { settings, reused: false }),
        });
    }
}

mod experiments {
    use designs::coast_to_coast_failover::experiments::{CUT, LOSS};

    #[test]
    fn a_freeze_bounds_stranded_writes_and_a_loss_costs_the_lag() {
        let [unfrozen, frozen] = [600.0, 8.0].map(|freeze| CUT.call(&[43.0, 10.0, freeze, 500.0, 80.0, 0.3]).unwrap());
        assert!(
            unfrozen[0] > 4.0 * frozen[0] && unfrozen[1] < frozen[1],
            "{unfrozen:?} {frozen:?}"
        );
        let lost = LOSS.call(&[10.0, 500.0, 0.3]).unwrap();
        assert!(
            (lost[0] - 150.0).abs() < 30.0 && (10.0..12.0).contains(&lost[1]),
            "{lost:?}"
        );
    }
}

mod lab {
    use design_kit::lab::{Lab, SEED, read_knobs};
    use design_kit::testing;
    use designs::coast_to_coast_failover::internal::default_setup;
    use designs::coast_to_coast_failover::lab::LAB;
    use designs::coast_to_coast_failover::system::{FAULT_START, Setup, SiteFault, SiteFaultKind, Way};
    use sim::secs;

    #[test]
    fn only_the_coast_with_stranded_writes_is_hatched() {
        let mut run = LAB.start(&read_knobs(&LAB, [("cut", "90")]).unwrap(), SEED);
        while run.advance(1_000_000) {}
        let rows = run.charts()[0].drawing.rows();
        for label in ["only in the East", "histories diverge"] {
            let row = rows.iter().find(|row| row[2].starts_with(label)).unwrap();
            assert_eq!(row[1], "East");
        }
    }

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("freeze_after", "8")], 10_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[]);
    }

    #[test]
    fn the_defaults_match_the_brief() {
        let brief =
            Setup::with(SiteFault { kind: SiteFaultKind::Partition(Way::Both), from: FAULT_START, lasting: secs(43) });
        assert_eq!(default_setup(7), brief);
    }
}

mod operate {
    use design_kit::testing;
    use designs::coast_to_coast_failover::lab::LAB;
    use designs::coast_to_coast_failover::operate::*;
    use designs::coast_to_coast_failover::policy::{Action, Observation, Policy, Site};
    use designs::coast_to_coast_failover::rules::{NeverPromote, Timed};
    use designs::coast_to_coast_failover::trial::Candidate;
    use judge::at_most;
    use sim::{Time, secs};

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Timed { promote_after: secs(30), freeze_after: secs(20), max_lag: secs(5) };
        let scenarios = [
            short_partition(),
            partition(),
            long_partition(),
            databases_lost(),
            stale_replica(),
            flapping(),
            repeated_short_partitions(),
            one_way_partition(),
            very_long_partition(),
        ];
        testing::assert_scenarios_replay(scenarios, &LAB, &|| Candidate {
            policy: Box::new(settings),
            chosen: None,
        });
    }

    /// Promotes the West after 12 s, and fails back as soon as the East is reachable.
    struct FailsBack;

    impl Policy for FailsBack {
        fn tick(&mut self, observation: &Observation) -> Action {
            if observation.here == Site::East && observation.with_majority && observation.primary == Site::West {
                return Action::Promote(Site::East);
            }
            Timed { promote_after: secs(12), freeze_after: Time::MAX, max_lag: secs(5) }.tick(observation)
        }
    }

    #[test]
    fn generated_faults_shrink_to_one_partition() {
        let trial = flapping().run(|| Box::new(FailsBack)).promotions(at_most(1.5));
        let mut runs = (1..=5).map(|seed| trial.replay(seed));
        let replay = runs.find(|s| s.least.is_some()).expect("a run that breaks the limit");
        testing::assert_replay_is_complete(&replay);
        let least = replay.least.unwrap();
        assert_eq!((least.before.len(), least.after.len()), (5, 1));
        assert_eq!(least.wrong, "2.0 promotions per run");
        assert!(least.runs <= 200 && !least.figure.table.rows.is_empty());
        let remark = trial.verdict().replay;
        assert!(
            remark.contains("this is enough to cause a second promotion: a 13.0"),
            "{remark}"
        );
    }

    #[test]
    fn a_passing_run_has_nothing_to_shrink() {
        let trial = flapping().run(|| Box::new(NeverPromote)).promotions(at_most(1.5));
        assert!(trial.replay(1).least.is_none() && trial.satisfies(|e| e.minimal_faults.is_none()));
    }
}
