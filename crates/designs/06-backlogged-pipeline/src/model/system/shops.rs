//! The shops, which enqueue messages and track whether they are sent on time.

use super::journal::{Entry, Step};
use super::measure::{INVOICE_SLO, SLICE, Totals};
use super::pipeline::PIPELINE;
use super::{Message, Msg, SPIKE_DURATION, System};
use design_kit::journal;
use sim::parts::{Arrivals, InFlight, Key, Rate, slice_at};
use sim::{Cx, Id, Node, Stream, Time};

/// Timer kinds. An expiry also carries its notification's key.
const ARRIVAL: u16 = 0;
const END: u16 = 1;
const EXPIRY: u16 = 2;
const BURST: u16 = 3;

/// The shops.
pub struct Shops {
    system: System,
    arrivals: Arrivals,
    arrival_rng: Stream,
    kind_rng: Stream,
    /// Messages that have not been sent and have not expired.
    pending: InFlight<()>,
    pub(super) totals: Totals,
}

impl Shops {
    pub(super) fn new(system: &System, seed: u64) -> Shops {
        let (before, spike) = (system.fault_start, system.fault_start + SPIKE_DURATION);
        let rate = |factor: f64, until| Rate { per_s: system.rate * factor, until };
        let rates = vec![
            rate(1.0, before),
            rate(system.spike, spike),
            rate(1.0, system.end.max(spike)),
        ];
        Shops {
            arrivals: Arrivals::Varying(rates),
            arrival_rng: Stream::new(seed, u64::MAX),
            kind_rng: Stream::new(seed, u64::MAX - 1),
            pending: InFlight::default(),
            totals: Totals { runs: 1, ..Totals::default() },
            system: system.clone(),
        }
    }

    fn enqueue(&mut self, is_invoice: bool, cx: &mut Cx<Msg>) {
        let (enqueued_at, key) = (cx.now(), self.pending.open(()));
        let slice = slice_at(&mut self.totals.slices, SLICE, enqueued_at);
        if is_invoice {
            slice.invoices += 1;
        } else {
            slice.notifications += 1;
            cx.set_timer(self.system.ttl, key.tag(EXPIRY));
        }
        cx.send(PIPELINE, Msg::Enqueue(Message { key, enqueued_at, is_invoice }));
    }
}

impl Node for Shops {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        self.arrivals
            .schedule(&mut self.arrival_rng, Key::NONE.tag(ARRIVAL), cx);
        cx.set_timer(self.system.fault_start, Key::NONE.tag(BURST));
        cx.set_timer(self.system.end, Key::NONE.tag(END));
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Sent(message) = msg else { return };
        let (now, on_time) = (cx.now(), self.pending.close(message.key).is_some());
        journal::record(now, || Entry { message, step: Step::Delivered });
        let waited = now - message.enqueued_at;
        let slice = slice_at(&mut self.totals.slices, SLICE, now);
        slice.sent += 1;
        slice.wasted += u64::from(!on_time);
        let slice = slice_at(&mut self.totals.slices, SLICE, message.enqueued_at);
        let is_measured = (self.system.measured_period.0..self.system.measured_period.1).contains(&message.enqueued_at);
        if message.is_invoice {
            slice.invoices_within_slo += u64::from(waited <= INVOICE_SLO);
            self.totals.max_invoice_latency =
                self.totals
                    .max_invoice_latency
                    .max(if is_measured { waited } else { Time::ZERO });
        } else {
            slice.on_time += u64::from(on_time);
            if is_measured {
                self.totals.record_latency(waited);
            }
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match Key::of(tag) {
            (ARRIVAL, _) => {
                let invoice = self.kind_rng.unit() < self.system.invoices;
                self.enqueue(invoice, cx);
                self.arrivals.schedule(&mut self.arrival_rng, tag, cx);
            }
            (EXPIRY, key) => {
                // Most notifications have already been sent by now.
                if self.pending.close(key).is_some() && self.system.customers_retry {
                    self.enqueue(false, cx);
                }
            }
            (BURST, _) => (0..self.system.burst).for_each(|_| self.enqueue(false, cx)),
            _ => cx.stop(),
        }
    }
}
