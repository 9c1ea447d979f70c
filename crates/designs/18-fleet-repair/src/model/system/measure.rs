//! What a run measures.

use super::{NEEDED, NODES};
use sim::Time;

/// The fleet during one minute, after the controller's decisions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Minute {
    /// The nodes that are serving users, whatever their checks say.
    pub serving: u32,
    /// The nodes that pass their checks.
    pub passing: u32,
    /// The nodes that are being rebooted or replaced.
    pub repairing: u32,
    /// The reboots started so far.
    pub reboots: u32,
    /// The replacements started so far.
    pub replacements: u32,
    /// The repairs so far that ended with the node still failing its check.
    pub failed_repairs: u32,
    /// The shards so far that have lost all their replicas.
    pub lost: u32,
}

impl Minute {
    /// The nodes that are not serving.
    pub fn down(&self) -> u32 {
        NODES as u32 - self.serving
    }
}

/// The measurements from one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// Every minute so far.
    pub minutes: Vec<Minute>,
    /// The time from the start of the incident until each node that it struck had passed a check again.
    pub recovery: Option<Time>,
}

impl Outcome {
    /// The latest minute, which has the run's totals.
    pub fn latest(&self) -> Minute {
        self.minutes.last().copied().unwrap_or_default()
    }

    /// The most nodes that were down at once.
    pub fn peak_down(&self) -> u32 {
        self.minutes.iter().map(Minute::down).max().unwrap_or(0)
    }

    /// The total time for which nodes were down, in node-hours.
    pub fn downtime(&self) -> f64 {
        f64::from(self.minutes.iter().map(Minute::down).sum::<u32>()) / 60.0
    }

    /// The number of minutes in which too few nodes were serving to carry the load.
    pub fn minutes_short(&self) -> u32 {
        self.minutes.iter().filter(|minute| minute.serving < NEEDED).count() as u32
    }
}
