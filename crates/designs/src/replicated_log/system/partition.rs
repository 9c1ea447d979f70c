//! Brokers, their in-sync set, and the producer.

use super::super::policy::{Acks, Answer, Elect, Replica};
use super::schedules::{Blow, What};
use super::{FLUSH_EVERY, Fate, System, WRITES};
use sim::{Cx, Health, Id, Latencies, Node, NodeView, Stream, Time, ms, secs};
use std::collections::VecDeque;

/// So often the controller and the producer look at what is to be done.
const TICK: Time = ms(100);
/// From the producer to the leader and back.
const TRIP: Time = ms(1);
/// What it takes to put a record on a disk.
const FLUSH: Time = ms(10);
/// A producer that starts anew sends again what was written in so long.
const AGAIN: Time = secs(2);

/// Timers. Any other tag is the length of the leader's log up to which its followers have copied now.
const WRITE: u64 = u64::MAX;
const CONTROL: u64 = u64::MAX - 1;

#[derive(Clone, Default)]
struct Broker {
    /// Records, by their number.
    log: Vec<u32>,
    /// So many of them are on its disk.
    flushed: usize,
    /// Is its log a beginning of the present leader's?
    follows: bool,
    /// What is wrong with it, and since when.
    fault: Option<(What, Time)>,
    in_sync: bool,
    eligible: bool,
    lost_power: bool,
    /// Since when it has been catching up.
    catching_up: Option<Time>,
}

impl Broker {
    fn is_up(&self) -> bool {
        matches!(self.fault, None | Some((What::Hangs, _)))
    }
}

struct Record {
    written: Time,
    /// Was it acknowledged? Nothing while the producer still tries.
    settled: Option<bool>,
    /// Has this producer sent it before?
    sent: bool,
}

/// The node.
pub struct Partition {
    system: System,
    policy: Answer,
    gaps: Stream,
    brokers: Vec<Broker>,
    leader: Option<usize>,
    records: Vec<Record>,
    /// What the producer has yet to send, the oldest first.
    unsent: VecDeque<u32>,
    /// What the leader has, and has not answered: the length of the log that has it, and the record.
    pending: VecDeque<(usize, u32)>,
    /// While answers are lost, the records that they were for.
    unheard: Option<Vec<u32>>,
    pub(super) leaders: Vec<(Time, Option<usize>)>,
    pub(super) times: Latencies,
}

impl Partition {
    pub(super) fn new(system: &System, policy: Answer, seed: u64) -> Partition {
        let broker = Broker { follows: true, in_sync: true, eligible: true, ..Broker::default() };
        Partition {
            system: system.clone(),
            policy,
            gaps: Stream::new(seed, u64::MAX),
            brokers: vec![broker; system.settings.replicas.clamp(1, 3) as usize],
            leader: Some(0),
            records: Vec::new(),
            unsent: VecDeque::new(),
            pending: VecDeque::new(),
            unheard: None,
            leaders: vec![(Time::ZERO, Some(0))],
            times: Latencies::new(),
        }
    }

    /// The leader, if it is up.
    fn leading(&self) -> Option<usize> {
        self.leader.filter(|leader| self.brokers[*leader].is_up())
    }

    fn in_sync(&self) -> u32 {
        self.brokers.iter().filter(|b| b.in_sync).count() as u32
    }

    /// How often each record stands in a log.
    fn counts(&self, log: &[u32]) -> Vec<u32> {
        let mut counts = vec![0; self.records.len()];
        log.iter().for_each(|record| counts[*record as usize] += 1);
        counts
    }

    /// What became of the records that are settled. Without a leader the longest log that is left counts, which an operator would take.
    pub(super) fn fates(&self) -> Vec<(Time, Fate, bool)> {
        let longest = self.brokers.iter().max_by_key(|b| b.log.len());
        let last = self.leading().map(|leader| &self.brokers[leader]).or(longest);
        let counts = self.counts(last.map_or(&[], |b| &b.log));
        let fate = |(record, count): (&Record, u32)| {
            let fate = match (record.settled?, count) {
                (false, _) => Fate::Refused,
                (true, 0) => Fate::Lost,
                (true, 1) => Fate::Kept,
                (true, _) => Fate::Doubled,
            };
            Some((record.written, fate, count > 0))
        };
        self.records.iter().zip(counts).filter_map(fate).collect()
    }

