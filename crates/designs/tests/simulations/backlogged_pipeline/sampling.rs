//! Checks that the samples show the same run as the lab measures, and that the headroom is what drains the backlog.

use crate::samples::{sampled, story, values_at};
use design_kit::lab::SEED;
use designs::backlogged_pipeline::internal::{lab_system, sample};
use designs::backlogged_pipeline::lab::LAB;
use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::SystemRun;

#[test]
fn every_frame_agrees_with_an_unsampled_run() {
    let samples = sampled(&LAB, sample, "workers=9", 100.0).unwrap();
    let run = SystemRun::new(&lab_system("workers=9"), Box::new(InOrder::FIFO), SEED);
    for (measured, minute) in run.finish().totals().slices.iter().zip(1..=100) {
        let [backlog, on_time, late, down] = values_at(&samples, minute.into(), ["backlog", "on_time", "late", "down"]);
        assert_eq!(backlog, measured.queue_length as f64);
        assert!((on_time + late - measured.sent as f64 / 60.0).abs() < 0.11);
        // Workers that go down still finish the message that they are sending.
        assert_eq!(down > 0.0, on_time + late <= 0.2, "minute {minute}");
    }
    assert_eq!(story(&samples), ["start", "down", "recovered", "drained"]);
}

#[test]
fn the_backlog_shrinks_at_the_rate_of_the_headroom() {
    for workers in [6, 7, 12] {
        let samples = sampled(&LAB, sample, &format!("workers={workers}"), 200.0).unwrap();
        let ([backlog], [headroom]) = (
            values_at(&samples, 40.0, ["backlog"]),
            values_at(&samples, 41.0, ["headroom"]),
        );
        let seconds = 60.0 * (samples.time_of("drained").unwrap() - 40.0);
        assert!((backlog / seconds / headroom - 1.0).abs() < 0.1, "{workers} workers");
    }
}

#[test]
fn settings_that_the_picture_would_misrepresent_are_refused() {
    for (settings, reason) in [
        ("run_lasts=20", "raise run_lasts"),
        ("again=yes", "steady arrivals"),
        ("rush=1.5", "steady arrivals"),
        ("crowd=100", "steady arrivals"),
        ("rule=oldest-useful", "plain FIFO"),
    ] {
        let error = sampled(&LAB, sample, settings, 30.0).unwrap_err();
        assert!(error.contains(reason), "{settings}: {error}");
    }
}
