//! Checks that a recording shows the same run as the lab measures, and the story that the essay tells about it.

use super::UNRECORDED_P90;
use crate::grids::recorded;
use design_kit::lab::SEED;
use designs::fan_out_search::internal::record;
use designs::fan_out_search::lab::LAB;
use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::system::{Cell, CellRun, Storm};
use designs::fan_out_search::{ms, percent, secs};

#[test]
fn the_followed_query_waits_for_one_leaf_until_an_unrecorded_runs_p90() {
    let p90 = UNRECORDED_P90.as_ms() as usize;
    let grid = recorded(&LAB, record, "hedge_budget=0", 1_000.0).unwrap();
    let waiting = [0, 90, 600, p90 - 1, p90 + 1].map(|frame| grid.gauges[0].values[frame]);
    assert_eq!(waiting, [100, 1, 1, 1, 0]);
}

#[test]
fn hedging_rescues_that_query_unless_the_replicas_are_slow_together() {
    assert_eq!(recorded(&LAB, record, "", 40.0).unwrap().gauges[0].values[40], 0);
    assert_eq!(
        recorded(&LAB, record, "shared_cause=90", 90.0).unwrap().gauges[0].values[90],
        1
    );
}

#[test]
fn a_storm_agrees_with_an_unrecorded_run_and_fills_every_queue() {
    let storm = Storm { factor: 5.0, share: 1.0, from: ms(5_500), lasting: secs(5) };
    let cell = Cell { leaves: 20, storm: Some(storm), phases: (1..=7).map(secs).collect(), ..Cell::default() };
    let policy = HedgeAfter { after: ms(18), budget: percent(100) };
    let seconds = CellRun::new(&cell, Box::new(policy), SEED).finish().totals();
    let grid = recorded(&LAB, record, "leaves=20 storm_factor=5", 15.0).unwrap();
    let at = |gauge: usize, second: usize| grid.gauges[gauge].values[(second as f64 / grid.step).round() as usize];
    for (second, measured) in (1..=6).zip(seconds) {
        assert_eq!(at(0, second), (100.0 * measured.extra()).round() as u32);
    }
    assert_eq!([5, 10, 15].map(|second| at(1, second)), [0, 40, 0]);
}

#[test]
fn refuses_what_the_grid_would_misrepresent() {
    for (settings, until, reason) in [
        ("deadline=100", 200.0, "raise deadline"),
        ("leaves=10 slots=1 queue=0", 50.0, "rejected"),
        ("storm_factor=5", 20.0, "the run ends"),
        ("storm_factor=5 machine_off=1", 10.0, "would look healthy"),
    ] {
        assert!(
            recorded(&LAB, record, settings, until).unwrap_err().contains(reason),
            "{settings}"
        );
    }
}
