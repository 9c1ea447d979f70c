//! Checks that a recording shows the same run as the lab measures.

use design_kit::lab::{KnobValues, Lab, SEED, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::look_aside_cache::internal::{lab_system, record};
use designs::look_aside_cache::lab::LAB;
use designs::look_aside_cache::rules::OneForAll;
use designs::look_aside_cache::system::{SystemRun, ratio};

fn recorded(settings: &str, until: f64) -> Result<Grid, String> {
    let pairs = settings
        .split_whitespace()
        .filter_map(|setting| setting.split_once('='));
    let values = KnobValues::snapped(LAB.knobs(), &read_knobs(&LAB, pairs)?);
    match record(&values, until)? {
        Recording::Grid(grid) => Ok(grid),
        other => panic!("expected a grid, not {other:?}"),
    }
}

fn looks_at(grid: &Grid, time: usize) -> Vec<Look> {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in grid.changes.iter().filter(|(frame, ..)| *frame <= time) {
        looks[cell] = look;
    }
    looks
}

#[test]
fn every_frame_agrees_with_an_unrecorded_run() {
    let grid = recorded("run_lasts=40", 30.0).unwrap();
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
    let grid = recorded("emptied=4 run_lasts=20", 10.0).unwrap();
    for (node, keys) in looks_at(&grid, 10).chunks(grid.rows).enumerate() {
        assert_eq!(keys.contains(&Look::Healthy), node < 16, "node {node}");
    }
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for settings in ["run_lasts=20", "patience=2000", "away=5", "values=1000"] {
        assert!(recorded(settings, 30.0).is_err(), "{settings}");
    }
}
