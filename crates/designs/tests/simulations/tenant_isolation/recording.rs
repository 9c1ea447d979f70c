//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::tenant_isolation::internal::{record, rules_with, system_with};
use designs::tenant_isolation::lab::LAB;
use designs::tenant_isolation::system::{SystemRun, TENANTS};

#[test]
fn the_sampled_failures_agree_with_an_unrecorded_run() {
    for settings in ["layout=fixed", "utilisation=85", "utilisation=85 admission=queue"] {
        let totals = SystemRun::new(&system_with(settings), rules_with(settings).build(), SEED).finish();
        // With this seed, the fault lasts from 6 s to 66 s.
        let failing: u32 = recorded(&LAB, record, settings, 65.0).unwrap().gauges[0].values[7..]
            .iter()
            .sum();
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
        let looks = looks_at(&recorded(&LAB, record, settings, 20.0).unwrap(), 20);
        assert_eq!(
            looks.iter().filter(|look| **look == Look::Down).count(),
            2 + TENANTS / pairs
        );
    }
}

#[test]
fn shuffle_shards_fall_behind_about_ten_seconds_after_the_crashes() {
    let [fixed, shuffled] = ["layout=fixed", "layout=shuffled"].map(|layout| {
        let settings = format!("fault=poison utilisation=85 {layout}");
        recorded(&LAB, record, &settings, 20.0).unwrap().gauges.remove(0).values
    });
    // With this seed, the workers crash at 6 s.
    let behind = (7..=20).find(|second| shuffled[*second] > fixed[*second]);
    assert!(behind.is_some_and(|second| (13..=18).contains(&second)), "{behind:?}");
}

#[test]
fn a_recording_cannot_outlast_its_run() {
    assert!(
        recorded(&LAB, record, "duration=10", 30.0)
            .unwrap_err()
            .contains("raise duration")
    );
}
