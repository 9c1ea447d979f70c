//! The payment provider. It completes every request that it receives, whether or not the caller is still waiting.

use super::journal::{self, Outcome, Step};
use super::messages::{Context, Message, Operation, Reply};
use super::records::{Order, SharedRecords};
use super::setup::{Fault, LATENCY_SIGMA, Setup};
use sim::{Dist, Health, Id, Node, NodeView, Time};
use std::collections::BTreeMap;

pub(crate) struct Provider {
    setup: Setup,
    records: SharedRecords,
    /// The caller and response of each request in progress, by timer tag.
    responses: BTreeMap<u64, (Id, Message)>,
    next_tag: u64,
}

impl Provider {
    pub(super) fn new(setup: Setup, records: SharedRecords) -> Provider {
        Provider { setup, records, responses: BTreeMap::new(), next_tag: 0 }
    }

    /// Charges the card, unless the key is still stored. A duplicate request doesn't extend the key's retention.
    fn charge(&self, order: &mut Order, key: u32, now: Time, completes: Time) -> Outcome {
        let record = &mut order.provider;
        match record.key {
            Some((stored, since)) if stored == key => {
                if now - since < self.setup.retention {
                    return Outcome::Duplicate { key };
                }
                order.causes.expired_key += 1;
            }
            Some(_) => order.causes.new_key += 1,
            None => record.first_charge = Some(now),
        }
        record.key = Some((key, now));
        record.charges += 1;
        record.completes = completes;
        Outcome::Charged { key }
    }
}

impl Node for Provider {
    type Msg = Message;

    fn look(&self, now: Time) -> NodeView {
        let health = match self.setup.fault_at(now) {
            Fault::Outage => Health::Failing,
            Fault::LostMessages => Health::Silent,
            _ => Health::Well,
        };
        NodeView { busy: self.responses.len(), health, ..NodeView::of::<Self>() }
    }

    fn message(&mut self, from: Id, message: Message, cx: &mut Context<'_>) {
        let Message::Request { order: id, call, operation } = message else {
            return;
        };
        let order = &mut self.records.borrow_mut().orders[id];
        let (now, fault) = (cx.now(), self.setup.fault_at(cx.now()));
        let record = |outcome| journal::record(now, id, Step::Called(outcome));
        match fault {
            Fault::Outage => {
                record(Outcome::Refused);
                return cx.send(from, Message::Response { order: id, call, reply: Reply::Refused });
            }
            Fault::LostMessages if !order.loses_responses => return record(Outcome::RequestLost),
            _ => {}
        }

        let latency = Dist::LogNormal { median: self.setup.latency, sigma: LATENCY_SIGMA };
        let mut completes = now + cx.stretch(latency.sample(&mut order.rng));
        let mut reply = Reply::Succeeded;
        match operation {
            Operation::Charge { key } => {
                record(self.charge(order, key, now, completes));
                // A duplicate waits for the original request's result.
                completes = completes.max(order.provider.completes);
            }
            Operation::Search => {
                let found = order
                    .provider
                    .first_charge
                    .is_some_and(|at| at + self.setup.search_lag <= now);
                record(Outcome::Searched { found, was_charged: order.provider.charges > 0 });
                reply = Reply::Searched { found };
            }
            Operation::Authorise => order.provider.authorised = true,
            // An authorisation can be captured only once, so this needs no key.
            Operation::Capture => order.provider.charges = 1,
            Operation::Void => {}
        }
        if fault == Fault::LostMessages {
            journal::record(now, id, Step::ResponseLost);
        } else {
            self.responses
                .insert(self.next_tag, (from, Message::Response { order: id, call, reply }));
            cx.set_timer(completes - now, self.next_tag);
            self.next_tag += 1;
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Context<'_>) {
        if let Some((caller, response)) = self.responses.remove(&tag) {
            cx.send(caller, response);
        }
    }
}
