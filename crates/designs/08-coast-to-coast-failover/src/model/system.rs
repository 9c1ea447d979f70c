//! The simulated design: two databases, three orchestrators, and the applications on both coasts.
//!
//! | Node | Site | Role |
//! |---|---|---|
//! | 0, 1 | East, West | A database: the primary or its replica |
//! | 2, 3, 4 | East, Cloud, West | An orchestrator, which probes the databases, votes and calls its policy |
//! | 5, 6 | East, West | A coast's applications, which write to the primary that they know of |
//!
//! Applications have their own random streams, so two policies see the same arrivals, and any difference in the results
//! is due to the policies.

mod apps;
mod faults;
pub(crate) mod journal;
mod measure;
mod orchestrator;
mod run;
mod store;

use crate::model::policy::Site;
use crate::model::repair::Givens;
use apps::Apps;
use orchestrator::Orchestrator;
use sim::{Id, Time, ms, secs};
use store::Store;

pub use faults::{SiteFault, SiteFaultKind, Way, flapping};
pub use measure::{Outcome, PAGE_CALLS, PAGE_WORK, PROMOTED, SINGLE_WRITER, Span, WRITES_RESUME, overlap};
pub use run::FailoverRun;
pub(crate) use run::{PolicyOf, run_once};

// The nodes of the table above.
pub(crate) const EAST_STORE: Id = 0;
pub(crate) const WEST_STORE: Id = 1;
pub(crate) const EAST_ORCHESTRATOR: Id = 2;
pub(crate) const CLOUD_ORCHESTRATOR: Id = 3;
pub(crate) const WEST_ORCHESTRATOR: Id = 4;
const EAST_APPS: Id = 5;
const WEST_APPS: Id = 6;

/// The node number of a site's database; the cloud has none.
fn store_of(site: Site) -> Option<Id> {
    match site {
        Site::East => Some(EAST_STORE),
        Site::Cloud => None,
        Site::West => Some(WEST_STORE),
    }
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    /// Writes per second. Arrivals are Poisson.
    pub writes_per_s: f64,
    /// Share of the writes that come from the East, 0 to 1.
    pub east_share: f64,
    /// Time from a write at the primary to its arrival at the replica.
    pub lag: Time,
    /// One-way latency between the coasts. It varies by up to 10% per message.
    pub coast_latency: Time,
    /// One-way delay within a coast.
    pub local_latency: Time,
    /// How often the primary flushes its log to disk. It acknowledges writes before flushing them.
    pub group_commit: Time,
    /// How often an orchestrator calls its policy.
    pub tick: Time,
    /// The clock drift of the East's orchestrator, in parts per million. A positive value means that it runs fast.
    pub drift_ppm: f64,
    /// The faults.
    pub faults: Vec<SiteFault>,
    /// When the applications stop writing.
    pub end: Time,
    /// The assumptions behind the repair time.
    pub repair: Givens,
}

/// When faults start in the brief's scenarios. By then the system is in steady state.
pub const FAULT_START: Time = secs(10);

impl Default for Setup {
    fn default() -> Self {
        Setup {
            writes_per_s: 500.0,
            east_share: 0.8,
            lag: ms(300),
            coast_latency: ms(30),
            local_latency: ms(1),
            group_commit: ms(50),
            tick: secs(1),
            drift_ppm: 0.0,
            faults: Vec::new(),
            end: secs(40),
            repair: Givens::default(),
        }
    }
}

impl Setup {
    /// The default setup with one fault. The run ends 30 s after the fault does.
    pub fn with(fault: SiteFault) -> Setup {
        Setup { end: fault.end() + secs(30), faults: vec![fault], ..Setup::default() }
    }
}

/// A batch of writes in a database's log, with the epoch in which the primary accepted it.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    epoch: u32,
    writes: u32,
    at: Time,
}

/// A database's response to a probe.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
pub struct Status {
    /// The highest epoch that it knows of.
    epoch: u32,
    leads: bool,
    /// Its replication lag when it last heard from the primary, as a time and a number of writes.
    behind: (Time, u64),
    /// The time since it last received data from the primary.
    stream_silent: Time,
}

/// The messages between nodes. Internal to the simulation. Most carry the highest epoch that their sender knows of, and
/// a primary steps down when it sees a higher epoch than its own.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub enum Msg {
    /// An application sends a batch of writes to the primary.
    Write { epoch: u32, writes: u32, sent: Time },
    /// The primary accepted the batch that was sent at `sent`.
    Accepted { writes: u32, sent: Time },
    /// The primary's log from position `from`, with the time of its newest write and its total number of writes.
    Stream {
        epoch: u32,
        from: usize,
        entries: Vec<Entry>,
        newest: Time,
        writes: u64,
    },
    /// How many entries the replica has, and the epoch of the last of them.
    Replicated { epoch: u32, position: usize, last: u32 },
    /// An orchestrator's health check.
    Probe { epoch: u32 },
    /// The response to a health check.
    Status(Status),
    /// An orchestrator's heartbeat, with the primary that it knows of. Applications receive it too.
    Heartbeat { epoch: u32, primary: Site },
    /// An orchestrator requests a vote to start this epoch.
    RequestVote { epoch: u32 },
    /// The vote.
    Vote { epoch: u32 },
    /// Makes a database the primary from this epoch.
    Lead { epoch: u32 },
    /// Freezes or unfreezes a database.
    Freeze { epoch: u32, on: bool },
}

sim::nodes! {
    /// A node: a database, an orchestrator with its policy, or a coast's applications.
    pub enum Part: Msg { Store, Orchestrator, Apps }
}
