//! Workers, lock service and store. The lock service is one node: its members show only in the time for which it is away.

use super::super::policy::{Answer, Kind, Request, Seen};
use super::{Late, ROUND, Record, System};
use sim::{Cx, Id, Node, NodeView, Time, TimerId, ms};
use std::cell::RefCell;
use std::rc::Rc;

pub(super) const FIRST: Id = 0;
pub(super) const SERVICE: Id = 1;
const SECOND: Id = 2;
pub(super) const STORE: Id = 3;

/// So long after a fresh start nothing from before it is under way.
const SETTLED: Time = ms(4);

type Shared = Rc<RefCell<Record>>;

/// What the nodes say to each other.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A fresh start: no part of the design, but of the experiment.
    Begin,
    /// May I have the lease, or keep it? With the worker's clock.
    Ask(Time),
    /// The number of the lease if so, and the clock of the question.
    Lease(Option<u64>, Time),
    /// A request to the store: the number of the lease, its end by the sender's clock, and the true time of sending.
    Do(Kind, u64, Time, Time),
    /// Was a request of this kind and number accepted?
    Done(Kind, u64, bool),
}

sim::nodes! {
    /// Whoever takes part.
    pub enum Part: Msg { Worker, LockService, Store }
}

const ASK: u64 = 0;
const LOOK: u64 = 1;
const WRITE: u64 = 2;

/// One of the two workers.
pub struct Worker {
    name: &'static str,
    system: System,
    policy: Answer,
    record: Shared,
    /// The number of the lease that it believes to have.
    holds: Option<u64>,
    /// The number under which it last decided on a round.
    decided: u64,
    /// Its clock as it asked for the last renewal that was granted.
    renewed: Time,
    /// The next of each kind.
    timers: [Option<TimerId>; 3],
}

impl Worker {
    pub(super) fn new(name: &'static str, system: System, policy: Answer, record: Shared) -> Worker {
        Worker {
            name,
            system,
            policy,
            record,
            holds: None,
            decided: 0,
            renewed: Time::ZERO,
            timers: [None; 3],
        }
    }

    /// Sets a timer in place of the one before; `Time::MAX` only ends that one.
    fn after(&mut self, span: Time, tag: u64, cx: &mut Cx<Msg>) {
        let next = (span < Time::MAX).then(|| cx.set_timer(span, tag));
        if let Some(old) = std::mem::replace(&mut self.timers[tag as usize], next) {
            cx.cancel(old);
        }
    }

    /// It does no more rounds. One on which it has decided is finished.
    fn stop(&mut self, cx: &mut Cx<Msg>) {
        self.holds = None;
        self.after(Time::MAX, LOOK, cx);
    }

    fn request(&self, kind: Kind, number: u64, cx: &mut Cx<Msg>) {
        cx.send(STORE, Msg::Do(kind, number, self.renewed + self.system.term, cx.now()));
    }
}

impl Node for Worker {
    type Msg = Msg;

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Begin => {
                self.stop(cx);
                self.after(Time::MAX, WRITE, cx);
                self.renewed = Time::ZERO;
                let offset = self.record.borrow_mut().now().offset;
                self.after(SETTLED + if cx.me() == FIRST { Time::ZERO } else { offset }, ASK, cx);
            }
            Msg::Lease(None, _) => self.stop(cx),
            Msg::Lease(Some(number), asked) => {
                self.renewed = self.renewed.max(asked);
                if self.holds != Some(number) {
                    self.stop(cx);
                    self.holds = Some(number);
                    self.request(Kind::Read, number, cx);
                }
            }
            Msg::Done(_, number, false) if self.holds == Some(number) => self.stop(cx),
            Msg::Done(Kind::Read, number, true) if self.holds == Some(number) => {
                // At a fresh start the first worker is at work already.
                let incident = *self.record.borrow_mut().now();
                let prepares = if cx.now() < incident.strikes {
                    Time::ZERO
                } else {
                    incident.prepares
                };
                self.after(prepares, LOOK, cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match (tag, self.holds) {
            (ASK, _) => {
                cx.send(SERVICE, Msg::Ask(cx.clock()));
                self.after(self.system.asks, ASK, cx);
            }
            (LOOK, Some(number)) => {
                self.after(ROUND, LOOK, cx);
                let seen = Seen { silence: cx.clock() - self.renewed, term: self.system.term };
                if self.policy.goes_on(&seen) {
                    self.decided = number;
                    self.after(self.system.between, WRITE, cx);
                }
            }
            (WRITE, _) => {
                self.request(Kind::Write, self.decided, cx);
                let mut record = self.record.borrow_mut();
                let deposed = self.decided < record.newest;
                let incident = record.now();
                incident.orders += u64::from(deposed && incident.granted.is_some());
                if cx.me() == FIRST {
                    incident.stopped = cx.now();
                }
            }
            _ => {}
        }
    }

    fn crash(&mut self) {
        self.holds = None;
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Done(.., false))
    }

