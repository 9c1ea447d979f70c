//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{final_count, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::photo_store::internal::{default_pod, record};
use designs::photo_store::lab::LAB;
use designs::photo_store::sizing::{Layout, PROMISE};
use designs::photo_store::system::{Pod, PodRun};
use sim::secs;

#[test]
fn the_reads_and_gauges_agree_with_an_unrecorded_run() {
    let pod = Pod { lost: 2, ..default_pod(Layout::Needles) };
    let mut run = PodRun::new(&pod, SEED);
    run.sim.run_until(secs(10));
    let in_flight: u64 = run
        .totals()
        .iter()
        .map(|totals| totals.reads - totals.times.len())
        .sum();
    let grid = recorded(&LAB, record, "machines_lost=2", 10.0).unwrap();
    assert_eq!(final_count(&grid, Look::Healthy), 48);
    assert_eq!(final_count(&grid, Look::Busy) as u64, in_flight);

    let grid = recorded(&LAB, record, "machines_lost=2", 30.0).unwrap();
    let drawn = f64::from(grid.gauges[1].values[11..].iter().sum::<u32>()) / 20.0;
    let measured = 100.0 * run.finish().totals_of(2).times.share_above(PROMISE);
    assert!((drawn - measured).abs() < 1.0, "{drawn} against {measured}");
    assert_eq!(grid.gauges[0].values, [50; 31]);
}

#[test]
fn runs_that_the_grid_cannot_show_are_refused() {
    assert!(recorded(&LAB, record, "", 61.0).unwrap_err().contains("ends before"));
    assert!(
        recorded(&LAB, record, "machines=7", 30.0)
            .unwrap_err()
            .contains("has room")
    );
    assert!(
        recorded(&LAB, record, "machines_lost=3", 30.0)
            .unwrap_err()
            .contains("reads fail")
    );
}
