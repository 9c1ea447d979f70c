//! Follows every request of a run to its fate, and keeps only counts and a few samples.

use super::load::Loads;
use crate::model::layout::WORKERS;
use crate::model::policy::Route;
use crate::model::system::journal::{Entry, Routing, Start};
use crate::model::system::{TENANTS, TIMEOUT};
use sim::parts::{place, slice_at};
use sim::{Latencies, Time, secs};
use std::collections::VecDeque;
use std::ops::Range;

/// What became of a request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fate {
    Served,
    /// Served, but not within the latency limit.
    Slow,
    TimedOut,
    Rejected,
    /// Not sent to a healthy worker, although its shard had one.
    Misrouted,
    /// Lost in a crash, or failed with both of its workers down.
    Stranded,
}

/// A number of requests for each [`Fate`].
#[derive(Clone, Copy, Default)]
pub struct Counts(pub [u64; 6]);

impl Counts {
    pub(super) fn sum(all: impl Iterator<Item = Counts>) -> Counts {
        all.fold(Counts::default(), |sum, each| {
            Counts(std::array::from_fn(|fate| sum.0[fate] + each.0[fate]))
        })
    }

    pub(super) fn of(self, fate: Fate) -> u64 {
        self.0[fate as usize]
    }

    pub(super) fn arrived(self) -> u64 {
        self.0.iter().sum()
    }

    pub(super) fn succeeded(self) -> u64 {
        self.of(Fate::Served) + self.of(Fate::Slow)
    }

    pub(super) fn failed(self) -> u64 {
        self.arrived() - self.succeeded()
    }
}

/// One request's routing, and what it found in the queues.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    pub(super) routing: Routing,
    /// The latest request from a new tenant in the queue that it joined. If it joined none, in either of its shard's.
    pub(super) new_ahead: Option<Routing>,
}

#[derive(Default)]
pub struct Tenant {
    /// By the second in which the requests arrived.
    pub(super) timeline: Vec<Counts>,
    /// The measured period's requests.
    pub measured: Counts,
    /// One of those for each fate, with the time at which it met that fate.
    pub(super) samples: [Option<(Arrival, Time)>; 6],
}

/// What became of the requests of one run.
#[derive(Default)]
pub struct Tally {
    /// The plans of the earlier runs that the same policy handled.
    pub earlier: Vec<Start>,
    pub(super) start: Start,
    pub(super) uptime: Time,
    /// Each tenant's requests, by its index.
    pub tenants: Vec<Tenant>,
    pub(super) crashes: Vec<(Time, usize)>,
    /// The first request from a new tenant that reached each worker, in order of time.
    pub(super) first_contacts: Vec<Routing>,
    pub(super) loads: Loads,
    /// The latencies of the regular tenants' successes, by the second in which they arrived.
    latencies: Vec<Vec<Time>>,
    queues: [VecDeque<Arrival>; WORKERS],
    /// The latest request from a new tenant that reached each worker.
    latest_new: [Option<Routing>; WORKERS],
    /// The number of runs that have begun.
    runs: usize,
}

