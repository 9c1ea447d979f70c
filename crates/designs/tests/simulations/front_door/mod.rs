//! Design 03: Front door.

mod chapter;
mod coarse_model;
mod examples;
mod feedback;
mod model;
mod rules;
mod sampling;
mod trial;

use designs::front_door::operate::Scenario;

/// A scenario with a quarter of the workers, and so of the traffic.
fn scaled_down(mut scenario: Scenario) -> Scenario {
    scenario.spec.system.workers /= 4;
    scenario
}

mod lab {
    use design_kit::testing;
    use designs::front_door::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("run_lasts", "10")], 8_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("run_lasts", "10")]);
    }
}

mod system {
    use designs::front_door::policy::Policy;
    use designs::front_door::rules::RoundRobin;
    use designs::front_door::system::{Fault, System, SystemRun, Totals};
    use sim::Time;

    fn run(system: &System, policy: fn() -> Box<dyn Policy>) -> Totals {
        SystemRun::new(system, &mut || policy(), 3).finish().totals()
    }

    #[test]
    fn round_robin_spreads_requests_evenly_without_errors() {
        let t = run(&System::default(), || Box::new(RoundRobin::default()));
        let requests = t.requests as f64;
        assert!((requests / (30.0 * 960.0) - 1.0).abs() < 0.03, "{requests}");
        assert!(t.sent.iter().all(|s| (*s as f64 * 20.0 / requests - 1.0).abs() < 0.01));
        assert!(t.error_rate() < 1e-3, "{}", t.error_rate());
        // 60% of 160 workers.
        assert!((t.busy_workers() - 96.0).abs() < 3.0, "{}", t.busy_workers());
    }

    #[test]
    fn requests_to_a_hung_server_time_out() {
        let faults = vec![Fault { hangs: true, from: Time::ZERO, ..Fault::FAST }];
        let t = run(&System { faults, ..System::default() }, || {
            Box::new(RoundRobin::default())
        });
        assert!((t.error_rate() - 0.05).abs() < 0.002, "{}", t.error_rate());
        assert_eq!(t.errors, 0);
    }
}