    /// The producer sends what it has, if somebody takes it.
    fn send(&mut self, cx: &mut Cx<()>) {
        let (settings, in_sync) = (self.system.settings, self.in_sync());
        let Some(leader) = self.leading() else { return };
        if !self.policy.accepts(in_sync) {
            return self.send_again();
        }
        if self.unsent.is_empty() {
            return;
        }
        let again = self.unsent.iter().any(|record| self.records[*record as usize].sent);
        let knows = again && settings.idempotent && settings.acks == Acks::All;
        let known = knows.then(|| self.counts(&self.brokers[leader].log));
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
        let takes = self.system.copies.scale(0.5 + cx.rng().unit());
        cx.set_timer(takes, log.len() as u64);
        self.answer(cx.now());
    }

    /// What has had no answer is to be sent again.
    fn send_again(&mut self) {
        for (_, record) in self.pending.drain(..).rev() {
            self.unsent.push_front(record);
        }
    }

    /// A follower makes its log the leader's, up to a length. What the leader lacks, it throws away.
    fn copy(&mut self, follower: usize, leader: usize, length: usize) {
        let Ok([own, Broker { log, .. }]) = self.brokers.get_disjoint_mut([follower, leader]) else {
            return;
        };
        if !std::mem::replace(&mut own.follows, true) {
            let shared = own.log.iter().zip(&*log).take_while(|(a, b)| a == b).count();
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

    /// The leader acknowledges what enough replicas have.
    fn answer(&mut self, now: Time) {
        let (settings, in_sync) = (self.system.settings, self.in_sync());
        if self.leading().is_none() || self.pending.is_empty() || !self.policy.accepts(in_sync) {
            return;
        }
        let has = |b: &Broker| if b.follows { b.log.len() } else { 0 };
        let all = self.brokers.iter().filter(|b| b.in_sync).map(has).min().unwrap_or(0);
        let enough = if settings.acks == Acks::All { all } else { usize::MAX };
        while let Some((_, number)) = self.pending.pop_front_if(|(length, _)| *length <= enough) {
            self.brokers.iter_mut().for_each(|b| b.eligible = b.in_sync);
            let record = &mut self.records[number as usize];
            if let Some(unheard) = &mut self.unheard {
                unheard.push(number);
            } else if record.settled.is_none() {
                record.settled = Some(true);
                self.times
                    .record(now - record.written + TRIP + if settings.flush { FLUSH } else { Time::ZERO });
            }
        }
    }

    /// The controller takes a broker for gone.
    fn drop_out(&mut self, broker: usize, now: Time) {
        if self.in_sync() > 1 {
            self.brokers[broker].in_sync = false;
        }
        if self.leader == Some(broker) {
            self.lead(None, now);
        }
    }

    fn lead(&mut self, leader: Option<usize>, now: Time) {
        self.leader = leader;
        self.leaders.push((now, leader));
        self.send_again();
        let Some(leader) = leader else { return };
        let alone = !self.brokers[leader].in_sync;
        for (i, b) in self.brokers.iter_mut().enumerate() {
            b.follows = i == leader;
            b.in_sync = b.follows || b.in_sync && !alone;
        }
        (self.brokers[leader].eligible, self.brokers[leader].lost_power) = (true, false);
    }

    /// A fault begins or ends, if it is time.
    fn strike(&mut self, Blow { broker, what, from, until }: Blow, now: Time) {
        let due = |at: Time| at <= now && now < at + TICK;
        match (what, self.brokers.get_mut(broker)) {
            (What::AnswersLost, _) if due(from) => self.unheard = Some(Vec::new()),
            (What::AnswersLost, _) if due(until) => {
                for record in self.unheard.take().into_iter().flatten().rev() {
                    self.unsent.push_front(record);
                }
            }
            (What::Restarts, _) if due(from) => {
                // It cannot know which of these the log has, and the log takes it for another producer.
                let first = self.records.partition_point(|record| record.written + AGAIN < now);
                self.records[first..].iter_mut().for_each(|record| record.sent = false);
                self.unsent = (first as u32..self.records.len() as u32).collect();
            }
            (_, Some(b)) if due(from) => {
                b.fault = Some((what, now));
                b.lost_power |= what == What::LosesPower;
                b.log.truncate(match what {
                    What::LosesPower => b.flushed,
                    What::Burns => 0,
                    _ => usize::MAX,
                });
            }
            (_, Some(b)) if due(until) => {
                b.fault = None;
                // Whoever starts anew says so, also where nobody had noticed that it was gone.
                if what != What::Hangs {
                    self.drop_out(broker, now);
                }
            }
            _ => {}
        }
    }

    /// Who is in the set, and who leads.
    fn control(&mut self, now: Time) {
        // The leader last: of several that go at once, it stays in the set.
        let followers = (0..self.brokers.len()).filter(|i| Some(*i) != self.leader);
        for i in followers.chain(self.leader).collect::<Vec<_>>() {
            let (leading, b) = (self.leading(), &mut self.brokers[i]);
            // The machines flush in turn, the first one 10 s after the beginning.
            if b.fault.is_none_or(|(what, _)| what != What::LosesPower)
                && now.as_ns() % FLUSH_EVERY.as_ns() == (FLUSH_EVERY / 3 * ((i as u64 + 1) % 3)).as_ns()
            {
                b.flushed = b.log.len();
            }
            b.catching_up =
                (b.fault.is_none() && !b.in_sync && leading.is_some()).then(|| b.catching_up.unwrap_or(now));
            match (b.fault, b.catching_up.zip(leading)) {
                (Some((What::Hangs, since)), _) if now >= since + self.system.drops => self.drop_out(i, now),
                (Some((what, since)), _) if what != What::Hangs && now >= since + self.system.notices => {
                    self.drop_out(i, now)
                }
                (None, Some((since, leader))) if now >= since + self.system.catches_up => {
                    (b.in_sync, b.eligible, b.lost_power) = (true, true, false);
                    self.copy(i, leader, usize::MAX);
                }
                _ => {}
            }
        }
        if self.leader.is_none() {
            let seen = |(number, b): (usize, &Broker)| {
                let (up, &Broker { in_sync, eligible, lost_power, .. }) = (b.is_up(), b);
                let records = if up { b.log.len() as u64 } else { 0 };
                Replica { number, up, in_sync, eligible, lost_power, records }
            };
            let replicas: Vec<Replica> = self.brokers.iter().enumerate().map(seen).collect();
            if let Elect::Broker(i) = self.policy.elect(&replicas)
                && replicas.get(i).is_some_and(|replica| replica.up)
            {
                self.lead(Some(i), now);
            }
        }
    }

    /// The producer gives up on what has waited for too long.
    fn give_up(&mut self, now: Time) {
        let Partition { records, unsent, pending, system, .. } = self;
        let mut is_over = |number: u32| {
            let record = &mut records[number as usize];
            let over = record.written + system.patience <= now;
            if over {
                record.settled.get_or_insert(false);
            }
            over
        };
        while unsent.pop_front_if(|number| is_over(*number)).is_some() {}
        while pending.pop_front_if(|(_, number)| is_over(*number)).is_some() {}
    }

    fn next_record(&mut self, cx: &mut Cx<()>) {
        let gap = self.gaps.exponential(secs(1).scale(1.0 / self.system.rate));
        if cx.now() + gap < WRITES {
            cx.set_timer(gap, WRITE);
        }
    }
}

impl Node for Partition {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.next_record(cx);
        cx.set_timer(TICK, CONTROL);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        let now = cx.now();
        match tag {
            WRITE => {
                self.unsent.push_back(self.records.len() as u32);
                self.records.push(Record { written: now, settled: None, sent: false });
                self.next_record(cx);
                self.send(cx);
            }
            CONTROL => {
                (0..self.system.blows.len()).for_each(|i| self.strike(self.system.blows[i], now));
                self.control(now);
                self.give_up(now);
                self.send(cx);
                self.answer(now);
                if now <= WRITES + self.system.patience {
                    cx.set_timer(TICK, CONTROL);
                }
            }
            length => {
                let Some(leader) = self.leading() else { return };
                for i in 0..self.brokers.len() {
                    if self.brokers[i].in_sync && self.brokers[i].fault.is_none() {
                        self.copy(i, leader, length as usize);
                    }
                }
                self.answer(now);
            }
        }
    }

    /// Each broker with the hundreds of records that it has.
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
