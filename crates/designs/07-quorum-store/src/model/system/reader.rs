//! A coordinator's read path: it queries all replicas, responds once it has a quorum, and then compares the replies.

use super::baskets::Baskets;
use super::journal::{self, Comparison, Merge, Step};
use super::{Msg, Repair, Setup, Version, Work, ZONES};
use crate::model::policy::{Observation, Policy};
use sim::{Cx, Id, Node, Time};

/// The timer that starts the next visit.
const VISIT: u64 = 1 << 40;
/// The base tag for read timeouts. The read's index is added to it.
const READ_TIMEOUT: u64 = 1 << 41;
/// The base tag for a visit's next update. The visit's index is added to it.
const NEXT_UPDATE: u64 = 1 << 42;

/// A read that is in flight or has finished.
#[derive(Debug, Default)]
pub(super) struct ReadState {
    pub(super) key: u32,
    pub(super) begun: Time,
    pub(super) answered: Option<Time>,
    /// Whether the preceding write succeeded.
    pub(super) written: bool,
    /// Whether any reply in the quorum contained a version.
    pub(super) found: bool,
    /// One bit for each replica in the quorum.
    pub(super) counted: u32,
    /// Every reply so far, with its sender.
    replies: Vec<(Id, Vec<Version>)>,
    /// Whether an update is waiting for this read.
    changes: bool,
}

/// The node that handles a coordinator's reads.
pub struct Reader {
    coordinator: u32,
    setup: Setup,
    pub(super) policy: Box<dyn Policy>,
    pub(super) reads: Vec<ReadState>,
    /// Scheduled reads, indexed by timer tag: the key, and whether its write succeeded.
    scheduled: Vec<(u32, bool)>,
    /// Visits that update a basket: the key, and the number of updates left.
    visits: Vec<(u32, u32)>,
    pub(super) sent: u64,
}

impl Reader {
    pub(super) fn new(setup: &Setup, coordinator: u32, policy: Box<dyn Policy>) -> Reader {
        Reader {
            coordinator,
            setup: setup.clone(),
            policy,
            reads: Vec::new(),
            scheduled: Vec::new(),
            visits: Vec::new(),
            sent: 0,
        }
    }

    fn baskets(&self) -> Option<&Baskets> {
        match &self.setup.work {
            Work::Baskets(baskets) => Some(baskets),
            Work::Pairs(_) => None,
        }
    }

    fn visit(&mut self, cx: &mut Cx<'_, Msg>) {
        let Some(baskets) = self.baskets().cloned() else { return };
        if cx.now() > baskets.until {
            return;
        }
        let key = cx.rng().below(0, u64::from(baskets.baskets)) as u32;
        if cx.rng().chance(baskets.read_only_share) {
            self.read(key, true, false, cx);
        } else {
            self.visits.push((key, baskets.changes));
            self.start_update(self.visits.len() - 1, cx);
        }
        let gap = cx.rng().exponential(baskets.visit_interval);
        cx.set_timer(gap, VISIT);
    }

    /// Starts a visit's next update by reading the basket.
    fn start_update(&mut self, visit: usize, cx: &mut Cx<'_, Msg>) {
        let (key, left) = &mut self.visits[visit];
        if *left == 0 {
            return;
        }
        *left -= 1;
        let key = *key;
        let op = self.read(key, true, true, cx);
        if let Some(read_timeout) = self.baskets().map(|b| b.read_timeout) {
            cx.set_timer(read_timeout, READ_TIMEOUT + op as u64);
        }
    }

    fn read(&mut self, key: u32, written: bool, changes: bool, cx: &mut Cx<'_, Msg>) -> usize {
        let op = self.reads.len();
        let reading = ReadState { key, begun: cx.now(), written, changes, ..ReadState::default() };
        self.reads.push(reading);
        self.sent += u64::from(self.setup.settings.copies);
        for replica in 0..self.setup.settings.copies {
            cx.send(replica, Msg::Get { op: op as u32, key });
        }
        op
    }

