//! The fleet's stages and restarts, and the errors that a policy sees.

use designs::data_rollout::internal::{
    BAKE, errors, fleet, poisson, reach, region, stage_of, stopped_by_spikes, until_next_start, with_spikes,
};
use designs::data_rollout::system::{EVERY_REQUEST, REGIONS, System, hours, minutes};
use judge::Percent;
use sim::Stream;

#[test]
fn every_stage_has_its_share_of_every_region() {
    let system = System::default();
    for (stage, share) in [(0, 1), (1, 10), (2, 50), (3, 100)] {
        let mut machines = [0; 5];
        for m in 0..reach(&system, stage) {
            machines[region(m)] += 1;
        }
        let expected = REGIONS.map(|r| r * share);
        assert_eq!(machines, expected, "stage {stage}");
    }
}

#[test]
fn a_machine_belongs_to_the_first_stage_that_reaches_it() {
    let fleet = fleet(&System::default(), 1);
    let stages = [0, 19, 20, 199, 200, 999, 1_000, 1_999].map(|m| stage_of(&fleet, m));
    assert_eq!(stages, [0, 0, 1, 1, 2, 2, 3, 3]);
}

#[test]
fn crash_looping_machines_restart_in_lockstep() {
    let mut fleet = fleet(&System::default(), 1);
    assert_eq!(until_next_start(&mut fleet, minutes(1), minutes(6)), minutes(3));
    assert_eq!(until_next_start(&mut fleet, minutes(1), minutes(1)), minutes(4));
    assert_eq!(until_next_start(&mut fleet, minutes(1), minutes(5)), minutes(0));
}

#[test]
fn poisson_samples_have_the_right_mean_and_variance() {
    for mean in [0.3, 3.0, 40.0, 300.0] {
        let mut stream = Stream::new(1, 1 << 40);
        let counts: Vec<f64> = (0..20_000).map(|_| poisson(&mut stream, mean)).collect();
        let average = counts.iter().sum::<f64>() / counts.len() as f64;
        let variance = counts.iter().map(|c| (c - average) * (c - average)).sum::<f64>() / counts.len() as f64;
        assert!((average / mean - 1.0).abs() < 0.05, "{mean}: {average}");
        assert!((variance / mean - 1.0).abs() < 0.05, "{mean}: {variance}");
    }
}

#[test]
fn sampling_every_request_gives_the_exact_rate() {
    let mut stream = Stream::new(1, 1 << 40);
    let [more, usual] = [0.005 + 0.03, 0.005].map(|failing| errors(&mut stream, EVERY_REQUEST, 1, failing));
    assert_eq!(more, usual + Percent(3.0));
}

#[test]
fn runs_match_the_formula_for_changes_stopped_by_spikes() {
    let runs = with_spikes(hours(12), hours(13));
    // A rollout that saw no spike completes as soon as its stages are over.
    let stopped = runs.iter().filter(|done| **done != Some(BAKE * 3)).count() as f64;
    let share = 100.0 * stopped / runs.len() as f64;
    // Allow for sampling noise in a share of about 63%.
    let formula = stopped_by_spikes(hours(12));
    assert!((share - formula).abs() < 3.5, "{share} and {formula}");
}
