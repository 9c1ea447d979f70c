//! The vocabulary of a runbook. Learners read this file, so it must not contain a solution to any step.

use sim::Time;

/// One of the two databases. They exchange roles in a rollback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// The database that writes are leaving: the old one, or the new one in a rollback.
    Source,
    /// The database that writes are moving to.
    Target,
}

/// One step of a runbook. Each finishes before the next begins, and takes 1 s unless it waits or says otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Rejects every client's new transactions on this database. Open ones can still commit, and connections stay
    /// open. The new database starts blocked.
    Block(Side),
    /// Copies every row from the source to the target. It misses changes to rows that it has already passed, and
    /// replication applies nothing until it ends.
    CopyRows,
    /// Moves the servers behind a proxy, in 10 min. The proxy follows [`Step::PointDns`] immediately.
    DeployProxy,
    /// Closes this database's connections, which fails their open transactions. Clients reconnect immediately.
    Disconnect(Side),
    /// Waits until the transactions that are now open on the source have finished.
    Drain,
    /// Accepts clients' transactions on this database.
    Open(Side),
    /// Points the DNS name at this database. Servers cache the name for 5 s, and use it only when they connect.
    PointDns(Side),
    /// Streams this database's commits to the other from now on. It discards any opposite stream, with its backlog.
    ReplicateFrom(Side),
    /// Waits for this long.
    Sleep(Time),
    /// Waits until at most this many committed writes remain to be replicated. While a database takes writes, its
    /// backlog holds at least the last 0.25 s of them.
    WaitForBacklog(u64),
}

/// The steps of a migration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Runbook {
    /// Runs once, first.
    pub prepare: Vec<Step>,
    /// Moves the writes to the new database.
    pub cutover: Vec<Step>,
    /// Moves them back, if a rollback is ordered.
    pub rollback: Vec<Step>,
    /// Counts from `Block(Source)` in a cutover or rollback. It interrupts only `Drain` and `WaitForBacklog`.
    pub timeout: Time,
    /// Runs after a timeout. A minute later, the cutover or rollback starts again, for at most 20 attempts.
    pub on_timeout: Vec<Step>,
    /// How long after the cutover the old database is deleted.
    pub keep_old: Time,
}
