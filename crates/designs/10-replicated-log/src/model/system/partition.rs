//! The brokers, the set of in-sync replicas (ISR), the controller and the producer.

use super::journal::Entry;
use super::schedules::{FaultKind, ScheduledFault};
use super::{Fate, System, WRITES, flushes_at};
use crate::model::policy::{Acks, Answer, Elect, Replica};
use design_kit::journal;
use sim::{Cx, Health, Id, Latencies, Node, NodeView, Stream, Time, ms, secs};
use std::collections::VecDeque;

/// How often the controller and the producer run.
pub(crate) const TICK: Time = ms(100);
/// The round trip between the producer and the leader.
const PRODUCER_ROUND_TRIP: Time = ms(1);
/// The time to flush a record to disk.
const FLUSH_LATENCY: Time = ms(10);
/// A restarted producer resends the records from this period.
const RESEND_WINDOW: Time = secs(2);

/// Timer tags. Any other tag is the log length that the followers have just replicated.
const WRITE: u64 = u64::MAX;
const CONTROL: u64 = u64::MAX - 1;

#[derive(Clone, Default)]
struct Broker {
    /// Record IDs.
    log: Vec<u32>,
    /// The number of records that are on disk.
    flushed: usize,
    /// Whether its log is a prefix of the current leader's.
    matches_leader: bool,
    /// Its current fault, and when that started.
    fault: Option<(FaultKind, Time)>,
    in_sync: bool,
    eligible: bool,
    lost_power: bool,
    /// When it started catching up.
    catching_up: Option<Time>,
}

impl Broker {
    fn is_up(&self) -> bool {
        matches!(self.fault, None | Some((FaultKind::Hangs, _)))
    }
}

struct Record {
    written: Time,
    /// Whether it was acknowledged, or `None` while the producer is still retrying.
    acknowledged: Option<bool>,
    /// Whether the current producer has sent it before.
    sent: bool,
}

/// The node that simulates the whole system.
pub struct Partition {
    system: System,
    policy: Answer,
    arrival_rng: Stream,
    brokers: Vec<Broker>,
    leader: Option<usize>,
    records: Vec<Record>,
    /// The records that the producer has yet to send, oldest first.
    unsent: VecDeque<u32>,
    /// The records that the leader has not acknowledged yet, each with the log length that includes it.
    pending: VecDeque<(usize, u32)>,
    /// While acknowledgements are being lost, the records that they were for.
    lost_acks: Option<Vec<u32>>,
    pub(super) leaders: Vec<(Time, Option<usize>)>,
    pub(super) ack_latencies: Latencies,
}

impl Partition {
    pub(super) fn new(system: &System, policy: Answer, seed: u64) -> Partition {
        let broker = Broker { matches_leader: true, in_sync: true, eligible: true, ..Broker::default() };
        Partition {
            system: system.clone(),
            policy,
            arrival_rng: Stream::new(seed, u64::MAX),
            brokers: vec![broker; system.settings.replicas.clamp(1, 3) as usize],
            leader: Some(0),
            records: Vec::new(),
            unsent: VecDeque::new(),
            pending: VecDeque::new(),
            lost_acks: None,
            leaders: vec![(Time::ZERO, Some(0))],
            ack_latencies: Latencies::new(),
        }
    }

    /// The leader, if it is up.
    fn live_leader(&self) -> Option<usize> {
        self.leader.filter(|leader| self.brokers[*leader].is_up())
    }

    fn in_sync(&self) -> u32 {
        self.brokers.iter().filter(|b| b.in_sync).count() as u32
    }

    /// Whether the policy accepts writes with an ISR of this size.
    fn accepts(&mut self, isr_size: u32, now: Time) -> bool {
        let accepted = self.policy.accepts(isr_size);
        journal::record(now, move || Entry::Accepts { isr_size, accepted });
        accepted
    }

    fn record_members(&self, now: Time) {
        journal::record(now, || Entry::Members {
            leader: self.leader,
            isr: (0..self.brokers.len()).filter(|i| self.brokers[*i].in_sync).collect(),
        });
    }

