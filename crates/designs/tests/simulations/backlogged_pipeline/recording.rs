//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::backlogged_pipeline::internal::{lab_system, record};
use designs::backlogged_pipeline::lab::LAB;
use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::system::{SystemRun, ratio};

#[test]
fn every_minute_agrees_with_an_unrecorded_run() {
    let grid = recorded(&LAB, record, "", 200.0).unwrap();
    let run = SystemRun::new(&lab_system(""), Box::new(InOrder::FIFO), SEED);
    let end = looks_at(&grid, 200);
    for (minute, measured) in run.finish().totals().slices[..200].iter().enumerate() {
        let [backlog, expired] = [0, 1].map(|gauge| &grid.gauges[gauge].values);
        assert_eq!(
            u64::from(backlog[minute + 1]),
            if measured.queue_length > 30 {
                measured.queue_length
            } else {
                0
            }
        );
        assert_eq!(u64::from(expired[minute + 1] - expired[minute]), measured.wasted);
        let on_time = ratio(measured.on_time, measured.notifications);
        match end[minute / 8 * grid.rows + minute % 8] {
            Look::Healthy => assert!(on_time > 0.0, "minute {minute}"),
            Look::Broken => assert!(on_time < 1.0, "minute {minute}"),
            other => panic!("minute {minute} ends as {other:?}"),
        }
    }
}

#[test]
fn the_check_discards_only_notifications() {
    let grid = recorded(&LAB, record, "rule=oldest-useful run_lasts=60", 60.0).unwrap();
    let end = looks_at(&grid, 60);
    assert!(end.contains(&Look::Incomplete) && !end.contains(&Look::Broken));
    assert!(
        end.chunks(grid.rows)
            .all(|column| !column[8..].contains(&Look::Incomplete))
    );
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for (settings, reason) in [
        ("run_lasts=20", "raise run_lasts"),
        ("again=yes", "steady arrivals"),
        ("rush=1.5", "steady arrivals"),
        ("crowd=100", "steady arrivals"),
        ("rate=0", "steady arrivals"),
    ] {
        let error = recorded(&LAB, record, settings, 30.0).unwrap_err();
        assert!(error.contains(reason), "{settings}: {error}");
    }
}