impl Tally {
    /// Reads one entry. Only the run with index `wanted` is followed, and its successes are slow beyond `slow`.
    pub fn read(&mut self, at: Time, entry: &Entry, wanted: usize, slow: Time) {
        self.runs += usize::from(matches!(entry, Entry::Aged { .. }));
        match *entry {
            Entry::Started(ref start) if self.runs <= wanted => self.earlier.push(start.clone()),
            _ if self.runs != wanted + 1 => {}
            Entry::Aged { uptime } => self.uptime = uptime,
            Entry::Started(ref start) => {
                place(&mut self.tenants, start.shards.len() - 1);
                self.start = start.clone();
            }
            Entry::Routed(routing @ Routing { target: Some(worker), .. }) => {
                self.loads.record(&routing);
                if routing.tenant >= TENANTS && self.first_contacts.iter().all(|first| first.target != routing.target) {
                    self.first_contacts.push(routing);
                }
                let arrival = self.arrival(routing);
                self.queues[worker].push_back(arrival);
                if routing.tenant >= TENANTS {
                    self.latest_new[worker] = Some(routing);
                }
            }
            Entry::Routed(routing) => {
                self.loads.record(&routing);
                let fate = match routing.route {
                    _ if !routing.request.first.up && !routing.request.second.up => Fate::Stranded,
                    Route::Reject => Fate::Rejected,
                    _ => Fate::Misrouted,
                };
                self.count(self.arrival(routing), fate, at);
            }
            Entry::Responded { worker } => {
                let Some(arrival) = self.queues[worker].pop_front() else {
                    return;
                };
                match at - arrival.routing.request.now {
                    latency if latency > TIMEOUT => self.count_timeout(arrival),
                    latency if latency > slow => self.count(arrival, Fate::Slow, at),
                    _ => self.count(arrival, Fate::Served, at),
                }
            }
            Entry::Crashed { worker } => {
                self.crashes.push((at, worker));
                for arrival in std::mem::take(&mut self.queues[worker]) {
                    self.count(arrival, Fate::Stranded, at);
                }
            }
        }
    }

    /// Counts the requests that were still queued at the end.
    pub fn finish(mut self) -> Tally {
        for arrival in std::mem::take(&mut self.queues).into_iter().flatten() {
            self.count_timeout(arrival);
        }
        self
    }

    pub(super) fn has_crashed(&self, worker: usize) -> bool {
        self.crashes.iter().any(|(_, crashed)| *crashed == worker)
    }

    /// The p99 latency of the regular requests that arrived in these seconds, if any succeeded.
    pub(super) fn p99(&self, seconds: Range<usize>) -> Option<Time> {
        let mut all = None;
        for latency in self.latencies.iter().take(seconds.end).skip(seconds.start).flatten() {
            all.get_or_insert_with(Latencies::default).record(*latency);
        }
        all.map(|all| all.quantile(0.99))
    }

    fn arrival(&self, routing: Routing) -> Arrival {
        // Queues are FIFO, so a worker that has any request from a new tenant still has the latest one.
        let new_ahead = std::iter::zip(routing.shard, routing.new_in_flight)
            .filter(|(worker, new)| *new > 0 && routing.target.is_none_or(|target| target == *worker))
            .filter_map(|(worker, _)| self.latest_new[worker])
            .max_by_key(|new| new.request.now);
        Arrival { routing, new_ahead }
    }

    fn count_timeout(&mut self, arrival: Arrival) {
        self.count(arrival, Fate::TimedOut, arrival.routing.request.now + TIMEOUT);
    }

    fn count(&mut self, arrival: Arrival, fate: Fate, at: Time) {
        let routing = arrival.routing;
        let tenant = &mut self.tenants[routing.tenant];
        slice_at(&mut tenant.timeline, secs(1), routing.request.now).0[fate as usize] += 1;
        if routing.tenant < TENANTS && matches!(fate, Fate::Served | Fate::Slow) {
            slice_at(&mut self.latencies, secs(1), routing.request.now).push(at - routing.request.now);
        }
        if routing.request.now < self.start.period.start {
            return;
        }
        tenant.measured.0[fate as usize] += 1;
        // Every policy has to reject some requests, so keep the rejection that met the shortest queue. For other
        // fates, keep the first.
        let sample = &mut tenant.samples[fate as usize];
        if sample
            .is_none_or(|(kept, _)| fate == Fate::Rejected && shortest_queue(&routing) < shortest_queue(&kept.routing))
        {
            *sample = Some((arrival, at));
        }
    }
}

pub(super) fn shortest_queue(Routing { request, .. }: &Routing) -> Option<u32> {
    [request.first, request.second]
        .iter()
        .filter(|worker| worker.up)
        .map(|worker| worker.in_flight)
        .min()
}