    /// How many times each record appears in a log.
    fn counts(&self, log: &[u32]) -> Vec<u32> {
        let mut counts = vec![0; self.records.len()];
        log.iter().for_each(|record| counts[*record as usize] += 1);
        counts
    }

    /// The fates of the settled records. Without a leader it uses the longest log, as an operator would.
    pub(super) fn fates(&self) -> Vec<(Time, Fate, bool)> {
        let longest = self.brokers.iter().max_by_key(|b| b.log.len());
        let last = self.live_leader().map(|leader| &self.brokers[leader]).or(longest);
        let counts = self.counts(last.map_or(&[], |b| &b.log));
        let fate = |(record, count): (&Record, u32)| {
            let fate = match (record.acknowledged?, count) {
                (false, _) => Fate::TimedOut,
                (true, 0) => Fate::Lost,
                (true, 1) => Fate::Stored,
                (true, _) => Fate::Duplicated,
            };
            Some((record.written, fate, count > 0))
        };
        self.records.iter().zip(counts).filter_map(fate).collect()
    }

    /// Sends the producer's backlog, if there is a leader that accepts writes.
    fn send(&mut self, cx: &mut Cx<()>) {
        let (settings, in_sync) = (self.system.settings, self.in_sync());
        let Some(leader) = self.live_leader() else { return };
        if !self.accepts(in_sync, cx.now()) {
            return self.requeue_pending();
        }
        if self.unsent.is_empty() {
            return;
        }
        let has_retries = self.unsent.iter().any(|record| self.records[*record as usize].sent);
        let deduplicates = has_retries && settings.idempotent && settings.acks == Acks::All;
        let known = deduplicates.then(|| self.counts(&self.brokers[leader].log));
        let Broker { log, flushed, .. } = &mut self.brokers[leader];
        for record in self.unsent.drain(..) {
            let sent = std::mem::replace(&mut self.records[record as usize].sent, true);
            if !(sent && known.as_ref().is_some_and(|known| known[record as usize] > 0)) {
                log.push(record);
            }
            self.pending.push_back((log.len(), record));
        }
        if settings.flush {
            *flushed = log.len();
        }
        let latency = self.system.replication_latency.scale(0.5 + cx.rng().unit());
        cx.set_timer(latency, log.len() as u64);
        self.acknowledge(cx.now());
    }

    /// Queues the unacknowledged records for a retry.
    fn requeue_pending(&mut self) {
        for (_, record) in self.pending.drain(..).rev() {
            self.unsent.push_front(record);
        }
    }

    /// Replicates the leader's log to a follower, up to `length`. The follower discards records that the leader lacks.
    fn replicate(&mut self, follower: usize, leader: usize, length: usize, now: Time) {
        let Ok([own, Broker { log, .. }]) = self.brokers.get_disjoint_mut([follower, leader]) else {
            return;
        };
        if !std::mem::replace(&mut own.matches_leader, true) {
            let shared = own.log.iter().zip(&*log).take_while(|(a, b)| a == b).count();
            journal::record(now, || Entry::Discarded {
                broker: follower,
                records: own.log[shared..].into(),
            });
            own.log.truncate(shared);
        }
        own.log
            .extend(log.get(own.log.len()..length.min(log.len())).unwrap_or_default());
        own.flushed = if self.system.settings.flush {
            own.log.len()
        } else {
            own.flushed.min(own.log.len())
        };
    }

