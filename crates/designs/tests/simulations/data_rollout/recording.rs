//! Checks that a recording shows the same run as the model measures, and the story that the essay tells about it.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::{Grid, Look};
use designs::data_rollout::internal::{record, run};
use designs::data_rollout::lab::LAB;

const DORMANT: &str = "fault=crash read_from=16 run_lasts=24";

/// How many machines the cells with a look stand for.
fn drawn(grid: &Grid, hour: f64, wanted: Look) -> u32 {
    let looks = looks_at(grid, (hour / grid.step) as usize);
    10 * looks.iter().filter(|look| **look == wanted).count() as u32
}

#[test]
fn a_recording_agrees_with_an_unrecorded_run() {
    for plan in ["all-at-once", "by-the-clock", "by-reads"] {
        let settings = format!("{DORMANT} plan={plan}");
        let (grid, outcome) = (recorded(&LAB, record, &settings, 18.0).unwrap(), run(&settings, SEED));
        let mut peak: f64 = 0.0;
        for (frame, reached) in grid.gauges[0].values.iter().enumerate() {
            // A minute is measured at the same moment as a check, so use the next one.
            peak = peak.max(outcome.minutes[15 * frame + 1].exposed);
            assert_eq!(*reached, (2_000.0 * peak).round() as u32, "{plan}, frame {frame}");
        }
        assert_eq!(grid.gauges[1].values.last(), Some(&outcome.peak_down), "{plan}");
        assert_eq!(drawn(&grid, 18.0, Look::Broken), outcome.peak_down, "{plan}");
    }
}

#[test]
fn a_dormant_row_passes_every_stage_unread() {
    let grid = recorded(&LAB, record, &format!("{DORMANT} plan=by-the-clock"), 18.0).unwrap();
    let unread = [3.0, 7.0, 11.0, 15.0].map(|hour| drawn(&grid, hour, Look::Incomplete));
    assert_eq!(unread, [20, 200, 1_000, 2_000]);
    assert_eq!(drawn(&grid, 16.25, Look::Down), 2_000);
}

#[test]
fn healthy_machines_dilute_a_leaking_canary() {
    let grid = recorded(&LAB, record, "plan=by-the-clock bake=1.5", 6.0).unwrap();
    assert_eq!([Look::Down, Look::Busy].map(|look| drawn(&grid, 4.0, look)), [20, 980]);
    assert_eq!(
        [Look::Broken, Look::Flagged].map(|look| drawn(&grid, 6.0, look)),
        [200, 1_800]
    );
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for (settings, reason) in [
        ("run_lasts=6", "raise run_lasts"),
        ("fault=region", "regional fault"),
        ("switch_works=90", "kill switch"),
        ("first=0.1", "multiple of 10"),
        ("plan=by-reads first=10", "multiple of 10"),
    ] {
        assert!(
            recorded(&LAB, record, settings, 6.0).unwrap_err().contains(reason),
            "{settings}"
        );
    }
}
