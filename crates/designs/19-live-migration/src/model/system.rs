//! The simulated system: two databases, their clients, and an operator who follows a runbook.
//!
//! A migration lasts days, so writes are modelled as rates instead of single events, and the clock jumps from one change
//! of rate to the next. Nothing is random: the servers' connection ages and DNS caches are evenly staggered.

mod clients;
mod cluster;
mod measure;
mod operator;
mod script;

pub use measure::{Ending, Entry, Event, Outcome, Sample};
pub use script::{Command, Db, Part, Routing, Script};

use design_kit::Simulation;
use operator::Operator;
use sim::{Dist, Sim, Time, secs};

/// The number of rows to copy.
pub const ROWS: f64 = 360e6;
/// The number of application servers. Each has one connection.
pub const SERVERS: u64 = 60;
/// How long a server caches the database's DNS name.
pub const TTL: Time = secs(5);
/// How long a connection lasts, even if its writes are rejected.
pub const CONNECTION_LIFETIME: Time = minutes(30);
/// How long a rejected write is retried before it fails.
pub const RETRY_FOR: Time = secs(20);
/// How many seconds replication lags when it has caught up.
pub const NORMAL_LAG: f64 = 0.25;
/// How long a step takes, unless it waits for something.
pub const STEP_DURATION: Time = secs(1);
/// How long a rolling deploy takes.
pub const DEPLOY_DURATION: Time = minutes(10);
/// The wait between the steps that follow a timeout and the next attempt.
pub const BETWEEN_ATTEMPTS: Time = minutes(1);
/// The most attempts at a cutover, or at a rollback.
pub const MAX_ATTEMPTS: u32 = 20;
/// A cutover or rollback that hasn't finished after this long is abandoned.
pub const HORIZON: Time = hours(240);
/// The number of rows in an import.
pub const IMPORT_ROWS: f64 = 2e6;

/// A duration of `n` minutes.
pub const fn minutes(n: u64) -> Time {
    secs(n.saturating_mul(60))
}

/// A duration of `n` hours.
pub const fn hours(n: u64) -> Time {
    secs(n.saturating_mul(3_600))
}

/// Converts a time to hours.
pub(crate) fn in_hours(time: Time) -> f64 {
    time.as_secs() / 3_600.0
}

/// What goes wrong. A long transaction or a stall begins when the source is first blocked or DNS first changes, and
/// starts over at any further pause before the second attempt. The same happens in a rollback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A job writes to the old database's address once a second, and ignores DNS. If rejected, it keeps its work.
    ForgottenWorker,
    /// A transaction with 100 writes stays open on the source.
    LongTransaction,
    /// Replication applies nothing.
    Stall,
}

/// Everything that defines a run, except the runbook.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The servers' writes per second.
    pub write_rate: f64,
    /// The rows copied per second.
    pub copy_rate: f64,
    /// The most writes that replication can apply per second.
    pub apply_rate: f64,
    /// With dual writes, the share of second writes that fail. They aren't retried.
    pub second_write_fails: f64,
    /// What goes wrong, if anything.
    pub fault: Option<Fault>,
    /// How long a long transaction or a stall lasts.
    pub fault_duration: Time,
    /// How long after the cutover a rollback is ordered, if one is.
    pub rollback_after: Option<Time>,
    /// The rows imported per second, from the cutover until [`IMPORT_ROWS`] are in or a rollback is ordered.
    pub import_rate: f64,
    /// Whether the import slows down to keep the backlog small.
    pub import_throttled: bool,
}

/// One run of the system.
pub struct SystemRun {
    pub(crate) simulation: Simulation<Operator>,
}

impl SystemRun {
    /// Creates a run without starting it.
    pub fn new(system: &System, script: Script) -> SystemRun {
        SystemRun::of(Operator::new(system, script))
    }

    fn of(operator: Operator) -> SystemRun {
        let mut sim = Sim::new(0, Dist::Constant(Time::ZERO));
        sim.add(operator);
        SystemRun { simulation: Simulation::new(sim) }
    }

    /// The measurements so far.
    pub fn outcome(&self) -> &Outcome {
        &self.simulation.sim.node(0).outcome
    }
}

/// Runs a migration to its end.
pub fn run(system: &System, script: Script) -> Outcome {
    run_with_older_connections(system, script, Time::ZERO)
}

/// Likewise, but each server first replaces its connection sooner, by less than 30 s.
pub(crate) fn run_with_older_connections(system: &System, script: Script, older_by: Time) -> Outcome {
    let mut operator = Operator::new(system, script);
    operator.cluster.clients.age_connections(older_by);
    run_to_end(operator)
}

/// Runs a migration in which DNS is as slow as the debrief's sources say: Route 53 generally publishes a change within
/// 60 s (`route53editing`), and the JVM caches an address for 30 s, whatever the TTL (`openjdk17security`).
pub(crate) fn run_with_slow_dns(system: &System, script: Script) -> Outcome {
    let mut operator = Operator::new(system, script);
    let clients = &mut operator.cluster.clients;
    (clients.publish_delay, clients.cache_for) = (secs(60), secs(30));
    run_to_end(operator)
}

fn run_to_end(operator: Operator) -> Outcome {
    let mut run = SystemRun::of(operator);
    run.simulation.run_to_end();
    run.outcome().clone()
}
