//! Design 13: Serving a language model.

mod engine;
mod feedback;
mod model;
mod routing;
mod sampling;
mod soak;

mod lab {
    use design_kit::lab::{final_picture, read_knobs};
    use design_kit::testing;
    use designs::llm_serving::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[], 5_000);
    }

    #[test]
    fn a_policy_compared_with_itself_has_one_line() {
        // At this rate both policies are always on time, so only the names tell their lines apart.
        for (against, lines) in [("least", 1), ("cache", 2)] {
            let values = read_knobs(&LAB, [("against", against), ("rate", "1")]).unwrap();
            let svg = &final_picture(&LAB, &values).figures[0].svg.0;
            assert_eq!(svg.matches("class=\"f-line").count(), lines);
            assert_eq!(svg.matches(">least connections<").count(), 1);
        }
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[]);
    }
}

mod operate {
    use design_kit::testing::{assert_recording_changes_nothing, assert_scenarios_replay};
    use designs::llm_serving::internal::Entry;
    use designs::llm_serving::lab::LAB;
    use designs::llm_serving::operate::*;
    use designs::llm_serving::policy::{Action, Answer, Policy, Replica};
    use designs::llm_serving::rules::{Placement, Routing};
    use judge::{at_least, percent};

    #[test]
    fn the_routers_that_win_the_lab_goal_do_not_pass() {
        fn router<const IMBALANCE: u32>() -> Answer {
            Box::new(Routing { placement: Placement::CacheAware(IMBALANCE), queue_limit: None })
        }
        for answer in [router::<8>, router::<16>] {
            assert!(
                !replicas_crash()
                    .run(answer)
                    .on_time(at_least(percent(60)))
                    .verdict()
                    .passed
            );
        }
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            healthy_fleet(),
            hot_tenant(),
            short_prompts(),
            traffic_surge(),
            replicas_crash(),
            replicas_return(),
        ];
        assert_scenarios_replay(scenarios, &LAB, &|| Box::new(Routing::CACHE_AWARE));
        assert_scenarios_replay([soak_test()], &LAB, &|| Box::new(Routing::CACHE_AWARE));
    }

    #[test]
    fn sending_to_a_replica_that_is_down_is_reported() {
        struct ByPosition;
        impl Policy for ByPosition {
            fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
                Action::Send(tenant % replicas.len())
            }
        }
        let verdict = replicas_crash()
            .run(|| Box::new(ByPosition))
            .on_time(at_least(percent(0)))
            .verdict();
        assert!(!verdict.passed && verdict.observed.contains("was down"), "{verdict}");
    }

    #[test]
    fn recording_changes_no_measurement() {
        let answer = || -> Answer { Box::new(Routing::WITH_QUEUE_LIMIT) };
        assert_recording_changes_nothing::<Entry, _, _>(replicas_crash(), &answer);
        assert_recording_changes_nothing::<Entry, _, _>(soak_test(), &answer);
    }
}

mod system {
    use designs::llm_serving::rules::Routing;
    use designs::llm_serving::setup::Setup;
    use designs::llm_serving::system::{Outcomes, Totals, simulate};

    #[test]
    fn every_request_ends_exactly_once_whatever_the_policy_and_fault() {
        let arrivals = |totals: &Totals| totals.timeline.iter().map(Outcomes::total).collect::<Vec<_>>();
        let healthy = simulate(&Setup::default(), Routing::CACHE_AWARE, 1);
        for routing in [
            Routing::LEAST_CONNECTIONS,
            Routing::TENANT_HASH,
            Routing::WITH_QUEUE_LIMIT,
        ] {
            let faulty = simulate(&Setup { crashed: 4, ..Setup::default() }, routing, 1);
            assert_eq!(arrivals(&faulty), arrivals(&healthy));
            assert!(faulty.timeline.iter().any(|slice| slice.lost > 0));
        }
    }

    #[test]
    fn without_affinity_the_hit_rate_is_the_share_of_prefixes_that_fit_on_one_replica() {
        let hit_rate = simulate(&Setup::default(), Routing::LEAST_CONNECTIONS, 1)
            .outcomes
            .hit_rate();
        assert!((35.0 / 150.0..51.0 / 150.0).contains(&hit_rate), "{hit_rate}");
    }
}
