//! Checks that a recording shows the same run as the lab measures, and the story that the essay tells about it.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::fleet_repair::internal::record;
use designs::fleet_repair::lab::{LAB, run};

#[test]
fn every_frame_agrees_with_an_unrecorded_run() {
    for settings in ["rate=off at_once=10", "policy=budget fault=bad-update"] {
        let (grid, outcome) = (recorded(&LAB, record, settings, 120.0).unwrap(), run(settings, SEED));
        assert_eq!(grid.gauges[0].values.len(), 121);
        for (minute, measured) in outcome.minutes[..=120].iter().enumerate() {
            let is_serving = |look: &&Look| matches!(look, Look::Healthy | Look::Flagged | Look::Incomplete);
            let drawn = looks_at(&grid, minute).iter().filter(is_serving).count() as u32;
            let gauges: Vec<u32> = grid.gauges.iter().map(|gauge| gauge.values[minute]).collect();
            assert_eq!(drawn, measured.serving, "{settings}, minute {minute}");
            assert_eq!(gauges, [measured.serving, measured.lost]);
        }
    }
}

#[test]
fn both_incidents_raise_the_same_alarms() {
    let alarms = |fault: &str| {
        let looks = looks_at(
            &recorded(&LAB, record, &format!("policy=budget fault={fault}"), 14.0).unwrap(),
            14,
        );
        looks.iter().map(|look| *look != Look::Healthy).collect::<Vec<_>>()
    };
    assert_eq!(alarms("hang"), alarms("bad-update"));
    assert_eq!(alarms("hang").iter().filter(|alarm| **alarm).count(), 120);
}

#[test]
fn the_followed_shards_last_replica_is_erased_an_hour_after_the_others_are_back() {
    let grid = recorded(&LAB, record, "rate=off at_once=10 run_lasts=8", 396.0).unwrap();
    let first = |node: usize, wanted: Look| {
        let found = grid
            .changes
            .iter()
            .find(|&&(_, own, look)| own == node && look == wanted);
        found.unwrap_or_else(|| panic!("node {node} never looks {wanted:?}")).0
    };
    let mut replacements: Vec<_> = grid
        .followed
        .iter()
        .map(|&node| (first(node, Look::Busy), first(node, Look::Incomplete)))
        .collect();
    replacements.sort_unstable();
    let [(_, first_back), (_, second_back), (last_erased, _)] = replacements[..] else {
        panic!("a shard has three replicas, not {replacements:?}");
    };
    assert!(first_back.max(second_back) + 60 < last_erased, "{replacements:?}");
    let end = looks_at(&grid, 396);
    assert!(grid.followed.iter().all(|&node| end[node] == Look::Incomplete));
}

#[test]
fn a_recording_cannot_outlast_its_run() {
    assert!(
        recorded(&LAB, record, "run_lasts=1", 70.0)
            .unwrap_err()
            .contains("raise run_lasts")
    );
}
