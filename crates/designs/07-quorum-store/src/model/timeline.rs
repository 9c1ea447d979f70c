//! Computes the history of one write and two successive reads, with every delay specified.
//!
//! There is no randomness, so no simulator is needed. Three replicas start with the old value, and R = W = 2. As in the
//! simulated store, background read repair starts once all three replicas have replied.

use crate::model::system::TIMEOUT;
use judge::register::{Did, Op, linearizable};
use sim::{Time, ms, ns};

/// How a message is delivered: after a delay, or never.
pub type Delivery = Option<Time>;

/// A message that arrives after this delay.
pub const fn after(delay: Time) -> Delivery {
    Some(delay)
}

/// A message that never arrives.
pub const LOST: Delivery = None;

/// The delays and losses of the messages for one write and two reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attack {
    /// The write to replicas 1, 2 and 3.
    pub write: [Delivery; REPLICAS],
    /// The replies from replicas 1, 2 and 3 to the first read.
    pub first: [Delivery; REPLICAS],
    /// The time from the end of the first read to the start of the second: at most 500 ms.
    pub pause: Time,
    /// The replies from replicas 1, 2 and 3 to the second read.
    pub second: [Delivery; REPLICAS],
    /// How far the writer's clock is behind the clock that timestamped the old value: at most 10 s. It must be 0 to
    /// pass.
    pub clock_behind: Time,
}

impl Attack {
    /// Whether any reply to a read is delayed or lost.
    pub(crate) fn has_slow_replies(&self) -> bool {
        let mut replies = self.first.iter().chain(&self.second);
        replies.any(|delivery| delivery.is_none_or(|delay| delay > DEFAULT_DELAY))
    }
}

/// The number of replicas.
pub const REPLICAS: usize = 3;
/// The number of responses that a read or a write waits for.
pub const QUORUM: usize = 2;
/// The delay of any message that the attack does not specify.
pub const DEFAULT_DELAY: Time = ms(1);
/// When the first read starts, relative to the start of the write.
pub const FIRST_READ: Time = ms(10);
/// The register's values before and after the write.
pub(crate) const OLD: &str = "old";
const NEW: &str = "new";

/// When a read repairs the replicas that did not return the new value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadRepair {
    /// Never.
    Never,
    /// Once all replicas have replied, which may be long after the read has returned.
    Background,
    /// Once a quorum has replied. The read waits until a quorum has the new value.
    Blocking,
}