    /// Acknowledges the records that enough replicas have.
    fn acknowledge(&mut self, now: Time) {
        let (settings, in_sync) = (self.system.settings, self.in_sync());
        if self.live_leader().is_none() || self.pending.is_empty() || !self.accepts(in_sync, now) {
            return;
        }
        let has = |b: &Broker| if b.matches_leader { b.log.len() } else { 0 };
        let all = self.brokers.iter().filter(|b| b.in_sync).map(has).min().unwrap_or(0);
        let enough = if settings.acks == Acks::All { all } else { usize::MAX };
        while let Some((_, number)) = self.pending.pop_front_if(|(length, _)| *length <= enough) {
            self.brokers.iter_mut().for_each(|b| b.eligible = b.in_sync);
            let record = &mut self.records[number as usize];
            if let Some(lost_acks) = &mut self.lost_acks {
                lost_acks.push(number);
            } else if record.acknowledged.is_none() {
                record.acknowledged = Some(true);
                journal::record(now, move || Entry::Acknowledged { record: number });
                self.ack_latencies.record(
                    now - record.written
                        + PRODUCER_ROUND_TRIP
                        + if settings.flush { FLUSH_LATENCY } else { Time::ZERO },
                );
            }
        }
    }

    /// Removes a broker from the ISR, unless it is the last member, and from the leadership.
    fn remove_broker(&mut self, broker: usize, now: Time) {
        if self.in_sync() > 1 {
            self.brokers[broker].in_sync = false;
        }
        if self.leader == Some(broker) {
            self.set_leader(None, now);
        }
    }

    fn set_leader(&mut self, leader: Option<usize>, now: Time) {
        self.leader = leader;
        self.leaders.push((now, leader));
        self.requeue_pending();
        let Some(leader) = leader else { return };
        let alone = !self.brokers[leader].in_sync;
        for (i, b) in self.brokers.iter_mut().enumerate() {
            b.matches_leader = i == leader;
            b.in_sync = b.matches_leader || b.in_sync && !alone;
        }
        (self.brokers[leader].eligible, self.brokers[leader].lost_power) = (true, false);
    }

    /// Starts or ends a fault if that is due in this tick.
    fn apply_fault(&mut self, ScheduledFault { broker, kind, from, until }: ScheduledFault, now: Time) {
        let due = |at: Time| at <= now && now < at + TICK;
        match (kind, self.brokers.get_mut(broker)) {
            (FaultKind::AcksLost, _) if due(from) => self.lost_acks = Some(Vec::new()),
            (FaultKind::AcksLost, _) if due(until) => {
                for record in self.lost_acks.take().into_iter().flatten().rev() {
                    self.unsent.push_front(record);
                }
            }
            (FaultKind::Restarts, _) if due(from) => {
                // It can't know which of these are in the log, and the leader sees it as a new producer.
                let first = self
                    .records
                    .partition_point(|record| record.written + RESEND_WINDOW < now);
                self.records[first..].iter_mut().for_each(|record| record.sent = false);
                self.unsent = (first as u32..self.records.len() as u32).collect();
            }
            (_, Some(b)) if due(from) => {
                b.fault = Some((kind, now));
                b.lost_power |= kind == FaultKind::LosesPower;
                let kept = match kind {
                    FaultKind::LosesPower => b.flushed,
                    FaultKind::Destroyed => 0,
                    _ => usize::MAX,
                };
                journal::record(now, || Entry::Failed {
                    fault: ScheduledFault { broker, kind, from, until },
                    erased: b.log.get(kept..).unwrap_or_default().into(),
                });
                b.log.truncate(kept);
            }
            (_, Some(b)) if due(until) => {
                b.fault = None;
                journal::record(now, || Entry::Returned { broker });
                // A restarted broker registers again, even if its crash was never detected.
                if kind != FaultKind::Hangs {
                    self.remove_broker(broker, now);
                }
            }
            _ => {}
        }
    }

