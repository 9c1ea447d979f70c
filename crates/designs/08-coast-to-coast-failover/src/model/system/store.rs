//! A database. As the primary, it accepts writes and streams them to its replica until it sees a higher epoch.

use super::journal::{self, Step};
use super::measure::Span;
use super::{EAST_STORE, Entry, Msg, Setup, Status, WEST_STORE};
use sim::{Cx, Disk, Id, Node, NodeView, Time, ms, secs};

const STREAM: u64 = 0;
const COMMIT: u64 = 1;
/// The base tag for a completed sync. The log position is added to it.
const SYNCED: u64 = 2;

/// How often the primary sends new entries to its replica.
const STREAM_INTERVAL: Time = ms(50);
/// After this long without a response, it resends from the replica's last known position.
const RESEND: Time = secs(1);
/// The maximum number of entries per message.
const CHUNK: usize = 500;
/// The duration of a sync.
const SYNC_DURATION: Time = ms(1);
/// A longer gap between writes ends a period of accepting writes.
const MAX_WRITE_GAP: Time = ms(200);

/// A database.
#[derive(Clone, Debug, Default)]
pub struct Store {
    coast: &'static str,
    disk: Disk<Entry>,
    /// Writes in the whole log.
    total: u64,
    epoch: u32,
    leads: bool,
    /// One bit for each orchestrator that has frozen it.
    frozen: u8,
    /// Entries sent to the replica, and entries that it is known to have.
    sent: usize,
    replica_position: usize,
    heard: Time,
    /// Whether it knows that the two databases' histories have diverged.
    diverged: bool,
    /// As a replica, its lag when it last heard from the primary, as a time and a number of writes.
    behind: (Time, u64),
    stream_at: Time,
    /// The part of the replication lag that is not due to the network.
    extra_lag: Time,
    group_commit: Time,
    /// The periods in which it accepted writes.
    pub accepting_periods: Vec<Span>,
    /// Writes that it acknowledged and lost in a crash.
    pub lost: u64,
    /// When it became the primary by promotion.
    pub promoted: Vec<Time>,
    /// How many times it was frozen as the primary.
    pub freezes: u64,
    /// When it was first frozen as the primary.
    pub(crate) first_frozen: Option<Time>,
    /// When it stepped down.
    pub stepped_down: Vec<Time>,
}

impl Store {
    pub(super) fn new(setup: &Setup, coast: &'static str, leads: bool) -> Store {
        Store {
            coast,
            leads,
            // A write also waits for the next stream message, half an interval on average, and then crosses the
            // network.
            extra_lag: setup.lag - setup.coast_latency - STREAM_INTERVAL / 2,
            group_commit: setup.group_commit,
            ..Store::default()
        }
    }

    /// The whole log.
    pub(super) fn log(&self) -> &[Entry] {
        self.disk.all()
    }

    /// The writes in this many entries from the start of its log.
    pub(crate) fn writes_in(&self, entries: usize) -> u64 {
        self.log().iter().take(entries).map(|e| u64::from(e.writes)).sum()
    }

    pub(crate) fn is_frozen(&self) -> bool {
        self.frozen != 0
    }

    /// When the last entry of its log was written.
    fn newest(&self) -> Time {
        self.log().last().map_or(Time::ZERO, |e| e.at)
    }

    /// Whether it believes that it is the primary.
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// The highest epoch that it knows of.
    pub fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Adopts a higher epoch, stepping down if it is the primary.
    fn observe_epoch(&mut self, epoch: u32, cx: &mut Cx<'_, Msg>) {
        if epoch <= self.epoch {
            return;
        }
        self.epoch = epoch;
        if self.leads {
            self.leads = false;
            // It is not replicating until the new primary's stream arrives.
            self.behind = (Time::MAX, u64::MAX);
            self.stepped_down.push(cx.now());
            journal::record(cx.now(), cx.me(), || Step::SteppedDown);
            cx.note(|| "steps down");
        }
    }

    fn accept(&mut self, writes: u32, cx: &mut Cx<'_, Msg>) {
        let now = cx.now();
        self.disk.write(Entry { epoch: self.epoch, writes, at: now });
        self.total += u64::from(writes);
        match self.accepting_periods.last_mut() {
            Some(span) if now - span.until <= MAX_WRITE_GAP => span.until = now,
            _ => self.accepting_periods.push(Span { from: now, until: now }),
        }
    }

    /// As the replica, appends the entries that continue its log, unless the histories have diverged.
    fn follow(&mut self, epoch: u32, first: usize, entries: &[Entry], newest: (Time, u64), cx: &mut Cx<'_, Msg>) {
        if self.leads || epoch < self.epoch {
            return;
        }
        let length = self.log().len();
        let mut held = self.log().iter().skip(first).zip(entries);
        if self.diverged || held.any(|(held, entry)| held.epoch != entry.epoch) {
            self.diverged = true; // a divergent history cannot be continued
            self.behind = (Time::MAX, u64::MAX);
            return;
        }
        if length < first {
            return; // the primary will resend the missing entries
        }
        for entry in entries.iter().skip(length - first) {
            self.disk.write(*entry);
            self.total += u64::from(entry.writes);
        }
        self.stream_at = cx.now();
        self.behind = (newest.0 - self.newest(), newest.1.saturating_sub(self.total));
    }