    /// Completes a read if it has a quorum, or if it has timed out with at least one reply.
    fn try_complete(&mut self, op: usize, timed_out: bool, cx: &mut Cx<'_, Msg>) {
        let reading = &mut self.reads[op];
        let needed = if timed_out {
            1
        } else {
            self.setup.settings.read as usize
        };
        if reading.answered.is_some() || reading.replies.len() < needed {
            // A read that times out with no replies stalls its visit.
            return;
        }
        reading.answered = Some(cx.now());
        if reading.changes {
            let key = reading.key;
            let version = merge(
                &mut *self.policy,
                &reading.replies,
                cx.now(),
                key,
                Some(self.coordinator),
            );
            cx.send(self.setup.writer(self.coordinator), Msg::Change { key, version });
        }
    }

    /// Once every replica has replied, asks the policy whether to repair any that are out of date.
    fn compare(&mut self, op: usize, cx: &mut Cx<'_, Msg>) {
        let reading = &mut self.reads[op];
        if reading.replies.len() < self.setup.settings.copies as usize {
            return;
        }
        let replies = std::mem::take(&mut reading.replies);
        if self.setup.settings.repair != Repair::AfterReads {
            return;
        }
        let newest = replies.iter().flat_map(|r| &r.1).map(|v| v.clock).max();
        let Some(newest) = newest else { return };
        let key = reading.key;
        let version = merge(&mut *self.policy, &replies, cx.now(), key, Some(self.coordinator));
        // A replica with several versions is missing their merged result.
        let lacks = |versions: &[Version]| versions.len() != 1 || !versions[0].has_seen(&version);
        let lacking = replies
            .iter()
            .filter(|r| lacks(&r.1))
            .fold(0_u32, |mask, r| mask | 1 << r.0);
        let (copies, age) = (self.setup.settings.copies, cx.clock() - newest);
        let observation = Observation { lacking: lacking.count_ones(), copies, age };
        if lacking == 0 {
            return;
        }
        let repairs = self.policy.repair(&observation);
        journal::record(cx.now(), key, || {
            Step::Compared(Comparison { coordinator: self.coordinator, seen: observation, repairs, version, lacking })
        });
        if repairs {
            cx.send(
                self.setup.writer(self.coordinator),
                Msg::Repair { key, version, lacking },
            );
        }
    }
}

impl Node for Reader {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if let Some(baskets) = self.baskets() {
            let gap = cx.rng().exponential(baskets.visit_interval);
            cx.set_timer(gap, VISIT);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::StartRead { key, at, written } => {
                self.scheduled.push((key, written));
                let scheduled = self.scheduled.len() as u64 - 1;
                cx.set_timer(at - cx.now(), scheduled);
            }
            Msg::Versions { op, versions } => {
                let reading = &mut self.reads[op as usize];
                if reading.answered.is_none() {
                    reading.found |= !versions.is_empty();
                    reading.counted |= 1 << from;
                }
                reading.replies.push((from, versions));
                self.try_complete(op as usize, false, cx);
                self.compare(op as usize, cx);
            }
            Msg::Changed { key } => {
                let visit = self.visits.iter().rposition(|(at, left)| *at == key && *left > 0);
                if let (Some(visit), Some(pause)) = (visit, self.baskets().map(|b| b.pause)) {
                    cx.set_timer(pause, NEXT_UPDATE + visit as u64);
                }
            }
            _ => unreachable!("unexpected message for a reader"),
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        match tag {
            VISIT => self.visit(cx),
            tag if tag >= NEXT_UPDATE => self.start_update((tag - NEXT_UPDATE) as usize, cx),
            tag if tag >= READ_TIMEOUT => self.try_complete((tag - READ_TIMEOUT) as usize, true, cx),
            scheduled => {
                let (key, written) = self.scheduled[scheduled as usize];
                self.read(key, written, false, cx);
            }
        }
    }
}

/// Merges all the versions in `replies` with a policy. The other arguments identify the read in the journal.
pub(super) fn merge(
    policy: &mut dyn Policy,
    replies: &[(Id, Vec<Version>)],
    now: Time,
    key: u32,
    coordinator: Option<u32>,
) -> Version {
    let mut all = replies.iter().flat_map(|r| &r.1);
    let Some(first) = all.next() else {
        return Version::default();
    };
    all.fold(*first, |merged, next| {
        // Identical versions need no decision.
        if merged == *next {
            merged
        } else {
            let keep = policy.merge(&merged, next);
            journal::record(now, key, || {
                Step::Merged(Merge { coordinator, first: merged, second: *next, keep })
            });
            merged.merged(next, keep)
        }
    })
}

const _: () = assert!(ZONES < 8, "masks and tags have room for the coordinators");
