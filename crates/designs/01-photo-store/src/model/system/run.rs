//! Runs a pod to its end and measures it.

use super::{Pod, PodRun, Totals};
use crate::model::sizing::Choice;
use design_kit::merge_runs;
use judge::pool;

/// Caps the simulation's size. A pod with more machines is over every budget anyway.
const MAX_MACHINES: u32 = 120;

/// The pod with its machine count capped.
pub(crate) fn simulated(pod: &Pod) -> Pod {
    let choice = Choice { machines: pod.choice.machines.min(MAX_MACHINES), ..pod.choice };
    Pod { choice, ..pod.clone() }
}

/// Runs a pod and measures its last phase. The earlier ones are warm-up.
pub(crate) fn run_once(pod: &Pod, seed: u64) -> Totals {
    PodRun::new(&simulated(pod), seed)
        .finish()
        .totals_of(pod.phases.len() - 1)
}

/// Runs a pod with each of `runs` seeds and pools the results.
pub fn pooled(pod: &Pod, runs: u64) -> Totals {
    merge_runs(pool::seeds(runs).map(|seed| run_once(pod, seed)))
}
