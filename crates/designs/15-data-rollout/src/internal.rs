//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::{self, facts};
use crate::model::rules::AlwaysAdvance;
use crate::model::system::{EVERY_REQUEST, Fleet, Outcome, System};
use crate::verdicts::attack;
use crate::verdicts::trial::pooled;
use sim::Time;

pub use crate::lab::recording::record;
pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::model::system::sampling::{errors, poisson};
pub use crate::verdicts::invariants::harm::coarse_harm;
pub use crate::verdicts::invariants::rules::{CoarseOutcome, coarse_verdict};
pub use crate::verdicts::trial::example::story::shown_checks;

/// In the attack step, a plan lets a fault through if it causes at least this much harm.
pub const MIN_HARM: f64 = attack::MIN_HARM;
/// In the attack step, a plan stops a fault if it causes at most this much harm.
pub const MAX_HARM: f64 = attack::MAX_HARM;
/// The bake time of each stage in [`with_spikes`] and [`stopped_by_spikes`].
pub const BAKE: Time = facts::BAKE;

/// Runs the lab's first plan with settings such as `plan=by-reads`.
pub fn run(settings: &str, seed: u64) -> Outcome {
    lab::run(settings, seed)
}

/// The harm under the attack step's plans and conditions: with equal stages, then with a long first stage.
pub fn harm_as_an_attack(system: System) -> [f64; 2] {
    let system = System { end: attack::END, sample_size: EVERY_REQUEST, ..system };
    attack::PLANS.map(|(_, plan)| pooled(&system, attack::RUNS, &plan).harm())
}

/// The rollout time of a good change in each run, when errors spike at a mean interval of `every`.
pub fn with_spikes(every: Time, end: Time) -> Vec<Option<Time>> {
    facts::with_spikes(every, end)
}

/// The calculated percentage of good changes that are stopped by a policy that stops for any spike.
pub fn stopped_by_spikes(every: Time) -> f64 {
    facts::stopped_by_spikes(every)
}

/// How many machines have the change in a stage.
pub fn reach(system: &System, stage: usize) -> usize {
    system.reach(stage)
}

/// The region of a machine.
pub fn region(machine: usize) -> usize {
    System::region(machine)
}

/// A fleet whose rollout has not begun.
pub fn fleet(system: &System, seed: u64) -> Fleet {
    Fleet::new(system, Box::new(AlwaysAdvance), seed)
}

/// The stage that a machine belongs to.
pub fn stage_of(fleet: &Fleet, machine: usize) -> usize {
    fleet.stage_of(machine)
}

/// The time until the next restart of a machine that has been in a crash loop since `since`.
pub fn until_next_start(fleet: &mut Fleet, since: Time, now: Time) -> Time {
    fleet.until_next_start(since, now)
}
