//! The rollout policy interface: what a policy can see, and what it can return.

use judge::Percent;
use sim::Time;

/// What to do next with the change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Start the next stage. After the last stage, the change goes to every machine and the policy is not called again.
    Advance,
    /// Stay in the current stage.
    Hold,
    /// Roll back by republishing the old rows, which takes 30 minutes. Crashed machines do not receive them.
    Rollback,
    /// Activate the kill switch, which reverts every machine to its last known good data: running machines immediately,
    /// and crashed machines on their next restart. The fleet then accepts no new data of any kind for 8 hours.
    UseLastGood,
}

/// The latest metrics for a group of machines, from a sample of 600 requests per running machine.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Group {
    /// The number of machines in the group.
    pub machines: u32,
    /// How many of them are down.
    pub down: u32,
    /// The error rate that the running machines report, or 0% if none is running.
    pub errors: Percent,
}

/// What a policy can see at each check, every 5 minutes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Observation {
    /// The current stage, starting at 1.
    pub stage: u32,
    /// Share of the fleet that has the change.
    pub share: Percent,
    /// Time since this stage began.
    pub in_stage: Time,
    /// Time since the first stage began.
    pub since_start: Time,
    /// The updated machines: those that have the change.
    pub changed: Group,
    /// The control group: the machines that do not have the change.
    pub unchanged: Group,
    /// The updated machines in each region, largest region first.
    pub regions: [Group; 5],
    /// The total number of reads of the changed rows, on all machines, since the first stage began.
    pub reads: u32,
}

/// A learner's policy, in the form that the checker takes.
pub type Answer = Box<dyn Policy>;

/// A policy that controls the rollout of one change.
pub trait Policy {
    /// Called every 5 minutes, until the rollout is complete or has been stopped.
    fn next(&mut self, observation: &Observation) -> Next;
}
