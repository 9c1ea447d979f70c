//! Design 01: Photo store.

mod chapter;
mod model;
mod sampling;
mod steps;

mod choose {
    use design_kit::experiment::Experiment;
    use design_kit::replay::sentence;
    use design_kit::testing::assert_scenarios_replay;
    use designs::photo_store::choose::{
        album_in_the_bad_hour, archive_in_the_bad_hour, photos_after_losing_two_machines, photos_at_the_daily_peak,
        photos_in_the_bad_hour,
    };
    use designs::photo_store::lab::LAB;
    use designs::photo_store::sizing::{Choice, designs_in_brief};
    use designs::photo_store::system::{PodRun, Totals};

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let choice = || Choice { machines: 5, ..designs_in_brief()[0] };
        let scenarios = [
            photos_at_the_daily_peak(),
            photos_in_the_bad_hour(),
            photos_after_losing_two_machines(),
            archive_in_the_bad_hour(),
            album_in_the_bad_hour(),
        ]
        .map(|choice| choice.scenario);
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &choice) {
            let summary = replay.summary;
            assert!(summary.starts_with(&sentence(scenario.description)), "{summary}");
        }
    }

    #[test]
    fn a_replay_compares_with_a_store_that_has_space_for_its_replicas() {
        let choice = Choice { machines: 8, copies: 1, ..designs_in_brief()[1] };
        let mut scenario = archive_in_the_bad_hour().scenario.spec;
        scenario.system.choice = choice;
        let replay = Totals::replay(&scenario, &|| choice, 3);
        let row = |what: &str| replay.table.rows.iter().find(|r| r[0] == what).unwrap()[1].clone();
        assert_eq!(
            [row("replicas per image"), row("disks needed for space")],
            ["1", "93.3"]
        );
        assert!(
            replay.summary.contains("a read success rate of 8"),
            "{}",
            replay.summary
        );
    }

    #[test]
    fn a_replay_shows_the_results_of_one_run() {
        let choice = Choice { machines: 5, ..designs_in_brief()[1] };
        let mut scenario = photos_in_the_bad_hour().scenario.spec;
        scenario.system.choice = choice;
        let totals = PodRun::new(&scenario.system, 3).finish().totals();
        let replay = Totals::replay(&scenario, &|| choice, 3);
        let row = replay.table.rows.iter().find(|r| r[0] == "disk utilisation").unwrap();
        assert_eq!(row[2], figures::number(totals[1].utilisation() * 100.0, 0, "%"));
        assert_ne!(row[1], row[2]);
    }
}

mod lab {
    use design_kit::testing;
    use designs::photo_store::internal::default_pod;
    use designs::photo_store::lab::LAB;
    use designs::photo_store::sizing::{Layout, World, designs_in_brief};

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("requests", "4000"), ("machines", "2")], 20_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("requests", "1000"), ("machines", "2")]);
    }

    #[test]
    fn the_defaults_match_the_brief() {
        let pod = default_pod(Layout::Files);
        assert_eq!(pod.world, World::default());
        assert_eq!(pod.choice, designs_in_brief()[0]);
    }
}

mod sizing {
    use designs::photo_store::sizing::{World, designs_in_brief};
    use models::storage;

    /// Learners read the primers before committing the worksheet, so the calculators' defaults must not give away its
    /// answers.
    #[test]
    fn the_primers_calculators_do_not_default_to_the_brief() {
        let default_outputs = |m: &models::Model| {
            let defaults: Vec<f64> = m.inputs.iter().map(|i| i.default).collect();
            m.call(&defaults).unwrap()
        };
        let w = World::default();
        let growth = w.reads(w.bad_hour_hit_rate()) / w.reads(w.hit_rate);
        assert!(default_outputs(&models::caches::MISSES)[2] < 0.8 * growth);
        let disks = w.disks(&designs_in_brief()[1]);
        for (output, brief) in
            default_outputs(&storage::NEEDS)
                .into_iter()
                .zip([disks.space, disks.operations, disks.memory])
        {
            assert!((output / brief - 1.0).abs() > 0.2, "{output} and {brief}");
        }
    }
}
