//! The measurements of a run.

use super::engine::{Request, Running};
use super::journal::Entry;
use crate::model::policy::Replica;
use crate::model::rules::headroom;
use crate::model::setup::{Setup, TTFT_LIMIT};
use design_kit::journal;
use sim::parts::ratio;
use sim::{Latencies, Time, secs};

/// The length of each entry in [`Totals::timeline`].
pub const SLICE: Time = secs(20);

/// How requests ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// Completed, with the first token within the limit.
    pub on_time: u64,
    /// Completed, with a later first token.
    pub late: u64,
    /// Rejected by the router.
    pub rejected: u64,
    /// In flight on a replica when it crashed.
    pub lost: u64,
    /// The completed requests that found their prefix cached.
    pub hits: u64,
}

sim::merge!(Outcomes { on_time, late, rejected, lost, hits });

impl Outcomes {
    /// The number of requests that completed.
    pub fn completed(&self) -> u64 {
        self.on_time + self.late
    }

    /// The number of requests, however they ended.
    pub fn total(&self) -> u64 {
        self.completed() + self.rejected + self.lost
    }

    /// The fraction of all requests that were on time.
    pub fn on_time_share(&self) -> f64 {
        ratio(self.on_time, self.total())
    }

    /// The fraction of all requests that were late.
    pub fn late_share(&self) -> f64 {
        ratio(self.late, self.total())
    }

    /// The fraction of all requests that were rejected.
    pub fn rejected_share(&self) -> f64 {
        ratio(self.rejected, self.total())
    }

    /// The fraction of completed requests that were hits.
    pub fn hit_rate(&self) -> f64 {
        ratio(self.hits, self.completed())
    }

    /// The fraction of completed requests that were misses. Like the hit rate, it is 0 if none completed.
    pub(crate) fn miss_rate(&self) -> f64 {
        ratio(self.completed() - self.hits, self.completed())
    }
}

/// Counts of the routing decisions that a verdict can point to.
#[derive(Clone, Copy, Debug, Default)]
pub struct Decisions {
    /// Requests sent to a replica with the fewest in flight.
    pub to_least_loaded: u64,
    /// Requests sent to a replica without their prefix, although another had it.
    pub spilled: u64,
    /// Those of them for which a replica with the prefix was no busier than the chosen one.
    pub spilled_needlessly: u64,
    /// Requests that were rejected while no replica had a queue.
    pub rejected_without_queues: u64,
    /// Requests that were rejected while the replica that cache-aware routing picks had no queue.
    pub rejected_avoidably: u64,
    /// Requests sent to a replica that had a queue.
    pub behind_a_queue: u64,
    /// The total length of the queues that they found.
    pub queued_ahead: u64,
}

sim::merge!(Decisions {
    to_least_loaded,
    spilled,
    spilled_needlessly,
    rejected_without_queues,
    rejected_avoidably,
    behind_a_queue,
    queued_ahead
});

impl Decisions {
    fn record(&mut self, replicas: &[Replica], chosen: Option<&Replica>) {
        let warm_load = replicas.iter().filter(|r| r.has_prefix).map(|r| r.in_flight).min();
        let Some(chosen) = chosen else {
            self.rejected_without_queues += u64::from(replicas.iter().all(|r| r.queued == 0));
            self.rejected_avoidably += u64::from(headroom(replicas).is_some());
            return;
        };
        self.behind_a_queue += u64::from(chosen.queued > 0);
        self.queued_ahead += u64::from(chosen.queued);
        let least_load = replicas.iter().map(|r| r.in_flight).min().unwrap_or(0);
        self.to_least_loaded += u64::from(chosen.in_flight == least_load);
        if let Some(load) = warm_load.filter(|_| !chosen.has_prefix) {
            self.spilled += 1;
            self.spilled_needlessly += u64::from(load <= chosen.in_flight);
        }
    }
}

