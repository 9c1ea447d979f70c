//! Checks that a recording shows the same run as the lab measures.

use design_kit::lab::{KnobValues, Lab, SEED, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::backlogged_pipeline::internal::{lab_system, record};
use designs::backlogged_pipeline::lab::LAB;
use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::{SystemRun, ratio};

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
fn every_minute_agrees_with_an_unrecorded_run() {
    let grid = recorded("", 200.0).unwrap();
    let run = SystemRun::new(&lab_system(""), Box::new(InOrder::PLAIN), SEED);
    let end = looks_at(&grid, 200);
    for (minute, measured) in run.finish().totals().slices[..200].iter().enumerate() {
        let [backlog, expired] = [0, 1].map(|gauge| &grid.gauges[gauge].values);
        assert_eq!(
            u64::from(backlog[minute + 1]),
            if measured.waiting > 30 { measured.waiting } else { 0 }
        );
        assert_eq!(u64::from(expired[minute + 1] - expired[minute]), measured.vain);
        let on_time = ratio(measured.in_time, measured.notices);
        match end[minute / 8 * grid.rows + minute % 8] {
            Look::Healthy => assert!(on_time > 0.0, "minute {minute}"),
            Look::Broken => assert!(on_time < 1.0, "minute {minute}"),
            other => panic!("minute {minute} ends as {other:?}"),
        }
    }
}

#[test]
fn the_check_discards_only_notifications() {
    let grid = recorded("rule=oldest-useful run_lasts=60", 60.0).unwrap();
    let end = looks_at(&grid, 60);
    assert!(end.contains(&Look::Incomplete) && !end.contains(&Look::Broken));
    assert!(
        end.chunks(grid.rows)
            .all(|column| !column[8..].contains(&Look::Incomplete))
    );
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for settings in ["run_lasts=20", "again=yes", "rush=1.5", "crowd=100", "rate=0"] {
        assert!(recorded(settings, 30.0).is_err(), "{settings}");
    }
}
