//! The shoppers, who each want to buy one basket, and may check out again if it isn't confirmed.

use super::messages::{CHECKOUT, Context, Message, Status};
use super::records::{SharedRecords, Shopper, fork};
use super::setup::Setup;
use sim::parts::Arrivals;
use sim::{Id, Node};

/// The timer for the next arrival. Any other tag is the ID of a shopper who checks out again.
const ARRIVAL: u64 = u64::MAX;

pub(crate) struct Shoppers {
    setup: Setup,
    records: SharedRecords,
}

impl Shoppers {
    pub(super) fn new(setup: Setup, records: SharedRecords) -> Shoppers {
        Shoppers { setup, records }
    }

    fn schedule_arrival(&self, cx: &mut Context<'_>) {
        let arrivals = Arrivals::Steady { per_s: self.setup.rate, until: self.setup.end() };
        if let Some(gap) = arrivals.next(cx.now(), cx.rng()) {
            cx.set_timer(gap, ARRIVAL);
        }
    }
}

impl Node for Shoppers {
    type Msg = Message;

    fn is_error(message: &Message) -> bool {
        message.is_error()
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        self.schedule_arrival(cx);
    }

    fn message(&mut self, _: Id, message: Message, cx: &mut Context<'_>) {
        let Message::Show { shopper: id, status } = message else {
            return;
        };
        let shopper = &mut self.records.borrow_mut().shoppers[id];
        let is_first = shopper.first_response.is_none();
        shopper.first_response.get_or_insert(cx.now());
        let (share, delay) = match status {
            Status::Paid => {
                shopper.confirmed.get_or_insert(cx.now());
                return;
            }
            Status::Cancelled => (self.setup.retry_share, self.setup.retry_delay),
            Status::Pending if is_first => (self.setup.reorder_share, self.setup.reorder_delay),
            Status::Pending | Status::InCheckout => return,
        };
        if shopper.rng.chance(share) {
            cx.set_timer(shopper.rng.exponential(delay), id as u64);
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Context<'_>) {
        let shoppers = &mut self.records.borrow_mut().shoppers;
        if tag == ARRIVAL {
            cx.send(CHECKOUT, Message::CheckOut { shopper: shoppers.len() });
            let mut rng = fork(cx.rng());
            shoppers.push(Shopper {
                arrived: cx.now(),
                wants_popular_item: rng.chance(self.setup.popular_share),
                rng,
                latest_order: None,
                first_response: None,
                confirmed: None,
            });
            self.schedule_arrival(cx);
        } else if shoppers[tag as usize].confirmed.is_none() {
            cx.send(CHECKOUT, Message::CheckOut { shopper: tag as usize });
        }
    }
}
