//! The durable state of a run: each shopper and order, as recorded by the shop and by the provider.

use super::journal::{self, Step};
use super::messages::{Context, Message, Operation, PROVIDER, Reply, Status, Timer};
use sim::{Stream, Time, TimerId};
use std::cell::RefCell;
use std::rc::Rc;

pub(super) type SharedRecords = Rc<RefCell<Records>>;

#[derive(Default)]
pub(super) struct Records {
    pub(super) shoppers: Vec<Shopper>,
    pub(super) orders: Vec<Order>,
}

pub(super) struct Shopper {
    pub(super) arrived: Time,
    pub(super) wants_popular_item: bool,
    /// A stream per shopper and per order gives every protocol the same workload.
    pub(super) rng: Stream,
    pub(super) latest_order: Option<usize>,
    pub(super) first_response: Option<Time>,
    pub(super) confirmed: Option<Time>,
}

/// Counts of the events that explain a policy's results.
#[derive(Clone, Copy, Debug, Default)]
pub struct Causes {
    /// Repeated charges under a new key.
    pub new_key: u32,
    /// Repeated charges under a key that had expired.
    pub expired_key: u32,
    /// Orders that were cancelled or given a new key because a search missed their charge.
    pub stale_search: u32,
    /// Charged orders that were cancelled without a search in that turn.
    pub blind_cancel: u32,
    /// Uncharged orders that were marked as paid after a timeout, without a search in that turn.
    pub blind_confirm: u32,
    /// Attempts to charge an order that the shopper had replaced, and that had only ever been refused.
    pub replaced_retry: u32,
}

sim::merge!(Causes { new_key, expired_key, stale_search, blind_cancel, blind_confirm, replaced_retry });

/// What the provider knows about an order. The shop's decisions never depend on it.
#[derive(Default)]
pub(super) struct ProviderRecord {
    pub(super) charges: u32,
    pub(super) first_charge: Option<Time>,
    pub(super) authorised: bool,
    /// The latest idempotency key, and when it was stored.
    pub(super) key: Option<(u32, Time)>,
    /// When the latest charge completes.
    pub(super) completes: Time,
}

pub(super) struct Order {
    pub(super) shopper: usize,
    pub(super) placed: Time,
    pub(super) status: Status,
    /// Whether the worker still has to charge, capture or void it.
    pub(super) in_outbox: bool,
    pub(super) key: u32,
    pub(super) calls: u32,
    /// Counted before sending, so that an attempt that is interrupted by a crash has an unknown outcome.
    pub(super) attempts: u32,
    pub(super) refusals: u32,
    /// The call in flight, and its timeout.
    pub(super) in_flight: Option<(Operation, TimerId)>,
    /// Whether lost messages affect its responses rather than its requests.
    pub(super) loses_responses: bool,
    pub(super) rng: Stream,
    pub(super) provider: ProviderRecord,
    pub(super) causes: Causes,
    /// Turns that ended because the policy asked for a second search.
    pub(super) second_searches: u64,
}

impl Records {
    /// Creates an order for a shopper and returns its ID.
    pub(super) fn place_order(&mut self, shopper: usize, lost_responses: f64, now: Time) -> usize {
        let id = self.orders.len();
        self.shoppers[shopper].latest_order = Some(id);
        journal::record(now, id, Step::Placed);
        let mut rng = fork(&mut self.shoppers[shopper].rng);
        self.orders.push(Order {
            shopper,
            placed: now,
            status: Status::InCheckout,
            in_outbox: false,
            key: 0,
            calls: 0,
            attempts: 0,
            refusals: 0,
            in_flight: None,
            loses_responses: rng.chance(lost_responses),
            rng,
            provider: ProviderRecord::default(),
            causes: Causes::default(),
            second_searches: 0,
        });
        id
    }

    /// Calls the provider about an order, and starts the timeout.
    pub(super) fn call(&mut self, id: usize, operation: Operation, timeout: Time, cx: &mut Context<'_>) {
        let order = &mut self.orders[id];
        order.calls += 1;
        order.attempts += u32::from(matches!(operation, Operation::Charge { .. }));
        order.in_flight = Some((operation, cx.set_timer(timeout, Timer::Call(id).tag())));
        cx.send(PROVIDER, Message::Request { order: id, call: order.calls, operation });
    }

    /// Completes a call. Returns false if it has already timed out.
    pub(super) fn accept(&mut self, id: usize, call: u32, reply: Reply, cx: &mut Context<'_>) -> bool {
        let order = &mut self.orders[id];
        let Some((operation, timer)) = order.in_flight.take_if(|_| call == order.calls) else {
            return false;
        };
        cx.cancel(timer);
        journal::record(cx.now(), id, Step::Answered);
        order.refusals += u32::from(reply == Reply::Refused && matches!(operation, Operation::Charge { .. }));
        true
    }
}

/// Derives an independent random stream from another.
pub(super) fn fork(parent: &mut Stream) -> Stream {
    Stream::new(parent.below(0, u64::MAX), 0)
}
