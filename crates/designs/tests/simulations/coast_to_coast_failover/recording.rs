//! Checks that a recording shows the same run as the lab measures, and the story that the essay tells about it.

use crate::grids::{final_count, final_looks, pairs, recorded};
use design_kit::lab::facts_of;
use design_kit::recording::Look;
use designs::coast_to_coast_failover::internal::record;
use designs::coast_to_coast_failover::lab::LAB;

#[test]
fn the_gauges_and_cells_agree_with_an_unrecorded_run() {
    for settings in ["", "freeze_after=8", "promote_after=0", "cut=0 away=600"] {
        let grid = recorded(&LAB, record, settings, 60.0).unwrap();
        let facts = facts_of(&LAB, &pairs(settings));
        let measured = [
            (Look::Down, facts["stranded_chosen"].value),
            (Look::Incomplete, (500.0 * facts["down_chosen"].value).round()),
        ];
        for (gauge, (look, writes)) in grid.gauges.iter().zip(measured) {
            assert_eq!(gauge.values.last(), Some(&(writes as u32)), "{settings:?}");
            let cells = final_count(&grid, look);
            assert!(
                (cells as f64 - writes / 150.0).abs() < 4.0,
                "{settings:?}: {cells} cells for {writes} writes"
            );
        }
    }
}

#[test]
fn nothing_is_stranded_before_the_promotion() {
    let grid = recorded(&LAB, record, "", 19.0).unwrap();
    assert!(grid.gauges[0].values.iter().all(|stranded| *stranded == 0));
    assert!(final_looks(&grid).contains(&Look::Flagged) && !final_looks(&grid).contains(&Look::Down));
}

#[test]
fn runs_that_the_grid_would_misrepresent_are_refused() {
    for (setting, advice) in [
        ("cut=5", "record less"),
        ("east_share=75", "multiple of 10"),
        ("east_share=100", "from 10 to 90"),
        ("crash=5", "remove crash"),
    ] {
        assert!(recorded(&LAB, record, setting, 60.0).unwrap_err().contains(advice));
    }
}
