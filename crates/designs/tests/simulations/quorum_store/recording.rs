//! Checks that a recording shows the same run as the lab measures, and the story that the essay tells about it.

use design_kit::lab::{KnobValues, Lab, facts_of, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::quorum_store::internal::record;
use designs::quorum_store::lab::LAB;

fn recorded(settings: &[(&str, &str)], until: f64) -> Result<Grid, String> {
    let values = KnobValues::snapped(LAB.knobs(), &read_knobs(&LAB, settings.iter().copied())?);
    match record(&values, until)? {
        Recording::Grid(grid) => Ok(grid),
        other => panic!("expected a grid, not {other:?}"),
    }
}

fn final_looks(grid: &Grid) -> Vec<Look> {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in &grid.changes {
        looks[cell] = look;
    }
    looks
}

fn baskets<'a>(quorum: &'a str, merge: &'a str) -> [(&'a str, &'a str); 6] {
    [
        ("workload", "baskets"),
        ("repair", "after-reads"),
        ("far", "20"),
        ("read", quorum),
        ("write", quorum),
        ("merge", merge),
    ]
}

#[test]
fn the_losses_agree_with_an_unrecorded_run() {
    for settings in [
        baskets("2", "last-write-wins"),
        baskets("3", "last-write-wins"),
        baskets("2", "union"),
    ] {
        let grid = recorded(&settings, 31.0).unwrap();
        let lost = facts_of(&LAB, &settings)["lost_items_chosen"].value as u32;
        assert_eq!(grid.gauges[0].values.last(), Some(&lost), "{settings:?}");
        assert_eq!(final_looks(&grid).contains(&Look::Broken), lost > 0);
    }
}

#[test]
fn both_merge_policies_meet_conflicts_in_the_same_baskets() {
    let conflicts = |merge| {
        let looks = final_looks(&recorded(&baskets("2", merge), 31.0).unwrap());
        looks.iter().map(|look| *look != Look::Healthy).collect::<Vec<_>>()
    };
    assert_eq!(conflicts("last-write-wins"), conflicts("union"));
}

#[test]
fn waiting_for_every_replica_prevents_fewer_than_half_of_the_losses() {
    let values = read_knobs(&LAB, baskets("3", "last-write-wins")).unwrap();
    for seed in 1..=20 {
        let mut run = LAB.start(&values, seed);
        while run.advance(10_000) {}
        let facts = run.picture(320.0).facts;
        let (all, majority) = (&facts[0], &facts[1]);
        assert_eq!(all.key, "lost_items_chosen", "the lab's headline comes first");
        assert!(2.0 * all.value > majority.value, "seed {seed}");
    }
}

#[test]
fn a_recording_needs_baskets_and_cannot_outlast_its_run() {
    assert!(recorded(&[], 10.0).unwrap_err().contains("workload=baskets"));
    assert!(
        recorded(&baskets("2", "union"), 60.0)
            .unwrap_err()
            .contains("record less")
    );
}