    /// Updates the ISR, and elects a leader if there is none.
    fn control(&mut self, now: Time) {
        // Handle the leader last, so that it stays in the ISR if several brokers fail at once.
        let followers = (0..self.brokers.len()).filter(|i| Some(*i) != self.leader);
        for i in followers.chain(self.leader).collect::<Vec<_>>() {
            let (live_leader, b) = (self.live_leader(), &mut self.brokers[i]);
            if b.fault.is_none_or(|(kind, _)| kind != FaultKind::LosesPower) && flushes_at(i, now) {
                b.flushed = b.log.len();
            }
            b.catching_up =
                (b.fault.is_none() && !b.in_sync && live_leader.is_some()).then(|| b.catching_up.unwrap_or(now));
            match (b.fault, b.catching_up.zip(live_leader)) {
                (Some((FaultKind::Hangs, since)), _) if now >= since + self.system.max_replica_lag => {
                    self.remove_broker(i, now)
                }
                (Some((kind, since)), _) if kind != FaultKind::Hangs && now >= since + self.system.crash_detection => {
                    self.remove_broker(i, now)
                }
                (None, Some((since, leader))) if now >= since + self.system.catch_up_time => {
                    (b.in_sync, b.eligible, b.lost_power) = (true, true, false);
                    self.replicate(i, leader, usize::MAX, now);
                }
                _ => {}
            }
        }
        self.record_members(now);
        if self.leader.is_none() {
            let describe = |(number, b): (usize, &Broker)| {
                let (up, &Broker { in_sync, eligible, lost_power, .. }) = (b.is_up(), b);
                let records = if up { b.log.len() as u64 } else { 0 };
                Replica { number, up, in_sync, eligible, lost_power, records }
            };
            let replicas: Vec<Replica> = self.brokers.iter().enumerate().map(describe).collect();
            let choice = self.policy.elect(&replicas);
            journal::record(now, || Entry::Elects { replicas: replicas.clone(), choice });
            if let Elect::Broker(i) = choice
                && replicas.get(i).is_some_and(|replica| replica.up)
            {
                self.set_leader(Some(i), now);
                self.record_members(now);
            }
        }
    }

    /// Fails the records that have exceeded the delivery timeout.
    fn expire_records(&mut self, now: Time) {
        let Partition { records, unsent, pending, system, .. } = self;
        let mut expire = |number: u32| {
            let record = &mut records[number as usize];
            let expired = record.written + system.delivery_timeout <= now;
            if expired {
                record.acknowledged.get_or_insert(false);
            }
            expired
        };
        while unsent.pop_front_if(|number| expire(*number)).is_some() {}
        while pending.pop_front_if(|(_, number)| expire(*number)).is_some() {}
    }

    fn next_record(&mut self, cx: &mut Cx<()>) {
        let gap = self.arrival_rng.exponential(secs(1).scale(1.0 / self.system.rate));
        if cx.now() + gap < WRITES {
            cx.set_timer(gap, WRITE);
        }
    }
}

impl Node for Partition {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.record_members(cx.now());
        self.next_record(cx);
        cx.set_timer(TICK, CONTROL);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        let now = cx.now();
        match tag {
            WRITE => {
                self.unsent.push_back(self.records.len() as u32);
                self.records
                    .push(Record { written: now, acknowledged: None, sent: false });
                self.next_record(cx);
                self.send(cx);
            }
            CONTROL => {
                (0..self.system.faults.len()).for_each(|i| self.apply_fault(self.system.faults[i], now));
                self.control(now);
                self.expire_records(now);
                self.send(cx);
                self.acknowledge(now);
                if now <= WRITES + self.system.delivery_timeout {
                    cx.set_timer(TICK, CONTROL);
                }
            }
            length => {
                let Some(leader) = self.live_leader() else { return };
                for i in 0..self.brokers.len() {
                    if self.brokers[i].in_sync && self.brokers[i].fault.is_none() {
                        self.replicate(i, leader, length as usize, now);
                    }
                }
                self.acknowledge(now);
            }
        }
    }

    /// Shows each broker's log length, in hundreds of records.
    fn look(&self, _: Time) -> NodeView {
        let health = |b: &Broker| match b {
            b if !b.is_up() => Health::Silent,
            b if b.fault.is_some() || !b.in_sync => Health::Slow,
            _ => Health::Well,
        };
        let members = self.brokers.iter().map(|b| (b.log.len() / 100, health(b))).collect();
        NodeView { kind: "broker", doing: "hundreds of records", members, ..NodeView::of::<Self>() }
    }
}
