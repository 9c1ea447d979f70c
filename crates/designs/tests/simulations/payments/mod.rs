//! Design 12: Taking a payment.

mod feedback;
mod model;

mod lab {
    use design_kit::testing;
    use designs::payments::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("rate", "1")], 1_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("rate", "1")]);
    }
}

mod operate {
    use design_kit::testing::{assert_recording_changes_nothing, assert_scenarios_replay};
    use designs::payments::internal::Entry;
    use designs::payments::lab::LAB;
    use designs::payments::operate::{
        brownout, lost_messages, outage, worker_down_for_a_day, worker_down_for_a_weekend,
    };
    use designs::payments::rules::AlwaysRetry;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            brownout(),
            lost_messages(),
            outage(),
            worker_down_for_a_day(),
            worker_down_for_a_weekend(),
        ];
        assert_scenarios_replay(scenarios, &LAB, &|| Box::new(AlwaysRetry));
    }

    #[test]
    fn recording_changes_no_measurement() {
        for scenario in [brownout(), outage(), worker_down_for_a_day()] {
            assert_recording_changes_nothing::<Entry, _, _>(scenario, &|| Box::new(AlwaysRetry));
        }
    }
}
