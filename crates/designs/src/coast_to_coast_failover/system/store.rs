//! A database: takes writes while it leads, streams them to its replica, and steps down when it hears of a later leader.

use super::measure::Span;
use super::{EAST_STORE, Entry, Msg, Setup, Status, WEST_STORE};
use sim::{Cx, Disk, Id, Node, NodeView, Time, ms, secs};

const STREAM: u64 = 0;
const COMMIT: u64 = 1;
/// Tags from here on: a sync is done, up to this position.
const SYNCED: u64 = 2;

/// How often the primary looks for something to send to its replica.
const STREAM_EVERY: Time = ms(50);
/// Without an answer for so long, it sends again from where the replica was.
const RESEND: Time = secs(1);
/// Entries in one message at most.
const CHUNK: usize = 500;
/// Time that the disk needs.
const SYNC_TAKES: Time = ms(1);
/// Two writes further apart than this do not belong to one stretch of taking writes.
const PAUSE: Time = ms(200);

/// A database.
#[derive(Clone, Debug, Default)]
pub struct Store {
    coast: &'static str,
    disk: Disk<Entry>,
    /// Writes in the whole log.
    total: u64,
    epoch: u32,
    leads: bool,
    /// Who has frozen it: one bit an orchestrator.
    frozen: u8,
    /// Entries sent to the replica, and entries that it is known to have.
    sent: usize,
    has: usize,
    heard: Time,
    /// Do the two databases have histories that do not continue each other, as far as this one knows?
    apart: bool,
    /// As a replica: how far behind it was when it last heard from the primary, in time and in writes.
    behind: (Time, u64),
    stream_at: Time,
    /// The lag that is not the network's.
    hold_back: Time,
    group_commit: Time,
    /// Stretches of time in which it took writes.
    pub took: Vec<Span>,
    /// Writes that it acknowledged and lost in a crash.
    pub lost: u64,
    /// When it became the primary by promotion.
    pub promoted: Vec<Time>,
    /// How often it was frozen while it led.
    pub freezes: u64,
    /// When it stepped down.
    pub stepped_down: Vec<Time>,
}

impl Store {
    pub(super) fn new(setup: &Setup, coast: &'static str, leads: bool) -> Store {
        Store {
            coast,
            leads,
            // A write waits half a turn for its sync, half a turn for the stream, and then travels.
            hold_back: setup.lag - setup.across - STREAM_EVERY / 2,
            group_commit: setup.group_commit,
            ..Store::default()
        }
    }

    /// The whole log.
    pub(super) fn log(&self) -> &[Entry] {
        self.disk.all()
    }

    /// When the last entry of its log was written.
    fn newest(&self) -> Time {
        self.log().last().map_or(Time::ZERO, |e| e.at)
    }

    /// Does it lead, as far as it knows?
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// The highest epoch that it knows of.
    pub fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Whoever hears of a higher epoch follows.
    fn hears(&mut self, epoch: u32, cx: &mut Cx<'_, Msg>) {
        if epoch <= self.epoch {
            return;
        }
        self.epoch = epoch;
        if self.leads {
            self.leads = false;
            // Until the new primary's stream says otherwise, it does not follow.
            self.behind = (Time::MAX, u64::MAX);
            self.stepped_down.push(cx.now());
            cx.note(|| "steps down");
        }
    }

    fn take(&mut self, writes: u32, cx: &mut Cx<'_, Msg>) {
        let now = cx.now();
        self.disk.write(Entry { epoch: self.epoch, writes, at: now });
        self.total += u64::from(writes);
        match self.took.last_mut() {
            Some(span) if now - span.until <= PAUSE => span.until = now,
            _ => self.took.push(Span { from: now, until: now }),
        }
    }

