//! What a run records, and the results that follow from it.

use super::{Command, Db, Part, SERVERS};
use crate::model::policy::Step;
use sim::Time;

/// The system at one moment, after the operator has acted. Servers and databases stay that way until the next sample.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sample {
    /// The time since the run began.
    pub at: Time,
    /// How many servers send their writes to each database.
    pub servers: [u64; 2],
    /// Whether each database accepts new transactions.
    pub open: [bool; 2],
    /// Whether the rows have been copied to the new database.
    pub copied: bool,
    /// Whose commits are being replicated.
    pub replicating_from: Option<Db>,
    /// The committed writes that replication has yet to apply.
    pub backlog: f64,
    /// The writes in a long transaction, or in those that were open when their database was blocked.
    pub uncommitted: f64,
    /// The mean latency of a write that is accepted.
    pub latency_ms: f64,
    /// The writes so far that reached the target after it had started to take clients' writes.
    pub late: f64,
    /// The acknowledged writes that the database in use lacks, and that replication won't bring.
    pub lost: f64,
    /// The writes so far that were in the backlog of a stream when it ended.
    pub discarded: f64,
    /// The writes so far that ran out of retries or were aborted.
    pub failed: f64,
    /// Those of them that were aborted.
    pub aborted: f64,
    /// For how many seconds so far the average server's writes have been rejected.
    pub paused: f64,
    /// The dollars spent so far.
    pub cost: f64,
}

impl Sample {
    /// The writes that were late or lost.
    pub fn missing(&self) -> f64 {
        self.late + self.lost
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.writing_to(Db::Old) + self.writing_to(Db::New) == 0
    }

    /// How many servers are writing to a database successfully.
    pub fn writing_to(&self, db: Db) -> u64 {
        if self.open[db] { self.servers[db] } else { 0 }
    }
}

/// Something that happened to the runbook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// A command began.
    Began(Part, Command),
    /// The source was first blocked, or clients were first sent to the target.
    SwitchBegan,
    /// A long transaction or a stall began, or started over.
    FaultBegan,
    /// The timeout interrupted a step.
    TimedOut,
    /// The last step of a part ended.
    Finished(Part),
    /// A rollback was ordered.
    RollbackOrdered,
    /// The source was deleted.
    Deleted,
}

/// A line of the operator's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// When it happened.
    pub at: Time,
    /// The source at that time.
    pub source: Db,
    /// What happened.
    pub event: Event,
}

/// Why a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// Every step ran, whatever it achieved.
    Completed,
    /// Every attempt at the cutover or rollback timed out.
    GaveUp,
    /// A step was still running at [`HORIZON`](super::HORIZON).
    Stuck,
    /// The old database was deleted before the rollback was ordered.
    NoWayBack,
}

/// The record of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The samples, in order. There is at least one.
    pub samples: Vec<Sample>,
    /// The operator's log.
    pub log: Vec<Entry>,
    /// `None` while the run is in progress.
    pub ending: Option<Ending>,
}

impl Outcome {
    /// The latest sample, which has the totals.
    pub fn latest(&self) -> &Sample {
        self.at(Time::MAX)
    }

    /// The sample that is in effect at a time.
    pub fn at(&self, time: Time) -> &Sample {
        &self.samples[self.samples.partition_point(|sample| sample.at <= time) - 1]
    }

    /// When an event first happened.
    pub fn first(&self, event: Event) -> Option<Time> {
        self.log.iter().find(|entry| entry.event == event).map(|entry| entry.at)
    }

    /// How many attempts timed out.
    pub fn timeouts(&self) -> u64 {
        self.log.iter().filter(|entry| entry.event == Event::TimedOut).count() as u64
    }

    /// How long the first step of some kind took, if it has ended.
    pub fn duration_of(&self, is_wanted: fn(Step) -> bool) -> Option<Time> {
        self.log.windows(2).find_map(|pair| match pair[0].event {
            Event::Began(_, Command::Step(step)) if is_wanted(step) => Some(pair[1].at - pair[0].at),
            _ => None,
        })
    }

    /// When the cutover had finished and every server was writing to the new database.
    pub fn moved_at(&self) -> Option<Time> {
        self.all_writing_to(Db::New, Part::Cutover)
    }

    /// The time from the order until the rollback had finished and every server was writing to the old database.
    pub fn rollback_time(&self) -> Option<Time> {
        Some(self.all_writing_to(Db::Old, Part::Rollback)? - self.first(Event::RollbackOrdered)?)
    }

    fn all_writing_to(&self, db: Db, after: Part) -> Option<Time> {
        let finished = self.first(Event::Finished(after))?;
        let was_ordered_back = db == Db::New && self.first(Event::RollbackOrdered).is_some();
        // If DNS points elsewhere, the servers leave again as their connections expire.
        if !was_ordered_back && self.latest().writing_to(db) < SERVERS {
            return None;
        }
        let mut later = self.samples.iter().filter(|sample| sample.at >= finished);
        later
            .find(|sample| sample.writing_to(db) == SERVERS)
            .map(|sample| sample.at)
    }

    /// When the new database first took writes, if the rows hadn't been copied to it by then.
    pub fn used_before_copy(&self) -> Option<Time> {
        let first_use = self.samples.iter().find(|sample| sample.writing_to(Db::New) > 0)?;
        (!first_use.copied).then_some(first_use.at)
    }

    /// The most writes that were missing at once. Moving clients away from an outdated database doesn't undo the harm.
    pub fn peak_missing(&self) -> f64 {
        self.samples.iter().map(Sample::missing).fold(0.0, f64::max)
    }

    /// The highest mean latency, in milliseconds.
    pub fn peak_latency_ms(&self) -> f64 {
        self.samples.iter().map(|sample| sample.latency_ms).fold(0.0, f64::max)
    }
}
