//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{final_count, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::llm_serving::internal::record;
use designs::llm_serving::lab::LAB;
use designs::llm_serving::rules::Routing;
use designs::llm_serving::setup::Setup;
use designs::llm_serving::system::simulate;

#[test]
fn the_requests_and_gauges_agree_with_an_unrecorded_run() {
    for (policy, routing) in [("least", Routing::LEAST_CONNECTIONS), ("cache", Routing::CACHE_AWARE)] {
        let grid = recorded(&LAB, record, &format!("policy={policy} rate=12"), 420.0).unwrap();
        let totals = simulate(&Setup { rate: 12.0, ..Setup::default() }, routing, SEED);
        for (index, slice) in totals.timeline[..21].iter().enumerate() {
            let drawn = [0, 1].map(|gauge| grid.gauges[gauge].values[2 * index + 2]);
            let measured = [slice.hit_rate(), slice.on_time_share()].map(|share| (100.0 * share).round() as u32);
            assert_eq!(drawn, measured, "{policy}, slice {index}");
        }
        let [hits, misses, queued] =
            [Look::Healthy, Look::Busy, Look::Down].map(|look| final_count(&grid, look) as f64);
        assert!((hits / (hits + misses) - totals.outcomes.hit_rate()).abs() < 0.1);
        assert_eq!(queued > 100.0, policy == "least");
    }
}

#[test]
fn runs_that_the_grid_cannot_show_are_refused() {
    assert!(recorded(&LAB, record, "", 430.0).unwrap_err().contains("ends before"));
    assert!(
        recorded(&LAB, record, "crashed=1", 60.0)
            .unwrap_err()
            .contains("crashed replica")
    );
}
