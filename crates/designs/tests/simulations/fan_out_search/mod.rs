//! Design 02: Fan-out search.

mod chapter;
mod examples;
mod feedback;
mod recording;
mod sampling;
mod trial;

use design_kit::lab::SEED;
use design_kit::trial::Scenario;
use designs::fan_out_search::rules::NeverHedge;
use designs::fan_out_search::system::{Cell, CellRun};
use designs::fan_out_search::trial::Measured;
use sim::{Time, ms};
use std::sync::LazyLock;

/// The p90 latency of the lab's default run without hedging, when it isn't recorded.
static UNRECORDED_P90: LazyLock<Time> = LazyLock::new(|| {
    let cell = Cell { phases: vec![ms(500), ms(15_500)], ..Cell::default() };
    let totals = CellRun::new(&cell, Box::new(NeverHedge), SEED).finish().totals();
    totals[1].latencies.quantile(0.9)
});

/// A scenario with a quarter of the queries, and of each leaf's workers and queue. Utilisation is the same.
fn scaled_down<A>(mut scenario: Scenario<A, Measured>) -> Scenario<A, Measured> {
    let cell = &mut scenario.spec.system.cell;
    cell.rate /= 4.0;
    cell.workers /= 4;
    cell.queue /= 4;
    scenario
}

mod lab {
    use design_kit::testing;
    use designs::fan_out_search::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("storm_factor", "5"), ("leaves", "10")], 10_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("leaves", "3"), ("queries_per_second", "20")]);
    }
}