    fn look(&self, _: Time) -> NodeView {
        let busy = usize::from(self.holds.is_some());
        NodeView { name: self.name, doing: "believes that it holds the lease", busy, ..NodeView::of::<Self>() }
    }
}

/// Says who has the lease.
pub struct LockService {
    term: Time,
    record: Shared,
    holder: Id,
    until: Time,
}

impl LockService {
    pub(super) fn new(term: Time, record: Shared) -> LockService {
        LockService { term, record, holder: FIRST, until: Time::ZERO }
    }
}

impl Node for LockService {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Ask(asked) = msg else { return };
        let mut record = self.record.borrow_mut();
        let incident = *record.now();
        // Questions from before a fresh start count no more, and the first one after it finds the lease free.
        if cx.now() < incident.begins + SETTLED {
            return;
        }
        if cx.now() >= self.until || incident.renewed == Time::ZERO {
            self.holder = from;
            record.newest += 1;
        }
        if from == self.holder {
            self.until = cx.now() + self.term;
            let incident = record.now();
            match from {
                FIRST => incident.renewed = cx.now(),
                _ => incident.granted = incident.granted.or(Some(cx.now())),
            }
        }
        cx.send(from, Msg::Lease((from == self.holder).then_some(record.newest), asked));
    }

    /// A new leader does not know how much of the lease is left, and so gives it a whole term.
    fn restart(&mut self, cx: &mut Cx<Msg>) {
        self.until = cx.now() + self.term;
    }
}

/// Keeps the list. Nothing ever strikes it, so it also begins and ends the incidents.
pub struct Store {
    policy: Answer,
    pub(super) record: Shared,
    /// The highest number under which the list was read.
    read: u64,
    /// When the list was last written as it should be.
    written: Time,
}

/// By so much a round may be late before the time counts as one without work.
const SLACK: Time = ms(20);

impl Store {
    pub(super) fn new(policy: Answer, record: Shared) -> Store {
        Store { policy, record, read: 0, written: Time::ZERO }
    }

    fn count_idle(&mut self, now: Time) {
        let since = std::mem::replace(&mut self.written, now);
        if now - since > ROUND + SLACK {
            self.record.borrow_mut().now().idle += now - since - ROUND;
        }
    }
}

impl Node for Store {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        let ends = self.record.borrow_mut().now().ends;
        cx.set_timer(ends - cx.now(), 0);
        cx.send(FIRST, Msg::Begin);
        cx.send(SECOND, Msg::Begin);
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<Msg>) {
        self.count_idle(cx.now());
        self.record.borrow_mut().over += 1;
        if self.record.borrow().over == self.record.borrow().incidents.len() {
            cx.stop();
        } else {
            self.start(cx);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Do(kind, number, valid_until, sent) = msg else {
            return;
        };
        // What was under way at a fresh start belongs to no incident.
        if sent < self.record.borrow_mut().now().begins + SETTLED {
            return;
        }
        let (now, late) = (
            cx.now(),
            number < self.read && self.record.borrow_mut().now().read.is_some(),
        );
        let taken = self
            .policy
            .accepts(&Request { kind, number, valid_until, now: cx.clock() });
        cx.send(from, Msg::Done(kind, number, taken));
        if kind == Kind::Write && taken && !late {
            self.count_idle(now);
        }
        let mut record = self.record.borrow_mut();
        let incident = record.now();
        match kind {
            Kind::Read if taken => {
                self.read = self.read.max(number);
                incident.read = incident.read.or((from == SECOND).then_some(now));
            }
            Kind::Write if late && (incident.late.is_none() || taken && !incident.spoilt()) => {
                incident.late = Some(Late { sent, arrived: now, taken });
            }
            Kind::Write if taken && from == SECOND => incident.wrote = incident.wrote.or(Some(now)),
            _ => {}
        }
    }
}