/// The measurements from one or more runs. They cover the measurement window, unless stated otherwise.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// How requests ended.
    pub outcomes: Outcomes,
    /// The same over the whole run, by time of arrival.
    pub timeline: Vec<Outcomes>,
    /// What the router did.
    pub decisions: Decisions,
    /// Requests in the whole run that were sent to an id with no live replica.
    pub misrouted: u64,
    /// The tenants that sent at least ten requests, of which fewer than 10% were on time.
    pub starved_tenants: u64,
    /// The replicas that were up when requests arrived, but got none of them.
    pub unused_replicas: u64,
    /// The time to first token of completed requests.
    pub ttft: Latencies,
    /// The total time from their first tokens to their last.
    pub decode_time: Time,
    /// The tokens generated in that time.
    pub decoded_tokens: u64,
}

sim::merge!(Totals {
    runs,
    outcomes,
    timeline,
    decisions,
    misrouted,
    starved_tenants,
    unused_replicas,
    ttft,
    decode_time,
    decoded_tokens
});

impl Totals {
    /// The mean time per output token, in milliseconds.
    pub fn token_time_ms(&self) -> f64 {
        ratio(self.decode_time.as_ns(), self.decoded_tokens) / 1e6
    }

    /// The p90 time to first token, in seconds.
    pub fn p90_ttft(&self) -> f64 {
        self.ttft.quantile(0.9).as_secs()
    }
}

#[derive(Clone, Copy, Default)]
struct ReplicaUse {
    was_offered: bool,
    was_chosen: bool,
}

/// Collects one run's measurements.
pub(super) struct Recorder {
    setup: Setup,
    by_tenant: Vec<Outcomes>,
    by_replica: Vec<ReplicaUse>,
    pub(super) totals: Totals,
}

impl Recorder {
    pub(super) fn new(setup: Setup) -> Recorder {
        let timeline = vec![Outcomes::default(); slice_of(setup.end()) + 1];
        let totals = Totals { runs: 1, timeline, ..Totals::default() };
        Recorder {
            setup,
            by_tenant: vec![Outcomes::default(); setup.tenants],
            by_replica: vec![ReplicaUse::default(); setup.replicas],
            totals,
        }
    }

    pub(super) fn route(&mut self, request: &Request, live: &[Replica], chosen: Option<&Replica>) {
        if !self.setup.is_measured(request.arrived) {
            return;
        }
        self.totals.decisions.record(live, chosen);
        for replica in live {
            self.by_replica[replica.id].was_offered = true;
        }
        if let Some(replica) = chosen {
            self.by_replica[replica.id].was_chosen = true;
        }
    }

    pub(super) fn record(&mut self, request: &Request, outcome: Outcomes) {
        self.totals.timeline[slice_of(request.arrived)].merge(&outcome);
        if self.setup.is_measured(request.arrived) {
            self.totals.outcomes.merge(&outcome);
            self.by_tenant[request.tenant].merge(&outcome);
        }
    }

    pub(super) fn complete(&mut self, running: &Running, now: Time) {
        let request = &running.request;
        let ttft = running.first_token - request.arrived;
        journal::record(now, || Entry::Completed {
            arrived: request.arrived,
            ttft,
            is_hit: running.hit,
        });
        let late = u64::from(ttft > TTFT_LIMIT);
        self.record(
            request,
            Outcomes { on_time: 1 - late, late, hits: running.hit.into(), ..Outcomes::default() },
        );
        if self.setup.is_measured(request.arrived) {
            self.totals.ttft.record(ttft);
            self.totals.decode_time += now - running.first_token;
            self.totals.decoded_tokens += request.output_tokens - 1;
        }
    }

    pub(super) fn snapshot(&self) -> Totals {
        let starved = self
            .by_tenant
            .iter()
            .filter(|tenant| tenant.total() >= 10 && tenant.on_time_share() < 0.1);
        let unused = self
            .by_replica
            .iter()
            .filter(|each| each.was_offered && !each.was_chosen);
        Totals {
            starved_tenants: starved.count() as u64,
            unused_replicas: unused.count() as u64,
            ..self.totals.clone()
        }
    }
}

fn slice_of(time: Time) -> usize {
    (time.as_ns() / SLICE.as_ns()) as usize
}