    /// The replica's part: takes what continues its log, if it is a part of the same history.
    fn follow(&mut self, epoch: u32, first: usize, entries: &[Entry], newest: (Time, u64), cx: &mut Cx<'_, Msg>) {
        if self.leads || epoch < self.epoch {
            return;
        }
        let mine = self.log().len();
        let mut held = self.log().iter().skip(first).zip(entries);
        if self.apart || held.any(|(held, entry)| held.epoch != entry.epoch) {
            self.apart = true; // a history of its own: nothing that could be continued
            self.behind = (Time::MAX, u64::MAX);
            return;
        }
        if mine < first {
            return; // a gap; it is sent again
        }
        for entry in entries.iter().skip(mine - first) {
            self.disk.write(*entry);
            self.total += u64::from(entry.writes);
        }
        self.stream_at = cx.now();
        self.behind = (newest.0 - self.newest(), newest.1.saturating_sub(self.total));
    }

    /// The primary's part: is the replica's log the beginning of its own?
    fn replica_has(&mut self, position: usize, last: u32, cx: &mut Cx<'_, Msg>) {
        let own = |at: usize| self.log().get(at).map(|e| e.epoch);
        if position > 0 && own(position - 1) != Some(last) {
            self.apart = true;
            return;
        }
        self.sent = self.sent.max(position);
        if position > self.has || position == self.sent {
            self.heard = cx.now();
        }
        self.has = position;
    }

    fn stream(&mut self, cx: &mut Cx<'_, Msg>) {
        let now = cx.now();
        if self.sent > self.has && now - self.heard > RESEND {
            self.sent = self.has;
            self.heard = now;
        }
        let synced = self.disk.synced();
        let due = |e: &&Entry| e.at + self.hold_back <= now;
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
        let turn = cx.rng().below(0, STREAM_EVERY.as_ns());
        cx.set_timer(sim::ns(turn), STREAM);
        cx.set_timer(self.group_commit, COMMIT);
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Write { epoch, writes, sent } => {
                self.hears(epoch, cx);
                if self.leads && self.frozen == 0 {
                    self.take(writes, cx);
                    cx.send(from, Msg::Took { writes, sent });
                }
            }
            Msg::Stream { epoch, from: first, entries, newest, writes } => {
                self.hears(epoch, cx);
                self.follow(epoch, first, &entries, (newest, writes), cx);
                let position = self.log().len();
                let last = self.log().last().map_or(0, |e| e.epoch);
                cx.send(from, Msg::Got { epoch: self.epoch, position, last });
            }
            Msg::Got { epoch, position, last } => {
                self.hears(epoch, cx);
                if self.leads && epoch == self.epoch {
                    self.replica_has(position, last, cx);
                }
            }
            Msg::Probe { epoch } => {
                self.hears(epoch, cx);
                let Store { epoch, leads, behind, .. } = *self;
                let stream_silent = cx.now() - self.stream_at;
                cx.send(from, Msg::Status(Status { epoch, leads, behind, stream_silent }));
            }
            Msg::Hold { epoch, on } => {
                self.hears(epoch, cx);
                self.freezes += u64::from(on && self.leads && self.frozen == 0);
                self.frozen = (self.frozen & !(1 << from)) | (u8::from(on) << from);
            }
            // It may have heard of the epoch before it hears that the epoch is its own.
            Msg::Lead { epoch } if epoch >= self.epoch => {
                self.epoch = epoch;
                if self.leads {
                    return; // two orchestrators asked for the same
                }
                self.leads = true;
                self.frozen = 0;
                // What the old primary has is found out from its first answer.
                (self.sent, self.has) = (self.log().len(), self.log().len());
                self.heard = cx.now();
                self.promoted.push(cx.now());
                cx.note(|| "promoted");
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        match tag {
            STREAM => {
                if self.leads && !self.apart {
                    self.stream(cx);
                }
                cx.set_timer(STREAM_EVERY, STREAM);
            }
            COMMIT => {
                if self.disk.pending() > 0 {
                    let upto = self.disk.sync_begin();
                    cx.set_timer(SYNC_TAKES, SYNCED + upto);
                }
                cx.set_timer(self.group_commit, COMMIT);
            }
            upto => self.disk.sync_done(upto - SYNCED),
        }
    }

    fn crash(&mut self) {
        let gone: u64 = self.disk.crash().iter().map(|e| u64::from(e.writes)).sum();
        self.lost += gone;
        self.total -= gone;
        (self.sent, self.has) = (0, 0);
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
