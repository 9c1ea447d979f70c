//! The debrief's static figures, simulated with the same seed as the facts.

use crate::model::sizing::{World, designs_in_brief};
use crate::model::system::{Pod, PodRun, steady};
use design_kit::lab::SEED;
use figures::{About, Drawing, TimeSeries};
use sim::secs;
use std::sync::OnceLock;

/// Draws a figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    match name {
        "waits" => Some(Box::new(latency_by_utilisation())),
        _ => None,
    }
}

/// The p50 and p99 latency of a single-operation read, against disk utilisation.
fn latency_by_utilisation() -> TimeSeries {
    // Cached, so that rebuilding the book after a text change doesn't simulate again.
    static POINTS: OnceLock<Vec<(f64, f64, f64)>> = OnceLock::new();
    let points = POINTS.get_or_init(|| {
        [10, 20, 30, 40, 50, 60, 65, 70, 75, 80, 85, 90]
            .into_iter()
            .map(|utilisation| {
                let mut world = World::default();
                let choice = designs_in_brief()[1];
                // Scale the request rate to reach this disk utilisation.
                let hits = world.hit_rate;
                world.requests *= f64::from(utilisation) / 100.0 / world.read_load(&choice, hits, 0);
                let pod = Pod { world, choice, machines_down: 0, phases: steady(hits, secs(2), secs(20)) };
                let t = PodRun::new(&pod, SEED).finish().totals_of(1);
                let [p50, p99] = [0.5, 0.99].map(|q| t.latencies.quantile(q).as_ms());
                (f64::from(utilisation), p50, p99)
            })
            .collect()
    });
    let about = About::new(
        "design-01-waits",
        "Read latency against disk utilisation",
        "Each read is one disk operation, averaging 10 ms. The median latency rises slowly. The p99 doubles between \
         30% and 60% utilisation, and doubles again before 80%.",
    );
    TimeSeries::new(about, "read latency", "ms")
        .line("p50", points.iter().map(|p| (p.0, p.1)))
        .line("p99", points.iter().map(|p| (p.0, p.2)))
        .across("disk utilisation (%)")
}
