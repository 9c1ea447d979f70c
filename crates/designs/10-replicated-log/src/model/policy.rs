//! A log's settings, and the policy that decides when to accept writes and which replica to elect.

/// Which replicas must have a record before it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acks {
    /// Only the leader (`acks=1`).
    Leader,
    /// Every replica that is currently in the set of in-sync replicas, or ISR (`acks=all`).
    All,
}

/// Which replicas can become leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::manual_non_exhaustive)]
pub enum Election {
    /// Only an ISR member.
    InSync,
    /// An ISR member if one is up; otherwise the running replica with the most records (unclean leader election).
    Unclean,
    /// Similar to the policy that you write in step `operate`.
    Eligible,
}

/// The settings of one log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The number of brokers that hold a replica (the replication factor), from 1 to 3.
    pub replicas: u32,
    /// Which replicas must have a record before it is acknowledged.
    pub acks: Acks,
    /// Min ISR (`min.insync.replicas`), from 1 to 3. With `Acks::All`, the leader rejects writes while the ISR is
    /// smaller than this.
    pub min_in_sync: u32,
    /// Whether a broker flushes each record to disk (`fsync`) before confirming that it has the record.
    pub flush: bool,
    /// Which replicas can become leader.
    pub election: Election,
    /// Whether the leader recognises and ignores retries from the same producer. Works only with `Acks::All`.
    pub idempotent: bool,
}

impl Settings {
    /// The recommended configuration: three replicas and min ISR 2.
    pub const RECOMMENDED: Settings = Settings {
        replicas: 3,
        acks: Acks::All,
        min_in_sync: 2,
        flush: false,
        election: Election::InSync,
        idempotent: true,
    };
}

/// What the controller knows about a replica during an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The broker's index, starting at 0. The exercise numbers the brokers differently from run to run.
    pub number: usize,
    /// Whether the broker is running.
    pub up: bool,
    /// Whether it is in the ISR. The last member stays in the ISR even while it is down.
    pub in_sync: bool,
    /// Whether it was in the ISR when the last record was acknowledged, or has caught up since.
    pub eligible: bool,
    /// Whether it has lost power since it last caught up.
    pub lost_power: bool,
    /// The number of records in its log. This is 0 while it is down, because the controller cannot query it.
    pub records: u64,
}

/// The outcome of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Elect {
    /// Elect the replica with this `number`. This has no effect if that replica is down.
    Broker(usize),
    /// Elect no leader yet. The policy is called again in 100 ms.
    Nobody,
}

/// A learner's policy.
pub type Answer = Box<dyn Policy>;

/// Decides when to accept writes and which replica to elect.
pub trait Policy {
    /// Whether the leader accepts and acknowledges writes while the ISR has `in_sync` members, including the leader.
    fn accepts(&mut self, in_sync: u32) -> bool;
    /// Called while there is no leader.
    fn elect(&mut self, replicas: &[Replica]) -> Elect;
}

impl Policy for Settings {
    fn accepts(&mut self, in_sync: u32) -> bool {
        self.acks == Acks::Leader || in_sync >= self.min_in_sync
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        let up = || replicas.iter().filter(|r| r.up);
        let longest = || up().max_by_key(|r| r.records);
        let elected = match self.election {
            Election::InSync => up().find(|r| r.in_sync),
            Election::Unclean => up().find(|r| r.in_sync).or_else(longest),
            Election::Eligible => {
                let all_back = replicas.iter().all(|r| r.up || !r.eligible);
                up().find(|r| r.eligible && !r.lost_power)
                    .or_else(|| longest().filter(|_| all_back))
            }
        };
        elected.map_or(Elect::Nobody, |r| Elect::Broker(r.number))
    }
}

/// Whether the ISR can never be large enough for the leader to accept a write.
pub(crate) fn rejects_every_write(settings: Settings) -> bool {
    settings.acks == Acks::All && settings.min_in_sync > settings.replicas
}
