//! Calls a policy with made-up inputs, to learn things that its runs may never reveal.

use crate::model::policy::{Answer, Next, Observation, Waiting};
use crate::model::system::INVOICE_TTL;
use design_kit::units::mins;
use sim::ms;

/// A queue length that exceeds any plausible cap.
pub(crate) const LONG_QUEUE: u32 = 1_000_000;

/// How a policy responds to made-up inputs. Misconceptions use this to tell similar failures apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it sends the oldest message in a long queue, when that has expired and the newest is fresh.
    pub is_fifo: bool,
    /// Whether it sends a notification when all the queued ones have expired.
    pub sends_expired: bool,
    /// Whether it sends the newest message when that has expired and the oldest is an unexpired invoice.
    pub checks_only_oldest: bool,
    /// Whether it keeps discarding 90-minute-old invoices, but not a new one.
    pub discards_invoice: bool,
    /// Whether a long queue makes it discard an unexpired notification that it would otherwise send.
    pub discards_unexpired: bool,
    /// Whether it discards an invoice when the message at the other end of the queue has expired, but not otherwise.
    pub discards_wrong_end: bool,
    /// Whether a long queue makes it discard a message when there is a new invoice at each end.
    pub discards_by_length: bool,
    /// Whether it sends a notification that expires in 100 ms.
    pub sends_nearly_expired: bool,
}

impl Probes {
    pub(crate) fn of(answer: &dyn Fn() -> Answer) -> Probes {
        let notification = |age| Waiting { age: mins(age), useful_until: mins(10) };
        let next = |oldest, newest, waiting| answer().next(&Observation { oldest, newest, waiting });
        let discards = |next| matches!(next, Next::DiscardOldest | Next::DiscardNewest);
        let invoice = Waiting { age: mins(90), useful_until: INVOICE_TTL };
        let new_invoice = Waiting { age: ms(100), useful_until: INVOICE_TTL };
        let expiring = Waiting { age: mins(10) - ms(100), useful_until: mins(10) };
        Probes {
            is_fifo: next(notification(25), notification(0), 6_000) == Next::Oldest,
            sends_expired: !discards(next(notification(25), notification(20), 1_000)),
            checks_only_oldest: next(invoice, notification(20), 1_000) == Next::Newest,
            discards_invoice: keeps_discarding(answer(), invoice) && !discards(next(new_invoice, new_invoice, 1)),
            discards_wrong_end: next(notification(25), new_invoice, 2) == Next::DiscardNewest
                && !discards(next(new_invoice, new_invoice, 2))
                || next(invoice, notification(20), 2) == Next::DiscardOldest
                    && !discards(next(invoice, notification(0), 2)),
            discards_unexpired: discards(next(notification(4), notification(0), LONG_QUEUE))
                && !discards(next(notification(4), notification(4), 1)),
            discards_by_length: discards(next(new_invoice, new_invoice, LONG_QUEUE))
                && !discards(next(new_invoice, new_invoice, 1)),
            sends_nearly_expired: !discards(next(expiring, expiring, 100)),
        }
    }
}

/// Whether a policy discards a message every time that it is alone in the queue.
fn keeps_discarding(mut policy: Answer, message: Waiting) -> bool {
    let alone = Observation { oldest: message, newest: message, waiting: 1 };
    (0..100).all(|_| matches!(policy.next(&alone), Next::DiscardOldest | Next::DiscardNewest))
}
