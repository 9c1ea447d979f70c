//! The chapter's computed numbers and figures, other than those that its pages read directly from a lab run.

use crate::lab::{LAB, run};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use figures::{About, Drawing, TimeSeries};

/// The number of seeds behind a statement about every run, as for the pages' other comparisons.
const SEEDS: u64 = 20;

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// All of the chapter's facts.
pub fn all() -> Vec<Fact> {
    let best = (1..=SEEDS).map(saved_by_batching).fold(0.0, f64::max);
    let label = format!("The most shards that replacing ten hung nodes at a time saves, over {SEEDS} seeds");
    let mut facts = answers();
    facts.push(Fact::new("batching_saves", &label, best, "", 0));
    facts
}

/// How many fewer shards are lost with the concurrency limit than with no safeguard, once every hung node is replaced.
fn saved_by_batching(seed: u64) -> f64 {
    let lost = |settings| f64::from(run(settings, seed).latest().lost);
    lost("policy=unguarded") - lost("rate=off at_once=10 run_lasts=8")
}

/// Draws a static figure by name.
pub fn figure(name: &str, _: f64) -> Option<Box<dyn Drawing>> {
    let about = About::new(
        "design-18-probation",
        "Probation changes which bad update causes a shortage",
        "The time below 150 nodes in three hours, by how long a node works after each boot. Without probation, the \
         shortage is longest when nodes work for a few minutes. Thirty minutes of probation prevents that, but \
         lengthens the shortage when nodes work for about 20 minutes or more.",
    );
    (name == "probation").then(|| Box::new(shortage(about)) as Box<dyn Drawing>)
}

/// How long a bad update leaves the fleet short of nodes, by how long a node works after each boot.
fn shortage(about: About) -> TimeSeries {
    let mut figure = TimeSeries::new(about, "time below 150 nodes", "min");
    for (name, probation) in [("no probation", 0), ("30 min probation", 30)] {
        let point = |uptime: u32| {
            let settings = format!("policy=budget fault=bad-update probation={probation} works_for={uptime}");
            (f64::from(uptime), f64::from(run(&settings, SEED).minutes_short()))
        };
        figure = figure.line(name, [0, 1, 5, 10, 15, 18, 20, 25, 30, 40, 50, 60].map(point));
    }
    figure.across("uptime after each boot (min)").range(0.0, 180.0)
}
