//! Checks that a recording shows the same run as the lab measures.

use design_kit::lab::{KnobValues, Lab, SEED, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::tenant_isolation::internal::{record, rules_with, system_with};
use designs::tenant_isolation::lab::LAB;
use designs::tenant_isolation::system::{SystemRun, TENANTS};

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

fn looks_at(grid: &Grid, last: usize) -> Vec<Look> {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in grid.changes.iter().filter(|(frame, ..)| *frame <= last) {
        looks[cell] = look;
    }
    looks
}

#[test]
fn the_sampled_failures_agree_with_an_unrecorded_run() {
    for settings in ["layout=fixed", "utilisation=85", "utilisation=85 admission=queue"] {
        let totals = SystemRun::new(&system_with(settings), rules_with(settings).build(), SEED).finish();
        // With this seed, the fault lasts from 6 s to 66 s.
        let failing: u32 = recorded(settings, 65.0).unwrap().gauges[0].values[7..].iter().sum();
        let drawn = 100.0 * (1.0 - f64::from(failing) / (59 * TENANTS) as f64);
        assert!(
            (drawn - totals.regular.success_rate().0).abs() < 2.0,
            "{settings}: {drawn}"
        );
    }
}

#[test]
fn only_the_crashed_pair_and_its_tenants_are_down() {
    for (settings, pairs) in [("layout=fixed", 4), ("layout=shuffled", 28)] {
        let looks = looks_at(&recorded(settings, 20.0).unwrap(), 20);
        assert_eq!(
            looks.iter().filter(|look| **look == Look::Down).count(),
            2 + TENANTS / pairs
        );
    }
}

#[test]
fn a_recording_cannot_outlast_its_run() {
    assert!(recorded("duration=10", 30.0).unwrap_err().contains("raise duration"));
}
