//! Searches for the cheapest configuration that meets the SLO in simulation.

use crate::model::sizing::{Choice, Layout, P99_SLO, World};
use crate::model::system::{Pod, Totals, pooled, steady};
use design_kit::units::Dollars;
use judge::Percent;
use sim::{ms, secs};

/// Runs per measurement. A search uses fewer than a trial, because it makes many measurements.
pub(crate) const RUNS: u64 = 2;
/// The approximate number of reads in each run.
const READS: f64 = 12_000.0;

/// The cheapest choice with this layout and three replicas that meets the SLO in the bad hour. Candidates that work on
/// paper are simulated in order of price.
pub(crate) fn cheapest(world: &World, layout: Layout) -> Option<(Dollars, Choice)> {
    world
        .candidates(layout, 3, 1)
        .into_iter()
        .find(|(_, choice)| choice.machines > 100 || bad_hour(world, choice).latencies.quantile(0.99) <= P99_SLO)
}

/// Simulates the bad hour, with the lower hit rate and one machine down.
pub(crate) fn bad_hour(world: &World, choice: &Choice) -> Totals {
    run(world, choice, world.bad_hour_hit_rate(), 1)
}

/// Simulates a steady hit rate and pools the results.
pub(crate) fn run(world: &World, choice: &Choice, hits: Percent, machines_down: u32) -> Totals {
    // Simulate about the same number of reads at any rate.
    let seconds = libm::ceil(READS / world.reads(hits).max(1.0)).clamp(1.0, 60.0) as u64;
    let pod = Pod {
        world: *world,
        choice: *choice,
        machines_down,
        phases: steady(hits, ms(500), secs(seconds)),
    };
    pooled(&pod, RUNS)
}
