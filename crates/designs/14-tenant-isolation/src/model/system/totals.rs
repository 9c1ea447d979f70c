//! What a run measures.

use judge::Percent;
use sim::parts::ratio;
use sim::{Latencies, Time};

/// What happened to a group of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    pub(crate) arrived: u64,
    pub(crate) succeeded: u64,
    /// Sent to a worker that the router believed to be up.
    pub(crate) admitted: u64,
    /// Lost in a worker's crash.
    pub(crate) lost: u64,
    /// Rejected although the shard had a healthy worker.
    pub(crate) shed: u64,
    /// Rejected although the shard had an idle worker.
    pub(crate) shed_while_idle: u64,
    /// Rejected while a new tenant held most of a queue in the shard.
    pub(crate) crowded_out: u64,
    /// Sent to a crashed worker although the shard had a healthy one.
    pub(crate) misrouted: u64,
}

sim::merge!(Outcomes { arrived, succeeded, admitted, lost, shed, shed_while_idle, crowded_out, misrouted });

impl Outcomes {
    /// A count as a percentage of the group.
    pub(crate) fn share(&self, count: u64) -> Percent {
        Percent::of(ratio(count, self.arrived))
    }

    /// The percentage that got a response within the timeout.
    pub fn success_rate(&self) -> Percent {
        self.share(self.succeeded)
    }

    /// The percentage that timed out at a healthy worker. Until the run ends, this includes requests in flight.
    pub fn timeout_rate(&self) -> Percent {
        self.share(self.admitted - self.succeeded - self.lost)
    }
}

/// The results of one or more runs. All but the timeline and `left_healthy_shard` cover only the measured period.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The regular tenants' requests.
    pub regular: Outcomes,
    /// The new tenants' requests.
    pub new: Outcomes,
    /// Arrivals and successes of regular requests, by the second in which they arrived.
    pub(crate) timeline: Vec<Outcomes>,
    /// The latencies of successful regular requests.
    pub(crate) latencies: Latencies,
    pub(crate) tenants: u64,
    pub(crate) tenants_missing_slo: u64,
    /// The regular tenants that had fewer than 95% of their requests succeed.
    pub(crate) degraded_tenants: u64,
    /// The regular tenants that kept a healthy worker, but had fewer than 40% of their requests succeed.
    pub(crate) starved_tenants: u64,
    /// Requests sent outside a shard whose workers were both up.
    pub(crate) left_healthy_shard: u64,
    /// The successful requests of whichever new tenant had the fewest in each run.
    pub(crate) fewest_new_successes: u64,
    pub(crate) crashed: u64,
    /// The service time that the surviving workers completed, and the time that was available to them.
    pub(crate) work: Time,
    pub(crate) capacity: Time,
    pub(crate) duration: Time,
    pub(crate) runs: u64,
}

sim::merge!(Totals {
    regular,
    new,
    timeline,
    latencies,
    tenants,
    tenants_missing_slo,
    degraded_tenants,
    starved_tenants,
    left_healthy_shard,
    fewest_new_successes,
    crashed,
    work,
    capacity,
    duration,
    runs
});

impl Totals {
    /// The p99 latency of the regular tenants' successful requests.
    pub fn p99(&self) -> Time {
        self.latencies.quantile(0.99)
    }

    /// The percentage of regular tenants whose own success rate is below the SLO.
    pub fn missing_slo(&self) -> Percent {
        Percent::of(ratio(self.tenants_missing_slo, self.tenants))
    }

    /// The mean number of crashed workers per run.
    pub fn crashed_workers(&self) -> f64 {
        ratio(self.crashed, self.runs)
    }

    /// The mean utilisation of the workers that did not crash.
    pub fn survivor_utilisation(&self) -> Percent {
        Percent::of(ratio(self.work.as_ns(), self.capacity.as_ns()))
    }

    /// Successful requests per second, for the new tenant that had the fewest.
    pub fn lowest_new_goodput(&self) -> f64 {
        1e9 * ratio(self.fewest_new_successes, self.duration.as_ns())
    }

    /// Successful requests per second, for all new tenants together.
    pub fn new_goodput(&self) -> f64 {
        1e9 * ratio(self.new.succeeded, self.duration.as_ns())
    }
}
