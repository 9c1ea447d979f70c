//! The background worker, which resolves pending orders, and captures or voids authorisations.

use super::journal::{self, Step};
use super::messages::{Context, Message, Operation, Reply, SHOPPERS, Status, Timer};
use super::records::{Order, SharedRecords};
use super::setup::{Fault, RESOLVE_WITHIN, Setup, TURN_INTERVAL};
use crate::model::policy::{Action, Answer, Payment, SearchResult};
use sim::{Id, Node, NodeView, Time};
use std::collections::BTreeSet;

pub(crate) struct Worker {
    setup: Setup,
    records: SharedRecords,
    policy: Answer,
    /// The outbox entries that this process has loaded.
    loaded: BTreeSet<usize>,
}

impl Worker {
    pub(super) fn new(setup: Setup, records: SharedRecords, policy: Answer) -> Worker {
        Worker { setup, records, policy, loaded: BTreeSet::new() }
    }

    fn load(&mut self, id: usize, cx: &mut Context<'_>) {
        if self.loaded.insert(id) {
            self.schedule_turn(id, cx);
        }
    }

    fn schedule_turn(&self, id: usize, cx: &mut Context<'_>) {
        let order = &mut self.records.borrow_mut().orders[id];
        order.in_flight = None;
        let delay = TURN_INTERVAL.sample(&mut order.rng);
        // Stopping at the deadline ends the run even if a policy never resolves an order.
        if cx.now() + delay <= self.setup.recovery().max(order.placed) + RESOLVE_WITHIN {
            cx.set_timer(delay, Timer::Wait(id).tag());
        }
    }

    fn take_turn(&mut self, id: usize, cx: &mut Context<'_>) {
        let status = self.records.borrow().orders[id].status;
        match status {
            _ if self.setup.fault_at(cx.now()) == Fault::ReadOnly => self.schedule_turn(id, cx),
            Status::Paid => self.call(id, Operation::Capture, cx),
            Status::Cancelled => self.call(id, Operation::Void, cx),
            Status::Pending | Status::InCheckout => self.apply_policy(id, SearchResult::NotSearched, cx),
        }
    }

    fn apply_policy(&mut self, id: usize, search: SearchResult, cx: &mut Context<'_>) {
        let mut records = self.records.borrow_mut();
        let reordered = records.shoppers[records.orders[id].shopper].latest_order != Some(id);
        let order = &mut records.orders[id];
        let payment = Payment {
            age: cx.now() - order.placed,
            refusals: order.refusals,
            timeouts: order.attempts - order.refusals,
            reordered,
            search,
        };
        let action = self.policy.decide(&payment);
        journal::record(cx.now(), id, Step::Decided(payment, action));
        record_causes(order, &payment, action);
        order.key += u32::from(action == Action::RetryWithNewKey);
        let key = order.key;
        drop(records);

        match action {
            Action::Retry | Action::RetryWithNewKey => self.call(id, Operation::Charge { key }, cx),
            Action::Search if search == SearchResult::NotSearched => self.call(id, Operation::Search, cx),
            Action::Search | Action::Wait => self.schedule_turn(id, cx),
            Action::MarkPaid => self.finish(id, Status::Paid, cx),
            Action::Cancel => self.finish(id, Status::Cancelled, cx),
        }
    }

    fn call(&self, id: usize, operation: Operation, cx: &mut Context<'_>) {
        self.records.borrow_mut().call(id, operation, self.setup.timeout, cx);
    }

    /// Removes an order from the outbox. If it was pending, it gets the given status.
    fn finish(&mut self, id: usize, status: Status, cx: &mut Context<'_>) {
        self.loaded.remove(&id);
        let order = &mut self.records.borrow_mut().orders[id];
        order.in_outbox = false;
        if order.status == Status::Pending {
            order.status = status;
            if status == Status::Paid {
                cx.send(SHOPPERS, Message::Show { shopper: order.shopper, status });
            }
        }
    }
}

/// Compares a decision with what really happened at the provider, for feedback.
fn record_causes(order: &mut Order, payment: &Payment, action: Action) {
    let (causes, charged) = (&mut order.causes, order.provider.charges > 0);
    match (action, payment.search) {
        (Action::Cancel | Action::RetryWithNewKey, SearchResult::NotFound) if charged => causes.stale_search += 1,
        (Action::Cancel, SearchResult::NotSearched) if charged => causes.blind_cancel += 1,
        (Action::MarkPaid, SearchResult::NotSearched) if !charged && payment.timeouts > 0 => causes.blind_confirm += 1,
        (Action::Retry | Action::RetryWithNewKey, _) if payment.reordered && payment.timeouts == 0 => {
            causes.replaced_retry += 1;
        }
        (Action::Search, SearchResult::Found | SearchResult::NotFound) => order.second_searches += 1,
        _ => {}
    }
}

impl Node for Worker {
    type Msg = Message;

    fn look(&self, _: Time) -> NodeView {
        NodeView { waiting: self.loaded.len(), ..NodeView::of::<Self>() }
    }

    fn crash(&mut self) {
        self.loaded.clear();
    }

    fn restart(&mut self, cx: &mut Context<'_>) {
        let count = self.records.borrow().orders.len();
        for id in 0..count {
            if self.records.borrow().orders[id].in_outbox {
                self.load(id, cx);
            }
        }
    }

    fn message(&mut self, _: Id, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Enqueued { order } => self.load(order, cx),
            Message::Response { order, call, reply } if self.records.borrow_mut().accept(order, call, reply, cx) => {
                match reply {
                    Reply::Succeeded => self.finish(order, Status::Paid, cx),
                    Reply::Refused => self.schedule_turn(order, cx),
                    Reply::Searched { found: true } => self.apply_policy(order, SearchResult::Found, cx),
                    Reply::Searched { found: false } => self.apply_policy(order, SearchResult::NotFound, cx),
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Context<'_>) {
        match Timer::from_tag(tag) {
            Timer::Call(order) => self.schedule_turn(order, cx),
            Timer::Wait(order) => self.take_turn(order, cx),
        }
    }
}
