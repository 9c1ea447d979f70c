//! The workers, lock service and store. The lock service is a single node, and an election is modelled as an outage.

use super::journal::{self, Step};
use super::{Incident, LateWrite, ROUND, Record, System};
use crate::model::policy::{Answer, Kind, Observation, Request};
use sim::{Cx, Id, Node, NodeView, Time, TimerId, ms};
use std::cell::RefCell;
use std::rc::Rc;

pub(super) const FIRST: Id = 0;
pub(super) const SERVICE: Id = 1;
const SECOND: Id = 2;
pub(super) const STORE: Id = 3;

/// By this time after a reset, no earlier message is still in flight.
const SETTLED: Time = ms(4);

type Shared = Rc<RefCell<Record>>;

/// The messages between nodes.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// Resets a worker for the next incident. This belongs to the experiment, not the design.
    Begin,
    /// Requests or renews the lease. Carries the worker's clock.
    Renew(Time),
    /// The fencing token, if the lease was granted, and the clock value from the request.
    Lease(Option<u64>, Time),
    /// A request to the store, with the fencing token, the lease's expiry on the sender's clock, and the true send time.
    Request(Kind, u64, Time, Time),
    /// Whether the store accepted a request of this kind with this token.
    Response(Kind, u64, bool),
}

sim::nodes! {
    /// Any node in the system.
    pub enum Part: Msg { Worker, LockService, Store }
}

const RENEW: u64 = 0;
const CHECK: u64 = 1;
const WRITE: u64 = 2;

/// One of the two workers.
pub struct Worker {
    name: &'static str,
    system: System,
    policy: Answer,
    record: Shared,
    /// The fencing token of the lease that it believes it holds.
    token: Option<u64>,
    /// The token it held when it last started a round.
    decided: u64,
    /// Its clock when it sent the last successful renewal request.
    renewed: Time,
    /// The pending timer for each tag.
    timers: [Option<TimerId>; 3],
}

impl Worker {
    pub(super) fn new(name: &'static str, system: System, policy: Answer, record: Shared) -> Worker {
        Worker {
            name,
            system,
            policy,
            record,
            token: None,
            decided: 0,
            renewed: Time::ZERO,
            timers: [None; 3],
        }
    }

    /// Replaces the pending timer for a tag. `Time::MAX` just cancels it.
    fn after(&mut self, span: Time, tag: u64, cx: &mut Cx<Msg>) {
        let next = (span < Time::MAX).then(|| cx.set_timer(span, tag));
        if let Some(old) = std::mem::replace(&mut self.timers[tag as usize], next) {
            cx.cancel(old);
        }
    }

    /// Starts no more rounds. A round in progress still completes.
    fn stop(&mut self, cx: &mut Cx<Msg>) {
        self.token = None;
        self.after(Time::MAX, CHECK, cx);
    }

    fn request(&self, kind: Kind, number: u64, cx: &mut Cx<Msg>) {
        cx.send(
            STORE,
            Msg::Request(kind, number, self.renewed + self.system.lease_duration, cx.now()),
        );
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
                let offset = self.record.borrow_mut().current().offset;
                self.after(SETTLED + if cx.me() == FIRST { Time::ZERO } else { offset }, RENEW, cx);
            }
            Msg::Lease(None, _) => self.stop(cx),
            Msg::Lease(Some(number), asked) => {
                self.renewed = self.renewed.max(asked);
                if self.token != Some(number) {
                    self.stop(cx);
                    self.token = Some(number);
                    self.request(Kind::Read, number, cx);
                }
            }
            Msg::Response(_, number, false) if self.token == Some(number) => self.stop(cx),
            Msg::Response(Kind::Read, number, true) if self.token == Some(number) => {
                // After a reset, the first worker needs no time to prepare.
                let incident = *self.record.borrow_mut().current();
                let preparation_time = if cx.now() < incident.fault_start {
                    Time::ZERO
                } else {
                    incident.preparation_time
                };
                self.after(preparation_time, CHECK, cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match (tag, self.token) {
            (RENEW, _) => {
                cx.send(SERVICE, Msg::Renew(cx.clock()));
                self.after(self.system.renewal_interval, RENEW, cx);
            }
            (CHECK, Some(number)) => {
                self.after(ROUND, CHECK, cx);
                let observation = Observation { silence: cx.clock() - self.renewed, term: self.system.lease_duration };
                let goes_on = self.policy.goes_on(&observation);
                journal::record(cx.now(), cx.me(), || Step::Checked {
                    observation,
                    goes_on,
                    is_holder: number == self.record.borrow().newest,
                });
                if goes_on {
                    self.decided = number;
                    self.after(self.system.check_to_write, WRITE, cx);
                } else {
                    let mut record = self.record.borrow_mut();
                    let is_current = number == record.newest;
                    let incident = record.current();
                    incident.skipped += u64::from(is_current);
                    incident.skipped_before_fault |= is_current && cx.now() < incident.fault_start;
                }
            }
            (WRITE, _) => {
                self.request(Kind::Write, self.decided, cx);
                let mut record = self.record.borrow_mut();
                let deposed = self.decided < record.newest;
                journal::record(cx.now(), cx.me(), || Step::Sent { is_holder: !deposed });
                let incident = record.current();
                incident.orders += u64::from(deposed && incident.granted.is_some());
                if cx.me() == FIRST {
                    incident.stopped = cx.now();
                }
            }
            _ => {}
        }
    }

    fn crash(&mut self) {
        self.token = None;
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Response(.., false))
    }

