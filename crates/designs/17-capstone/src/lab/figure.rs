//! The debrief's static figures, simulated with the same seed as the facts.

use crate::model::sizing::{Choice, Fault, as_proposed};
use crate::model::system::{PartitionRun, Scenario, Slice, over_time};
use design_kit::lab::SEED;
use figures::{About, Drawing, TimeSeries};
use sim::secs;
use std::sync::OnceLock;

/// Draws a figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    match name {
        "zone" => Some(Box::new(zone_outage())),
        "cut" => Some(Box::new(network_partition())),
        _ => None,
    }
}

/// A ten-minute run with a fault that starts after 60 s. `apply_factor` scales the view's apply rate.
fn run(choice: Choice, fault: Fault, seconds: u64, apply_factor: f64) -> PartitionRun {
    let from = secs(60);
    let mut s = Scenario { from, until: from + secs(seconds), end: secs(600), ..Scenario::new(choice, fault, 0) };
    s.world.apply_rate *= apply_factor;
    PartitionRun::new(&s, SEED).finish()
}

/// Proposal A during a zone outage, with one cache replica and with two.
fn zone_outage() -> TimeSeries {
    // Cached, so that rebuilding the book after a text change doesn't simulate again.
    static RUNS: OnceLock<[Vec<(f64, f64)>; 2]> = OnceLock::new();
    let runs = RUNS.get_or_init(|| {
        [1, 2].map(|cache_copies| {
            let run = run(Choice { cache_copies, ..as_proposed()[0] }, Fault::Zone, 400, 1.0);
            over_time(run.slices(), |window| Some(100.0 * window.read_success_rate()?))
        })
    });
    let about = About::new(
        "design-17-zone",
        "Proposal A's read success rate during a zone outage",
        "With one cache replica, the success rate drops immediately and takes minutes to recover as the caches warm \
         up. With two cache replicas, it barely changes.",
    );
    let [one, two] = runs.clone();
    TimeSeries::new(about, "read success rate", "%")
        .line("one cache replica", one)
        .line("two cache replicas", two)
        .range(50.0, 100.0)
        .shade(60.0, 460.0, "zone outage")
}

/// Proposal B's visibility lag during and after a 60 s network partition.
fn network_partition() -> TimeSeries {
    static RUNS: OnceLock<[Vec<(f64, f64)>; 2]> = OnceLock::new();
    let runs = RUNS.get_or_init(|| {
        [1.0, 2.0].map(|apply_factor| {
            over_time(
                run(as_proposed()[1], Fault::NetworkPartition, 60, apply_factor).slices(),
                Slice::visibility_lag,
            )
        })
    });
    let about = About::new(
        "design-17-cut",
        "Proposal B's visibility lag during and after a 60 s network partition",
        "When the link is restored, the first scans to arrive are a minute old. The views drain the backlog while new \
         scans keep arriving. A view with twice the apply rate catches up much sooner.",
    );
    let [brief, faster] = runs.clone();
    TimeSeries::new(about, "visibility lag", "s")
        .line("as in the brief", brief)
        .line("2× the apply rate", faster)
        .shade(60.0, 120.0, "network partition")
}