/// One read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    /// When it started.
    pub begun: Time,
    /// When it returned and with which value, if it did.
    pub answer: Option<(Time, &'static str)>,
    /// When each replica's reply arrived, and the value in it.
    pub replies: [(Option<Time>, &'static str); REPLICAS],
    /// When this read's repair reached each replica, if it sent one.
    pub repaired: [Option<Time>; REPLICAS],
}

impl Read {
    /// When its requests reached the replicas.
    pub fn requested(&self) -> Time {
        self.begun + DEFAULT_DELAY
    }
}

/// The history of the write and both reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    /// When the write itself stored the new value on each replica.
    pub stored: [Option<Time>; REPLICAS],
    /// When the write succeeded, if it did.
    pub written: Option<Time>,
    /// Both reads.
    pub reads: [Read; 2],
    /// Whether the history is linearizable.
    pub is_linearizable: bool,
}

impl History {
    /// The number of replicas that the write itself had reached by time `at`.
    pub fn stored_by(&self, at: Time) -> usize {
        self.stored.iter().flatten().filter(|t| **t <= at).count()
    }

    /// The number of replicas that only the first read's repairs had reached by time `at`.
    pub fn repaired_by(&self, at: Time) -> usize {
        let by = |t: Option<Time>| t.is_some_and(|t| t <= at);
        let repaired = self.reads[0].repaired.iter().zip(&self.stored);
        repaired.filter(|(repair, write)| by(**repair) && !by(**write)).count()
    }

    /// When the last of the first read's repairs arrived.
    pub fn repaired_at(&self) -> Option<Time> {
        self.reads[0].repaired.into_iter().flatten().max()
    }

    /// Whether both reads returned a value.
    pub fn answered(&self) -> bool {
        self.reads.iter().all(|r| r.answer.is_some())
    }
}

/// Runs an attack against a store with the given kind of read repair.
pub fn run(attack: &Attack, repair: ReadRepair) -> History {
    // A replica discards a version with an older timestamp than its own, but still acknowledges it.
    let stored = attack
        .write
        .map(|delivery| delivery.filter(|_| attack.clock_behind == Time::ZERO));
    let mut acks: Vec<Time> = attack.write.iter().flatten().map(|t| *t + DEFAULT_DELAY).collect();
    acks.sort_unstable();
    let written = acks.get(QUORUM - 1).copied().filter(|t| *t <= TIMEOUT);
    // When each replica gets the new value, from the write or from a repair.
    let mut updated_at = stored;
    let first = read(FIRST_READ, attack.first, &mut updated_at, repair);
    // The second read starts strictly after the first one returns.
    let begins = first.answer.map_or(Time::MAX, |a| a.0 + attack.pause.max(ns(1)));
    let second = read(begins, attack.second, &mut updated_at, repair);
    let op = |did, call: Time, back: Option<Time>| Op { did, call: call.as_ns(), back: back.map(Time::as_ns) };
    let number = |value| u32::from(value == NEW);
    let mut operations = vec![op(Did::Write(number(NEW)), Time::ZERO, written)];
    let answers = [first, second].into_iter().filter_map(|r| Some((r.begun, r.answer?)));
    operations.extend(answers.map(|(begun, (at, value))| op(Did::Read(number(value)), begun, Some(at))));
    let is_linearizable = linearizable(number(OLD), &operations);
    History { stored, written, reads: [first, second], is_linearizable }
}

fn read(
    begun: Time,
    deliveries: [Delivery; REPLICAS],
    updated_at: &mut [Option<Time>; REPLICAS],
    repair: ReadRepair,
) -> Read {
    let mut read = Read { begun, answer: None, replies: [(None, OLD); REPLICAS], repaired: [None; REPLICAS] };
    if begun == Time::MAX {
        return read;
    }
    for (replica, reply) in read.replies.iter_mut().enumerate() {
        let asked = begun + DEFAULT_DELAY;
        let arrival = deliveries[replica]
            .map(|delay| asked + delay)
            .filter(|t| *t <= begun + TIMEOUT);
        let value = updated_at[replica].filter(|t| *t <= asked).map_or(OLD, |_| NEW);
        *reply = (arrival, value);
    }
    let replies = read.replies;
    // The earliest replies form the quorum. Ties go to the lower-numbered replica.
    let mut order: Vec<(Time, usize)> = (0..REPLICAS).filter_map(|i| Some((replies[i].0?, i))).collect();
    order.sort_unstable();
    let Some(quorum) = order.get(..QUORUM) else { return read };
    let at = quorum[QUORUM - 1].0;
    let found = quorum.iter().any(|(_, replica)| replies[*replica].1 == NEW);
    let value = if found { NEW } else { OLD };
    read.answer = Some((at, value));
    // The replies that are compared once the last of them has arrived.
    let compared = match repair {
        ReadRepair::Blocking => quorum,
        ReadRepair::Background if order.len() == REPLICAS => &order,
        ReadRepair::Background | ReadRepair::Never => return read,
    };
    let shows_new = |replica: &usize| compared.iter().any(|(_, i)| i == replica) && replies[*replica].1 == NEW;
    let new = (0..REPLICAS).filter(shows_new).count();
    if new > 0 && new < compared.len() {
        let arrival = compared[compared.len() - 1].0 + DEFAULT_DELAY;
        for replica in (0..REPLICAS).filter(|replica| !shows_new(replica)) {
            read.repaired[replica] = Some(arrival);
            updated_at[replica] = Some(updated_at[replica].map_or(arrival, |t| t.min(arrival)));
        }
        if repair == ReadRepair::Blocking {
            // Add a round trip for the repairs.
            read.answer = Some((at + DEFAULT_DELAY * 2, value));
        }
    }
    read
}