    fn look(&self, _: Time) -> NodeView {
        let busy = usize::from(self.token.is_some());
        NodeView { name: self.name, doing: "believes that it holds the lease", busy, ..NodeView::of::<Self>() }
    }
}

/// Grants and renews the lease.
pub struct LockService {
    lease_duration: Time,
    record: Shared,
    holder: Id,
    until: Time,
}

impl LockService {
    pub(super) fn new(lease_duration: Time, record: Shared) -> LockService {
        LockService { lease_duration, record, holder: FIRST, until: Time::ZERO }
    }
}

impl Node for LockService {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Renew(asked) = msg else { return };
        let mut record = self.record.borrow_mut();
        let incident = *record.current();
        // Ignore requests from before the reset. The first request after it finds the lease free.
        if cx.now() < incident.begins + SETTLED {
            return;
        }
        if incident.renewed > Time::ZERO && incident.granted.is_none() {
            record.current().max_renewal_age = incident.max_renewal_age.max(cx.now() - incident.renewed);
        }
        if cx.now() >= self.until || incident.renewed == Time::ZERO {
            self.holder = from;
            record.newest += 1;
        }
        if from == self.holder {
            self.until = cx.now() + self.lease_duration;
            journal::record(cx.now(), from, || Step::Leased { token: record.newest });
            let incident = record.current();
            match from {
                FIRST => incident.renewed = cx.now(),
                _ => incident.granted = incident.granted.or(Some(cx.now())),
            }
        }
        cx.send(from, Msg::Lease((from == self.holder).then_some(record.newest), asked));
    }

    /// A new leader doesn't know how much of the lease is left, so it allows the full duration.
    fn restart(&mut self, cx: &mut Cx<Msg>) {
        self.until = cx.now() + self.lease_duration;
    }
}

/// Stores the list. It never fails, so it also starts and ends each incident.
pub struct Store {
    policy: Answer,
    pub(super) record: Shared,
    /// The highest token that has read the list.
    read: u64,
    /// When the list was last written by its rightful holder.
    written: Time,
}

/// How late a round may be before the gap counts as downtime.
const SLACK: Time = ms(20);
/// An incident has not recovered if it ends with no write for this long, which is four rounds.
const STOPPED_AFTER: Time = ms(2_000);

impl Store {
    pub(super) fn new(policy: Answer, record: Shared) -> Store {
        Store { policy, record, read: 0, written: Time::ZERO }
    }

    fn count_downtime(&mut self, now: Time) {
        let since = std::mem::replace(&mut self.written, now);
        if now - since > ROUND + SLACK {
            self.record.borrow_mut().current().downtime += now - since - ROUND;
        }
    }
}

impl Node for Store {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        let ends = self.record.borrow_mut().current().ends;
        cx.set_timer(ends - cx.now(), 0);
        cx.send(FIRST, Msg::Begin);
        cx.send(SECOND, Msg::Begin);
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<Msg>) {
        self.record.borrow_mut().current().unrecovered = cx.now() - self.written > STOPPED_AFTER;
        self.count_downtime(cx.now());
        journal::record_ending(cx.now(), self.record.borrow_mut().current());
        self.record.borrow_mut().completed += 1;
        if self.record.borrow().completed == self.record.borrow().incidents.len() {
            cx.stop();
        } else {
            self.start(cx);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Request(kind, number, valid_until, sent) = msg else {
            return;
        };
        // A request that was in flight during a reset belongs to no incident.
        if sent < self.record.borrow_mut().current().begins + SETTLED {
            return;
        }
        let (now, late) = (
            cx.now(),
            number < self.read && self.record.borrow_mut().current().read.is_some(),
        );
        let request = Request { kind, number, valid_until, now: cx.clock() };
        let accepted = self.policy.accepts(&request);
        cx.send(from, Msg::Response(kind, number, accepted));
        if kind == Kind::Write && accepted && !late {
            self.count_downtime(now);
        }
        let mut record = self.record.borrow_mut();
        let is_current = number == record.newest;
        journal::record(now, from, || Step::Requested {
            request,
            accepted,
            is_holder: is_current,
        });
        let incident = record.current();
        incident.rejected += u64::from(is_current && !accepted);
        incident.rejected_before_fault |= is_current && !accepted && now < incident.fault_start;
        match kind {
            Kind::Read if accepted => {
                self.read = self.read.max(number);
                incident.read = incident.read.or((from == SECOND).then_some(now));
            }
            Kind::Write if late && (incident.late.is_none() || accepted && !incident.is_corrupted()) => {
                incident.late = Some(LateWrite { sent, arrived: now, accepted });
            }
            Kind::Write if accepted && from == SECOND => incident.wrote = incident.wrote.or(Some(now)),
            _ => {}
        }
    }

    fn look(&self, _: Time) -> NodeView {
        let record = self.record.borrow();
        let is_corrupted = record
            .incidents
            .get(record.completed)
            .is_some_and(Incident::is_corrupted);
        NodeView { doing: "holds a corrupted list", busy: is_corrupted.into(), ..NodeView::of::<Self>() }
    }
}
