//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::look_aside_cache::internal::{lab_system, record};
use designs::look_aside_cache::lab::LAB;
use designs::look_aside_cache::rules::OneForAll;
use designs::look_aside_cache::system::{SystemRun, ratio};

#[test]
fn every_frame_agrees_with_an_unrecorded_run() {
    let grid = recorded(&LAB, record, "run_lasts=40", 30.0).unwrap();
    let run = SystemRun::new(&lab_system("run_lasts=40"), Box::new(OneForAll::LEASE), SEED);
    let errors: Vec<u32> = run.finish().totals().slices[..=30]
        .iter()
        .map(|second| (100.0 * ratio(second.requests - second.served, second.requests)).round() as u32)
        .collect();
    assert_eq!(grid.gauges[1].values, errors);
    assert_eq!([5, 30].map(|second| grid.gauges[0].values[second]), [0, 100]);
}

#[test]
fn a_restart_empties_one_column_for_each_cold_node() {
    let grid = recorded(&LAB, record, "emptied=4 run_lasts=20", 10.0).unwrap();
    for (node, keys) in looks_at(&grid, 10).chunks(grid.rows).enumerate() {
        assert_eq!(keys.contains(&Look::Healthy), node < 16, "node {node}");
    }
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for (settings, reason) in [
        ("run_lasts=20", "raise run_lasts"),
        ("patience=2000", "timing out after 1 s"),
        ("away=5", "timing out after 1 s"),
        ("values=1000", "keys on each node"),
    ] {
        let error = recorded(&LAB, record, settings, 30.0).unwrap_err();
        assert!(error.contains(reason), "{settings}: {error}");
    }
}
