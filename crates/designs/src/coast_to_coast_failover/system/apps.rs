//! The applications of one coast: they write to whom they know as the primary, and count what was taken.

use super::{BEGIN, Msg, Setup, store_of};
use crate::coast_to_coast_failover::policy::Site;
use sim::{Cx, Id, Node, NodeView, Time, ms, secs};

const SEND: u64 = 0;
const END: u64 = 1;

/// Writes travel in bundles: what was asked for within this long.
const BUNDLE: Time = ms(20);
/// An application waits this long for an answer.
const PATIENCE: Time = secs(1);
/// The pages that count as "afterwards" are those of so many last seconds.
const AFTERWARDS: Time = secs(10);

/// Round trips to the primary, for a mean.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Trips {
    pub(super) count: u64,
    pub(super) total: Time,
}

sim::merge!(Trips { count, total });

/// The applications of a coast.
#[derive(Clone, Debug)]
pub struct Apps {
    coast: &'static str,
    rate: f64,
    until: Time,
    epoch: u32,
    primary: Site,
    /// When the next write is asked for.
    next: Time,
    /// Writes asked for, and those that were taken in time.
    pub(super) offered: u64,
    pub(super) taken: u64,
    /// Round trips of writes before anything goes wrong, and at the end of the run.
    pub(super) trips: [Trips; 2],
}

impl Apps {
    pub(super) fn new(setup: &Setup, coast: &'static str, share: f64) -> Apps {
        Apps {
            coast,
            rate: setup.writes_per_s * share,
            until: setup.end,
            epoch: 0,
            primary: Site::East,
            next: Time::ZERO,
            offered: 0,
            taken: 0,
            trips: Default::default(),
        }
    }

    fn gap(&self, cx: &mut Cx<'_, Msg>) -> Time {
        cx.rng().exponential(Time::from_ms_f64(1_000.0 / self.rate))
    }
}

impl Node for Apps {
    type Msg = Msg;

    fn look(&self, _: Time) -> NodeView {
        NodeView { name: self.coast, ..NodeView::of::<Apps>() }
    }

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if self.rate > 0.0 {
            self.next = self.gap(cx);
            cx.set_timer(BUNDLE, SEND);
        }
        if cx.me() == super::EAST_APPS {
            // The last writes are answered within their patience.
            cx.set_timer(self.until + PATIENCE, END);
        }
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::News { epoch, primary } if epoch > self.epoch => {
                (self.epoch, self.primary) = (epoch, primary);
            }
            Msg::Took { writes, sent } if cx.now() - sent <= PATIENCE => {
                self.taken += u64::from(writes);
                let afterwards = sent >= BEGIN;
                if !afterwards || sent + AFTERWARDS >= self.until {
                    self.trips[usize::from(afterwards)].merge(&Trips { count: 1, total: cx.now() - sent });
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
        while self.next <= now {
            writes += 1;
            self.next += self.gap(cx);
        }
        if now < self.until {
            cx.set_timer(BUNDLE, SEND);
        }
        if let Some(to) = store_of(self.primary).filter(|_| writes > 0) {
            self.offered += u64::from(writes);
            cx.send(to, Msg::Write { epoch: self.epoch, writes, sent: now });
        }
    }
}
