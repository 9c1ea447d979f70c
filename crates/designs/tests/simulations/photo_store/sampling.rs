//! Checks that the samples show the same run as the lab measures.

use crate::samples::{sampled, values_at};
use design_kit::lab::SEED;
use designs::photo_store::internal::{default_pod, sample};
use designs::photo_store::lab::LAB;
use designs::photo_store::sizing::{Layout, P99_SLO};
use designs::photo_store::system::{Pod, PodRun};
use sim::secs;

#[test]
fn the_queues_and_rates_agree_with_an_unsampled_run() {
    let samples = sampled(&LAB, sample, "machines=4 machines_lost=1", 30.0).unwrap();
    let mut pod = Pod { machines_down: 1, ..default_pod(Layout::Needles) };
    pod.choice.machines = 4;
    let mut run = PodRun::new(&pod, SEED);
    run.sim.run_until(secs(30));
    let totals = run.totals();
    let in_flight: u64 = totals.iter().map(|totals| totals.reads - totals.latencies.len()).sum();
    let piled = |name: &str| samples.counts[name].iter().map(|machine| machine[30]).sum::<u64>();
    assert_eq!(piled("timely") + piled("late"), in_flight);
    assert_eq!(piled("timely"), 36 * 13, "a disk serves 13 reads in 130 ms");
    let queued = values_at(&samples, 30.0, ["queued_2", "queued_3", "queued_4"]);
    assert_eq!(queued.iter().sum::<f64>(), in_flight as f64);

    let [reads] = values_at(&samples, 30.0, ["reads"]);
    assert!((totals[2].reads as f64 / 20.0 / reads - 1.0).abs() < 0.01, "{reads}");
    let drawn = samples.series["slow"][11..].iter().sum::<f64>() / 20.0;
    let measured = 100.0 * run.finish().totals_of(2).latencies.share_above(P99_SLO);
    assert!((drawn - measured).abs() < 1.0, "{drawn} against {measured}");
}

#[test]
fn four_machines_run_out_of_reads_with_space_to_spare() {
    let samples = sampled(&LAB, sample, "machines=4 machines_lost=1", 10.0).unwrap();
    let names = ["hit_rate", "reads", "capacity", "used", "space"];
    assert_eq!(values_at(&samples, 9.0, names), [90.0, 2100.0, 3600.0, 108.0, 144.0]);
    assert_eq!(values_at(&samples, 10.0, names), [80.0, 4200.0, 3600.0, 108.0, 144.0]);
}

#[test]
fn runs_that_the_picture_cannot_show_are_refused() {
    for (settings, until, reason) in [
        ("machines_lost=1", 60.0, "ends too soon"),
        ("machines_lost=2", 30.0, "one down"),
        ("machines_lost=1 machines=8", 30.0, "up to 7"),
        (
            "machines_lost=1 images=4500 image_size=8 memory=4",
            30.0,
            "raise memory",
        ),
        ("machines_lost=1 machines=3 images=900", 30.0, "reads fail"),
    ] {
        let refusal = sampled(&LAB, sample, settings, until).unwrap_err();
        assert!(refusal.contains(reason), "{settings}: {refusal}");
    }
}
