//! A coordinator's write path: it sends each write to all replicas and counts the acknowledgements.

use super::baskets::{Change, change};
use super::{HINT_INTERVAL, Msg, Pairs, Repair, Setup, Version, When, Work, ZONES};
use sim::parts::place;
use sim::{Cx, Id, Node, Time, ns};

/// The timer that starts the next pair's write.
const NEXT: u64 = 1 << 40;
/// The timer that resends hints.
const HINTS: u64 = 1 << 41;
/// The timer that ends the run.
const END: u64 = 1 << 42;

/// A write that is in flight or has finished.
#[derive(Clone, Debug)]
pub(super) struct WriteState {
    pub(super) key: u32,
    pub(super) begun: Time,
    /// When it reached its quorum.
    pub(super) answered: Option<Time>,
    pub(super) version: Version,
    pub(super) change: Change,
    /// One bit for each replica that has acknowledged it.
    pub(super) acks: u32,
    finished: bool,
}

/// The node that handles a coordinator's writes.
#[derive(Debug, Default)]
pub struct Writer {
    coordinator: u32,
    setup: Setup,
    pub(super) writes: Vec<WriteState>,
    /// Writes that some replicas did not acknowledge in time.
    hints: Vec<u32>,
    /// Messages sent to replicas.
    pub(super) sent: u64,
    /// Of these, repairs and hints.
    pub(super) repairs: u64,
    /// The number of updates that this coordinator has made to each basket.
    made: Vec<u32>,
}

impl Writer {
    pub(super) fn new(setup: &Setup, coordinator: u32) -> Writer {
        Writer { coordinator, setup: setup.clone(), ..Writer::default() }
    }

    fn pairs(&self) -> Option<Pairs> {
        match self.setup.work {
            Work::Pairs(pairs) => Some(pairs),
            Work::Baskets(_) => None,
        }
    }

    fn next_pair(&mut self, cx: &mut Cx<'_, Msg>) {
        let Some(pairs) = self.pairs() else { return };
        let key = self.writes.len() as u32 * ZONES + self.coordinator;
        if key >= pairs.pairs {
            return;
        }
        self.write(key, Version::of(1, 1, cx.clock()), Change::default(), cx);
        let gap = cx.rng().exponential(pairs.interval * u64::from(ZONES));
        cx.set_timer(gap, NEXT);
    }

    fn write(&mut self, key: u32, version: Version, change: Change, cx: &mut Cx<'_, Msg>) {
        let op = self.writes.len() as u32;
        let writing = WriteState { key, begun: cx.now(), answered: None, version, change, acks: 0, finished: false };
        self.writes.push(writing);
        self.put(self.all(), Some(op), key, version, cx);
        cx.set_timer(self.setup.write_timeout, u64::from(op));
    }

    /// The bit mask of all replicas.
    fn all(&self) -> u32 {
        (1 << self.setup.settings.copies) - 1
    }

    /// Sends a version to the replicas in a bit mask, and returns how many there are.
    fn put(&mut self, copies: u32, op: Option<u32>, key: u32, version: Version, cx: &mut Cx<'_, Msg>) -> u64 {
        for replica in (0..self.setup.settings.copies).filter(|replica| copies & (1 << replica) != 0) {
            cx.send(replica, Msg::Put { op, key, version });
        }
        let messages = copies.count_ones().into();
        self.sent += messages;
        messages
    }

    fn timed_out(&mut self, op: u32, cx: &mut Cx<'_, Msg>) {
        let all = self.all();
        let writing = &mut self.writes[op as usize];
        if self.setup.settings.repair == Repair::Hints && writing.acks != all {
            self.hints.push(op);
        }
        if !writing.finished {
            writing.finished = true;
            let key = writing.key;
            self.on_finished(key, false, cx);
        }
    }

    /// Starts whatever follows a write that has succeeded or failed.
    fn on_finished(&mut self, key: u32, answered: bool, cx: &mut Cx<'_, Msg>) {
        let Some(pairs) = self.pairs() else {
            let reader = self.setup.reader(self.coordinator);
            cx.send(reader, Msg::Changed { key });
            return;
        };
        if answered || pairs.read_failed {
            let now = cx.now();
            let at = match pairs.read {
                When::After(gap) => now + gap,
                When::Between(from, to) => now.max(ns(cx.rng().below(from.as_ns(), to.as_ns()))),
            };
            let coordinator = cx.rng().below(0, u64::from(ZONES)) as u32;
            cx.send(
                self.setup.reader(coordinator),
                Msg::StartRead { key, at, written: answered },
            );
        }
    }

    fn send_hints(&mut self, cx: &mut Cx<'_, Msg>) {
        let (all, writes) = (self.all(), &self.writes);
        self.hints.retain(|op| writes[*op as usize].acks != all);
        for op in self.hints.clone() {
            let WriteState { key, version, acks, .. } = self.writes[op as usize];
            self.repairs += self.put(all & !acks, Some(op), key, version, cx);
        }
    }
}

impl Node for Writer {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if self.coordinator == 0 {
            cx.set_timer(self.setup.end(), END);
        }
        if let Some(pairs) = self.pairs() {
            let gap = cx.rng().exponential(pairs.interval * u64::from(ZONES));
            cx.set_timer(pairs.from + gap, NEXT);
        }
        if self.setup.settings.repair == Repair::Hints {
            cx.set_timer(HINT_INTERVAL, HINTS);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Stored { op } => {
                let writing = &mut self.writes[op as usize];
                writing.acks |= 1 << from;
                if !writing.finished && writing.acks.count_ones() >= self.setup.settings.write {
                    writing.finished = true;
                    writing.answered = Some(cx.now());
                    let key = writing.key;
                    self.on_finished(key, true, cx);
                }
            }
            Msg::Repair { key, version, lacking } => {
                self.repairs += self.put(lacking, None, key, version, cx);
            }
            Msg::Change { key, version } => {
                let Work::Baskets(baskets) = &self.setup.work else {
                    return;
                };
                let removes = cx.rng().chance(baskets.removes);
                let (random, clock) = (cx.rng().below(0, 1 << 32), cx.clock());
                let made = place(&mut self.made, key as usize);
                match change(made, self.coordinator, version, removes.then_some(random)) {
                    Some((version, change)) => self.write(key, Version { clock, ..version }, change, cx),
                    None => cx.send(from, Msg::Changed { key }),
                }
            }
            _ => unreachable!("unexpected message for a writer"),
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        match tag {
            END => cx.stop(),
            NEXT => self.next_pair(cx),
            HINTS => {
                self.send_hints(cx);
                cx.set_timer(HINT_INTERVAL, HINTS);
            }
            op => self.timed_out(op as u32, cx),
        }
    }
}
