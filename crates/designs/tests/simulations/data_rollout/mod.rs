//! Design 15: Rolling out a data change.

mod chapter;
mod coarse_model;
mod feedback;
mod later_stages;
mod model;
mod operate;
mod recording;
mod sampling;

use designs::data_rollout::operate::Scenario;

/// A scenario with a quarter of the fleet.
fn scaled_down(mut scenario: Scenario) -> Scenario {
    scenario.spec.system.machines /= 4;
    scenario
}

mod lab {
    use design_kit::testing;
    use designs::data_rollout::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("fault", "crash"), ("run_lasts", "12")], 500);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("run_lasts", "6")]);
    }
}

mod system_fleet {
    use designs::data_rollout::rules::AlwaysAdvance;
    use designs::data_rollout::system::{Fault, System, SystemRun, hours};
    use sim::Time;

    /// The error rate is 2%, or slightly less whenever a machine is down for an unrelated reason.
    #[test]
    fn a_paged_engineer_activates_the_kill_switch() {
        let fault = Fault { after: hours(9), ramp: Time::ZERO, fails: 0.02, crashes: false, region: None };
        for seed in 1..=8 {
            let system = System { stages: Vec::new(), fault: Some(fault), end: hours(14), ..System::default() };
            let run = SystemRun::new(&system, Box::new(AlwaysAdvance), seed).finish();
            let called = run.outcome().paged_at.expect("somebody is called");
            assert_eq!(
                run.outcome().frozen_at,
                Some(called + system.on_call_response_time),
                "seed {seed}"
            );
        }
    }
}
