//! The numbers that the design's pages quote by key.

use crate::lab::{LAB, system_with};
use crate::model::policy::OnError;
use crate::model::rules::NoCoalescing;
use crate::model::system::SystemRun;
use design_kit::lab::{Fact, worksheet_answers};
use design_kit::merge_runs;
use judge::pool;
use sim::secs;

/// The number of runs to average, because the first second varies a lot from run to run.
const RUNS: u64 = 40;

/// Queries in the first second after one node restarts cold, with no coalescing.
fn first_second() -> Fact {
    let system = system_with("emptied=1 run_lasts=20");
    let run = |seed| SystemRun::new(&system, Box::new(NoCoalescing { after: OnError::GiveUp }), seed);
    let totals = merge_runs(pool::seeds(RUNS).map(|seed| run(seed).finish().totals()));
    let queries = totals.span(system.fault_start, system.fault_start + secs(1)).queries as f64 / RUNS as f64;
    let label = "Queries in the first second after one node restarts cold, with no coalescing (mean of 40 runs)";
    Fact::new("first_second", label, queries, "", 0)
}

/// All of the design's facts. The text quotes only the answers.
pub fn all() -> Vec<Fact> {
    answers()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let mut facts = worksheet_answers(&LAB);
    facts.push(first_second());
    facts
}
