//! Records a lab's run, and replays its grid as a live figure does.

use design_kit::lab::{KnobValues, Lab, read_knobs};
use design_kit::recording::{Grid, Look, Recorder, Recording};

/// Splits settings such as `rate=off at_once=10` into names and values.
pub(crate) fn pairs(settings: &str) -> Vec<(&str, &str)> {
    let words = settings.split_whitespace();
    words
        .map(|word| word.split_once('=').expect("a setting is name=value"))
        .collect()
}

/// A recording, or the recorder's reason for refusing. An invalid setting panics, so it can't pass for a refusal.
#[track_caller]
pub(crate) fn recording(lab: &dyn Lab, record: Recorder, settings: &str, until: f64) -> Result<Recording, String> {
    let values = read_knobs(lab, pairs(settings)).unwrap();
    record(&KnobValues::snapped(lab.knobs(), &values), until)
}

/// A [`recording`] that must be a grid, with every change inside it.
#[track_caller]
pub(crate) fn recorded(lab: &dyn Lab, record: Recorder, settings: &str, until: f64) -> Result<Grid, String> {
    let grid = match recording(lab, record, settings, until)? {
        Recording::Grid(grid) => grid,
        other => panic!("expected a grid, not {other:?}"),
    };
    let Grid { columns, rows, .. } = grid;
    for &(frame, cell, _) in &grid.changes {
        assert!(
            cell < columns * rows,
            "frame {frame} changes cell {cell}, outside {columns} × {rows}: {settings}"
        );
    }
    Ok(grid)
}

/// Every cell's look in a frame.
pub(crate) fn looks_at(grid: &Grid, frame: usize) -> Vec<Look> {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in grid.changes.iter().filter(|(from, ..)| *from <= frame) {
        looks[cell] = look;
    }
    looks
}
