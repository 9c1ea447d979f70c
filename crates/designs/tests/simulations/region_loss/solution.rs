//! What the solution's policy does beyond the scenarios: the task's promises hold, and its stated weaknesses are real.

use designs::region_loss::internal::system_with;
use designs::region_loss::policy::Rule;
use designs::region_loss::system::{System, SystemRun, Totals};
use designs::region_loss::{Answer, Observation, Order, Policy, mins, percent};
use sim::secs;

fn run(system: &System, policy: Answer) -> Totals {
    SystemRun::new(system, policy, 1).finish().totals()
}

fn run_solution(system: &System) -> Totals {
    run(
        system,
        Box::new(Rule::ByHeadroom(percent(160.0 * system.utilisation - 100.0), 0.7)),
    )
}

#[test]
fn it_keeps_the_promises_when_the_tasks_conditions_combine() {
    for settings in ["cold=2", "cold=4", "cold=2 stops_for=30", "cold=4 stops_for=30"] {
        let base = system_with(settings);
        for usual in [0.45, 0.6, 0.7, 0.8] {
            let totals = run_solution(&System { utilisation: usual, ..base });
            let restored = totals.recent_mean(|minute| minute.restored);
            assert_eq!(totals.healthy_region_downtime(), 0.0, "{settings} {usual}");
            assert!(
                settings.contains("stops_for") || restored > 0.95,
                "{settings} {usual}: {restored}"
            );
        }
        for usual in [0.45, 0.6, 0.75] {
            for (growth, surge) in [(0.25, 0.0), (0.0, 0.25)] {
                let totals = run_solution(&System { utilisation: usual, growth, surge, ..base });
                let slowest = totals
                    .minutes
                    .iter()
                    .map(|minute| minute.local_latency)
                    .fold(0.0, f64::max);
                assert!(
                    totals.healthy_region_downtime() == 0.0 && slowest < 900.0,
                    "{settings} {usual} {growth}: {slowest}"
                );
            }
        }
    }
}

#[test]
fn it_leaves_users_behind_when_traffic_grows() {
    let restored = run_solution(&system_with("growth=25")).recent_mean(|minute| minute.restored);
    assert!((0.4..0.55).contains(&restored), "{restored}");
}

#[test]
fn a_sudden_rise_of_ten_per_cent_takes_the_survivors_down() {
    /// The model has no such rise, but giving up 10% extra machines raises utilisation in the same way.
    struct Step;

    impl Policy for Step {
        fn evacuate(&mut self, seen: &Observation) -> Order {
            Rule::ByHeadroom(percent(if seen.since < mins(30) { 10 } else { 0 }), 0.7).evacuate(seen)
        }
    }

    let system = System { utilisation: 0.66 * 1.1, launch_time: secs(1), ..System::default() };
    let downtime = run(&system, Box::new(Step)).healthy_region_downtime();
    assert!((88.0..90.0).contains(&downtime), "{downtime}");
}
