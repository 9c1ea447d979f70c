//! Fault schedules and measurements in the simulated system.

use design_kit::lab::SEED;
use designs::coast_to_coast_failover::internal::{Schedule, flapping_failures, freeze_lead, scheduled_setup};
use designs::coast_to_coast_failover::system::{SiteFaultKind, Span, Way, flapping, overlap};
use sim::{Time, secs};

#[test]
fn overlap_sums_the_common_intervals() {
    let span = |from, until| Span { from: secs(from), until: secs(until) };
    let (sum, first) = overlap(&[span(0, 10), span(20, 30)], &[span(5, 22), span(29, 40)]);
    assert_eq!((sum, first), (secs(5) + secs(2) + secs(1), Some(secs(5))));
    assert_eq!(overlap(&[span(0, 10)], &[span(10, 20)]), (Time::ZERO, None));
}

#[test]
fn a_flapping_link_is_determined_by_its_seed() {
    assert_eq!(flapping(4, 5), flapping(4, 5));
    assert_ne!(flapping(4, 5), flapping(5, 5));
    let faults = flapping(4, 5);
    assert!(faults.windows(2).all(|w| w[0].end() + secs(10) <= w[1].from));
}

#[test]
fn the_start_depends_on_the_seed_and_not_on_the_scenario() {
    let start = |knobs, seed| scheduled_setup(Schedule::RandomStart, knobs, seed).faults[0].from;
    assert_ne!(start("cut=90", 1), start("cut=90", 2));
    assert_eq!(start("cut=90", 1), start("cut=90 lag=40000", 1));
}

#[test]
fn a_one_way_partition_alternates_its_direction() {
    let fault = |seed| scheduled_setup(Schedule::EitherDirection, "cut=90", seed).faults[0].kind;
    assert_eq!(
        [1, 2].map(fault),
        [Way::FromEast, Way::ToEast].map(SiteFaultKind::Partition)
    );
}

#[test]
fn repeated_faults_do_not_overlap_and_end_before_the_run() {
    let setup = scheduled_setup(Schedule::Repeated, "cut=5", 1);
    assert!(setup.faults.windows(2).all(|w| w[0].end() + secs(20) <= w[1].from));
    assert_eq!(setup.end, setup.faults[2].end() + secs(30));
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn sampled_answers_do_not_depend_on_the_seeds() {
    for (name, answer) in [
        ("freeze_lead", freeze_lead as fn(u64) -> f64),
        ("flapping_failures", |seed| flapping_failures(seed).0),
        ("comes_and_goes", |seed| flapping_failures(seed).1),
    ] {
        let found: Vec<f64> = (0..10).map(|pool| answer(SEED + 1_000 * pool)).collect();
        let mean = found.iter().sum::<f64>() / found.len() as f64;
        let outliers = found.iter().filter(|v| (*v / mean - 1.0).abs() > 0.1);
        assert_eq!(outliers.count(), 0, "{name}: {found:?}");
    }
}
