//! Measures who used each worker, as the arriving requests saw it.

use crate::model::layout::WORKERS;
use crate::model::system::TENANTS;
use crate::model::system::journal::Routing;
use sim::parts::{ratio, slice_at};
use sim::secs;
use std::ops::Range;

/// Sums over the requests that had a healthy worker in their shard.
#[derive(Clone, Copy, Default)]
pub(super) struct Load {
    offered: u64,
    offered_by_new: u64,
    in_flight: u64,
    new_in_flight: u64,
    /// The requests that were sent to the worker.
    pub(super) admitted: u64,
}

sim::merge!(Load { offered, offered_by_new, in_flight, new_in_flight, admitted });

impl Load {
    pub(super) fn mean_in_flight(self) -> f64 {
        ratio(self.in_flight, self.offered)
    }

    pub(super) fn mean_new_in_flight(self) -> f64 {
        ratio(self.new_in_flight, self.offered)
    }

    pub(super) fn new_share_of_arrivals(self) -> f64 {
        ratio(self.offered_by_new, self.offered)
    }

    pub(super) fn new_share_in_flight(self) -> f64 {
        ratio(self.new_in_flight, self.in_flight)
    }
}

/// Each worker's load in each second.
#[derive(Default)]
pub(super) struct Loads(Vec<[Load; WORKERS]>);

impl Loads {
    pub(super) fn record(&mut self, Routing { tenant, shard, request, target, new_in_flight, .. }: &Routing) {
        let loads = slice_at(&mut self.0, secs(1), request.now);
        for (side, worker) in [request.first, request.second]
            .iter()
            .enumerate()
            .filter(|(_, worker)| worker.up)
        {
            let load = &mut loads[shard[side]];
            load.offered += 1;
            load.offered_by_new += u64::from(*tenant >= TENANTS);
            load.in_flight += u64::from(worker.in_flight);
            load.new_in_flight += u64::from(new_in_flight[side]);
        }
        if let Some(worker) = target {
            loads[*worker].admitted += 1;
        }
    }

    pub(super) fn of(&self, workers: &[usize], seconds: Range<usize>) -> Load {
        let mut sum = Load::default();
        for loads in self.0.iter().take(seconds.end).skip(seconds.start) {
            workers.iter().for_each(|worker| sum.merge(&loads[*worker]));
        }
        sum
    }
}
