//! The failover policy: its trait, its inputs and its actions.

use sim::{Time, secs};
use std::fmt;

/// How long the system has been healthy when a run starts. A policy's durations and its clock go back this far.
pub(crate) const UPTIME_AT_START: Time = secs(90 * 24 * 3_600);

/// A location.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Site {
    /// The East coast data centre, with a database, applications and an orchestrator.
    East,
    /// A public cloud on the East coast, with only an orchestrator.
    Cloud,
    /// The West coast data centre, with a database, applications and an orchestrator.
    West,
}

impl fmt::Display for Site {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// A policy's decision for one tick. It must decide again on the next tick, and keep any state it needs itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Do nothing. This lifts any freeze that this orchestrator ordered.
    Wait,
    /// Tell the primary to stop accepting writes. If the message arrives, the freeze lasts until this orchestrator
    /// returns another action.
    Freeze,
    /// Make this site the primary, with the write history that its database has. Without a majority, this has no
    /// effect.
    Promote(Site),
}

/// The policy's inputs at one orchestrator, on one tick. Durations are measured on that orchestrator's own clock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// Where this orchestrator runs.
    pub here: Site,
    /// The site that this orchestrator believes is the primary.
    pub primary: Site,
    /// Whether this orchestrator is in contact with at least one of the other two.
    pub with_majority: bool,
    /// With a majority, how long it has had one. Without a majority, the time since it last heard from another
    /// orchestrator.
    pub majority_for: Time,
    /// The time since the primary last responded to this orchestrator's probe. Probes are sent every 200 ms.
    pub primary_silent: Time,
    /// The time since the replica last received data from the primary, as far as this orchestrator knows.
    pub stream_silent: Time,
    /// The replication lag when the replica last heard from the primary, or [`Time::MAX`] if it is a former
    /// primary. It doesn't grow while the replica hears nothing.
    pub replica_behind: Time,
    /// The same lag, as a number of writes.
    pub writes_behind: u64,
    /// The time since the last promotion that this orchestrator knows of, or [`Time::MAX`] if there has been none.
    pub since_promotion: Time,
    /// The current time on this orchestrator's clock.
    pub now: Time,
}

/// A failover policy. Each of the three orchestrators has its own instance, and calls it once a second.
pub trait Policy {
    /// Returns the action for this tick.
    fn tick(&mut self, observation: &Observation) -> Action;
}

/// Your policy.
pub type Answer = Box<dyn Policy>;