    /// As the primary, records the replica's position if the replica's log is a prefix of its own.
    fn on_replica_position(&mut self, position: usize, last: u32, cx: &mut Cx<'_, Msg>) {
        let own = |at: usize| self.log().get(at).map(|e| e.epoch);
        if position > 0 && own(position - 1) != Some(last) {
            self.diverged = true;
            return;
        }
        self.sent = self.sent.max(position);
        if position > self.replica_position || position == self.sent {
            self.heard = cx.now();
        }
        self.replica_position = position;
    }

    fn stream(&mut self, cx: &mut Cx<'_, Msg>) {
        let now = cx.now();
        if self.sent > self.replica_position && now - self.heard > RESEND {
            self.sent = self.replica_position;
            self.heard = now;
        }
        let synced = self.disk.synced();
        let due = |e: &&Entry| e.at + self.extra_lag <= now;
        let from = self.sent.min(synced.len());
        let next = synced[from..].iter().take(CHUNK).take_while(due).count();
        let entries = synced[from..from + next].to_vec();
        self.sent = from + entries.len();
        let msg = Msg::Stream { epoch: self.epoch, from, entries, newest: self.newest(), writes: self.total };
        let peer = if cx.me() == EAST_STORE { WEST_STORE } else { EAST_STORE };
        cx.send(peer, msg);
    }
}

impl Node for Store {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        let offset = cx.rng().below(0, STREAM_INTERVAL.as_ns());
        cx.set_timer(sim::ns(offset), STREAM);
        cx.set_timer(self.group_commit, COMMIT);
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Write { epoch, writes, sent } => {
                self.observe_epoch(epoch, cx);
                if self.leads && self.frozen == 0 {
                    self.accept(writes, cx);
                    cx.send(from, Msg::Accepted { writes, sent });
                }
            }
            Msg::Stream { epoch, from: first, entries, newest, writes } => {
                self.observe_epoch(epoch, cx);
                self.follow(epoch, first, &entries, (newest, writes), cx);
                let position = self.log().len();
                let last = self.log().last().map_or(0, |e| e.epoch);
                cx.send(from, Msg::Replicated { epoch: self.epoch, position, last });
            }
            Msg::Replicated { epoch, position, last } => {
                self.observe_epoch(epoch, cx);
                if self.leads && epoch == self.epoch {
                    self.on_replica_position(position, last, cx);
                }
            }
            Msg::Probe { epoch } => {
                self.observe_epoch(epoch, cx);
                let Store { epoch, leads, behind, .. } = *self;
                let stream_silent = cx.now() - self.stream_at;
                cx.send(from, Msg::Status(Status { epoch, leads, behind, stream_silent }));
            }
            Msg::Freeze { epoch, on } => {
                self.observe_epoch(epoch, cx);
                if on && self.leads && self.frozen == 0 {
                    self.freezes += 1;
                    self.first_frozen.get_or_insert(cx.now());
                }
                let was_frozen = self.frozen != 0;
                self.frozen = (self.frozen & !(1 << from)) | (u8::from(on) << from);
                if self.leads && was_frozen != (self.frozen != 0) {
                    journal::record(cx.now(), cx.me(), || Step::Held {
                        by: journal::site_of(from),
                        is_frozen: on,
                    });
                }
            }
            // It may have seen the epoch before learning that it is that epoch's primary.
            Msg::Lead { epoch } if epoch >= self.epoch => {
                self.epoch = epoch;
                if self.leads {
                    return; // two orchestrators requested the same promotion
                }
                self.leads = true;
                self.frozen = 0;
                // The old primary's first response will reveal its real position.
                (self.sent, self.replica_position) = (self.log().len(), self.log().len());
                self.heard = cx.now();
                self.promoted.push(cx.now());
                journal::record(cx.now(), cx.me(), || Step::Promoted);
                cx.note(|| "promoted");
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        match tag {
            STREAM => {
                if self.leads && !self.diverged {
                    self.stream(cx);
                }
                cx.set_timer(STREAM_INTERVAL, STREAM);
            }
            COMMIT => {
                if self.disk.pending() > 0 {
                    let upto = self.disk.sync_begin();
                    cx.set_timer(SYNC_DURATION, SYNCED + upto);
                }
                cx.set_timer(self.group_commit, COMMIT);
            }
            upto => self.disk.sync_done(upto - SYNCED),
        }
    }

    fn crash(&mut self) {
        let lost_writes: u64 = self.disk.crash().iter().map(|e| u64::from(e.writes)).sum();
        self.lost += lost_writes;
        self.total -= lost_writes;
        (self.sent, self.replica_position) = (0, 0);
        self.frozen = 0;
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView {
            name: self.coast,
            busy: usize::from(self.leads && self.frozen == 0),
            doing: "accepting writes",
            ..NodeView::of::<Store>()
        }
    }
}
