//! Faults and measurements in the simulated system, and how they vary between seeds.

use designs::retry_storm::internal::{Variation, completion_time, system_with};
use designs::retry_storm::rules::NeverRetry;
use designs::retry_storm::system::{Slice, Slowdown, System, Totals};
use sim::{Time, ms, secs};
use std::collections::BTreeSet;

#[test]
fn work_stops_during_a_stall_and_resumes_afterwards() {
    let stall = Slowdown { from: ms(100), lasting: ms(50), speed: 0.0 };
    assert_eq!(completion_time(&stall, ms(0), ms(100)), ms(100));
    assert_eq!(completion_time(&stall, ms(0), ms(101)), ms(151));
    assert_eq!(completion_time(&stall, ms(120), ms(10)), ms(160));
    assert_eq!(completion_time(&stall, ms(150), ms(10)), ms(160));
}

#[test]
fn work_takes_longer_during_a_slowdown() {
    let slow = Slowdown { from: ms(100), lasting: ms(100), speed: 0.5 };
    assert_eq!(completion_time(&slow, ms(100), ms(20)), ms(140));
    assert_eq!(completion_time(&slow, ms(90), ms(20)), ms(120));
    assert_eq!(completion_time(&slow, ms(190), ms(20)), ms(215));
}

fn seconds(succeeded: &[u64]) -> Totals {
    let slice = |&succeeded| Slice { requests: 100, succeeded, ..Slice::default() };
    Totals { runs: 1, slices: succeeded.iter().map(slice).collect(), ..Totals::default() }
}

#[test]
fn recovery_starts_with_the_first_window_after_the_last_unhealthy_one() {
    let t = seconds(&[100, 100, 0, 0, 100, 100, 100, 100, 100, 100, 100]);
    assert_eq!(t.recovery_time(secs(2), secs(11)), Some(secs(2)));
    assert_eq!(t.recovery_time(secs(4), secs(11)), Some(Time::ZERO));
    let relapse = seconds(&[100, 100, 100, 100, 100, 100, 90, 100, 100, 100, 100, 100]);
    assert_eq!(relapse.recovery_time(secs(0), secs(12)), Some(secs(7)));
    assert_eq!(relapse.recovery_time(secs(0), secs(11)), None);
}

#[test]
fn the_worst_window_is_not_diluted_by_the_rest_of_the_run() {
    let t = seconds(&[100, 100, 100, 100, 100, 100, 90, 100, 100, 100, 100, 100]);
    assert_eq!(t.worst_success_rate(secs(0), secs(12)), 0.98);
    assert_eq!(t.worst_success_rate(secs(7), secs(12)), 1.0);
}

#[test]
fn any_shard_can_be_down() {
    let shard = |seed| Variation::of(&System::default(), seed).system.dead_shard_number;
    assert_eq!((1..=100).map(shard).collect::<BTreeSet<_>>().len(), 10);
}

#[test]
fn faults_start_at_different_times_but_line_up_in_the_results() {
    let scenario = System {
        failing: 1.0,
        error_burst: Some((secs(10), secs(15))),
        ..system_with("stall_lasts=0", (10, 20))
    };
    let mut starts = BTreeSet::new();
    for seed in 1..=4 {
        let variation = Variation::of(&scenario, seed);
        starts.insert(variation.system.error_burst);
        let totals = variation.run(&|| Box::new(NeverRetry), seed);
        assert_eq!(totals.success_rate(secs(10), secs(15)), 0.0);
        assert!(totals.success_rate(secs(5), secs(10)) > 0.99 && totals.success_rate(secs(15), secs(20)) > 0.99);
    }
    assert!(starts.len() > 1);
}
