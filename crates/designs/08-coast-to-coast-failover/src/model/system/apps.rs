//! The applications on one coast. They write to the primary that they know of, and count the accepted writes.

use super::journal::{self, BatchStep};
use super::{FAULT_START, Msg, Setup, store_of};
use crate::model::policy::Site;
use sim::{Cx, Id, Node, NodeView, Time, ms, secs};

const SEND: u64 = 0;
const END: u64 = 1;

/// Writes are sent in batches at this interval.
const BATCH_INTERVAL: Time = ms(20);
/// How long an application waits for a response.
const TIMEOUT: Time = secs(1);
/// The final page latency is measured over this period at the end of the run.
const FINAL_PERIOD: Time = secs(10);

/// The count and total duration of round trips to the primary.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct RoundTrips {
    pub(super) count: u64,
    pub(super) total: Time,
}

sim::merge!(RoundTrips { count, total });

/// The applications on one coast.
#[derive(Clone, Debug)]
pub struct Apps {
    coast: &'static str,
    /// The mean time between writes, or `None` if this coast sends none.
    mean_gap: Option<Time>,
    until: Time,
    epoch: u32,
    primary: Site,
    /// When the next write arrives.
    next: Time,
    /// Writes sent.
    pub(super) offered: u64,
    /// Writes accepted before the timeout.
    pub(super) accepted: u64,
    /// Round trips before the fault, and at the end of the run.
    pub(super) round_trips: [RoundTrips; 2],
}

impl Apps {
    pub(super) fn new(setup: &Setup, coast: &'static str, share: f64) -> Apps {
        let rate = setup.writes_per_s * share;
        Apps {
            coast,
            mean_gap: (rate > 0.0).then(|| Time::from_ms_f64(1_000.0 / rate)),
            until: setup.end,
            epoch: 0,
            primary: Site::East,
            next: Time::ZERO,
            offered: 0,
            accepted: 0,
            round_trips: Default::default(),
        }
    }
}

impl Node for Apps {
    type Msg = Msg;

    fn look(&self, _: Time) -> NodeView {
        NodeView { name: self.coast, ..NodeView::of::<Apps>() }
    }

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if let Some(mean_gap) = self.mean_gap {
            self.next = cx.rng().exponential(mean_gap);
            cx.set_timer(BATCH_INTERVAL, SEND);
        }
        if cx.me() == super::EAST_APPS {
            // Leave time for the last writes to complete or time out.
            cx.set_timer(self.until + TIMEOUT, END);
        }
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Heartbeat { epoch, primary } if epoch > self.epoch => {
                (self.epoch, self.primary) = (epoch, primary);
            }
            Msg::Accepted { writes, sent } if cx.now() - sent <= TIMEOUT => {
                self.accepted += u64::from(writes);
                journal::record_batch(cx.now(), cx.me(), sent, || BatchStep::Acknowledged);
                let after_fault = sent >= FAULT_START;
                if !after_fault || sent + FINAL_PERIOD >= self.until {
                    self.round_trips[usize::from(after_fault)].merge(&RoundTrips { count: 1, total: cx.now() - sent });
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag == END {
            cx.stop();
            return;
        }
        let now = cx.now();
        let mut writes = 0;
        while let Some(mean_gap) = self.mean_gap
            && self.next <= now
        {
            writes += 1;
            self.next += cx.rng().exponential(mean_gap);
        }
        if now < self.until {
            cx.set_timer(BATCH_INTERVAL, SEND);
        }
        if let Some(to) = store_of(self.primary).filter(|_| writes > 0) {
            self.offered += u64::from(writes);
            journal::record_batch(now, cx.me(), now, || BatchStep::Sent { writes, to: self.primary });
            cx.send(to, Msg::Write { epoch: self.epoch, writes, sent: now });
        }
    }
}
