//! Checks that a recording shows the same run as the lab measures.

use design_kit::lab::{KnobValues, Lab, SEED, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::llm_serving::internal::record;
use designs::llm_serving::lab::LAB;
use designs::llm_serving::rules::Routing;
use designs::llm_serving::setup::Setup;
use designs::llm_serving::system::simulate;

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

/// The cells with this look in the last frame.
fn count(grid: &Grid, wanted: Look) -> usize {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in &grid.changes {
        looks[cell] = look;
    }
    looks.into_iter().filter(|look| *look == wanted).count()
}

#[test]
fn the_requests_and_gauges_agree_with_an_unrecorded_run() {
    for (policy, routing) in [("least", Routing::LEAST_CONNECTIONS), ("cache", Routing::CACHE_AWARE)] {
        let grid = recorded(&format!("policy={policy} rate=12"), 420.0).unwrap();
        let totals = simulate(&Setup { rate: 12.0, ..Setup::default() }, routing, SEED);
        for (index, slice) in totals.timeline[..21].iter().enumerate() {
            let drawn = [0, 1].map(|gauge| grid.gauges[gauge].values[2 * index + 2]);
            let measured = [slice.hit_rate(), slice.on_time_share()].map(|share| (100.0 * share).round() as u32);
            assert_eq!(drawn, measured, "{policy}, slice {index}");
        }
        let [hits, misses, queued] = [Look::Healthy, Look::Busy, Look::Down].map(|look| count(&grid, look) as f64);
        assert!((hits / (hits + misses) - totals.outcomes.hit_rate()).abs() < 0.1);
        assert_eq!(queued > 100.0, policy == "least");
    }
}

#[test]
fn runs_that_the_grid_cannot_show_are_refused() {
    assert!(recorded("", 430.0).unwrap_err().contains("ends before"));
    assert!(recorded("crashed=1", 60.0).unwrap_err().contains("crashed replica"));
}
