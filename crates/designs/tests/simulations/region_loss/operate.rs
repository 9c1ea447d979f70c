//! The operate step's scenarios can be recorded and replayed.

use design_kit::testing::{assert_recording_changes_nothing, assert_scenarios_replay};
use designs::region_loss::DESIGN;
use designs::region_loss::internal::Decision;
use designs::region_loss::operate::*;
use designs::region_loss::policy::Rule;
use judge::percent;

fn all_scenarios() -> Vec<Scenario> {
    vec![
        without_machines(),
        with_low_headroom(),
        with_high_headroom(),
        with_very_cold_caches(),
        with_growing_traffic(),
        with_low_headroom_and_no_machines(),
        with_high_headroom_and_very_cold_caches(),
        with_a_traffic_surge(),
        with_any_headroom(),
        with_growth_after_the_move(),
        with_growth_and_new_machines(),
        with_growth_from_low_headroom(),
        with_a_surge_and_very_cold_caches(),
    ]
}

#[test]
fn recording_changes_no_measurement() {
    for scenario in [with_low_headroom(), with_growing_traffic()] {
        assert_recording_changes_nothing::<Decision, _, _>(scenario, &|| Box::new(Rule::ByHeadroom(percent(30), 0.5)));
    }
}

#[test]
fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
    for (_, replay) in assert_scenarios_replay(all_scenarios(), DESIGN.lab, &|| Box::new(Rule::Wait)) {
        assert!(
            replay
                .table
                .rows
                .iter()
                .all(|row| row[1] == figures::number(67.0, 0, "%"))
        );
    }
}
