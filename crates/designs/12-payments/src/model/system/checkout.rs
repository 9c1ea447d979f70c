//! The checkout service, which runs one of the four protocols while the shopper waits.

use super::journal::{self, Step};
use super::messages::{Context, Message, Operation, Reply, SHOPPERS, Status, Timer, WORKER};
use super::records::SharedRecords;
use super::setup::{Fault, LOCK_TIMEOUT, Protocol, Setup};
use sim::{Health, Id, Node, NodeView, Time};
use std::collections::VecDeque;

pub(crate) struct Checkout {
    setup: Setup,
    records: SharedRecords,
    in_flight: usize,
    /// The order that holds the lock on the popular item's stock row.
    lock_holder: Option<usize>,
    lock_queue: VecDeque<usize>,
}

impl Checkout {
    pub(super) fn new(setup: Setup, records: SharedRecords) -> Checkout {
        Checkout { setup, records, in_flight: 0, lock_holder: None, lock_queue: VecDeque::new() }
    }

    fn can_write(&self, now: Time) -> bool {
        self.setup.fault_at(now) != Fault::ReadOnly
    }

    fn begin(&mut self, shopper: usize, cx: &mut Context<'_>) {
        let Setup { protocol, key_per_basket, lost_responses, .. } = self.setup;
        if protocol != Protocol::DualWrite && !self.can_write(cx.now()) {
            return cx.send(SHOPPERS, Message::Show { shopper, status: Status::Cancelled });
        }
        let mut records = self.records.borrow_mut();
        let order = match (records.shoppers[shopper].latest_order, protocol) {
            (Some(order), Protocol::Outbox) if key_per_basket => {
                return cx.send(
                    SHOPPERS,
                    Message::Show { shopper, status: records.orders[order].status },
                );
            }
            (Some(order), Protocol::DualWrite) if key_per_basket => order,
            _ => records.place_order(shopper, lost_responses, cx.now()),
        };
        let needs_lock = protocol == Protocol::TwoPhaseCommit && records.shoppers[shopper].wants_popular_item;
        drop(records);

        if needs_lock {
            self.lock_queue.push_back(order);
            cx.set_timer(LOCK_TIMEOUT, Timer::Wait(order).tag());
            self.grant_lock(cx);
        } else {
            self.call_provider(order, cx);
        }
    }

    fn grant_lock(&mut self, cx: &mut Context<'_>) {
        if self.lock_holder.is_none() {
            self.lock_holder = self.lock_queue.pop_front();
            if let Some(order) = self.lock_holder {
                self.call_provider(order, cx);
            }
        }
    }

    fn call_provider(&mut self, order: usize, cx: &mut Context<'_>) {
        let operation = if self.setup.protocol.authorises() {
            Operation::Authorise
        } else {
            Operation::Charge { key: 0 }
        };
        self.in_flight += 1;
        self.records.borrow_mut().call(order, operation, self.setup.timeout, cx);
    }

    /// Handles the provider's reply, which is `None` after a timeout.
    fn complete(&mut self, order: usize, reply: Option<Reply>, cx: &mut Context<'_>) {
        self.in_flight -= 1;
        let status = match self.setup.protocol {
            _ if reply == Some(Reply::Succeeded) && self.can_write(cx.now()) => Status::Paid,
            Protocol::Outbox => Status::Pending,
            _ => Status::Cancelled,
        };
        let may_hold_funds = self.setup.protocol.authorises() && reply != Some(Reply::Refused);
        if status == Status::Pending || may_hold_funds {
            self.records.borrow_mut().orders[order].in_outbox = true;
            cx.send(WORKER, Message::Enqueued { order });
        }
        self.respond(order, status, cx);
        if self.lock_holder == Some(order) {
            self.lock_holder = None;
            self.grant_lock(cx);
        }
    }

    fn respond(&self, id: usize, status: Status, cx: &mut Context<'_>) {
        let order = &mut self.records.borrow_mut().orders[id];
        order.status = status;
        order.in_flight = None;
        journal::record(cx.now(), id, Step::CheckedOut(status));
        cx.send(SHOPPERS, Message::Show { shopper: order.shopper, status });
    }
}

impl Node for Checkout {
    type Msg = Message;

    fn look(&self, now: Time) -> NodeView {
        let health = if self.can_write(now) {
            Health::Well
        } else {
            Health::Failing
        };
        NodeView { busy: self.in_flight, waiting: self.lock_queue.len(), health, ..NodeView::of::<Self>() }
    }

    fn message(&mut self, _: Id, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::CheckOut { shopper } => self.begin(shopper, cx),
            Message::Response { order, call, reply } if self.records.borrow_mut().accept(order, call, reply, cx) => {
                self.complete(order, Some(reply), cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Context<'_>) {
        match Timer::from_tag(tag) {
            Timer::Call(order) => self.complete(order, None, cx),
            // Lock waits expire in arrival order, so an order that is still waiting is at the front.
            Timer::Wait(order) if self.lock_queue.front() == Some(&order) => {
                self.lock_queue.pop_front();
                self.respond(order, Status::Cancelled, cx);
            }
            Timer::Wait(_) => {}
        }
    }
}
