//! Simulates a site at its daily peak. Each shard serves what it can from memory and reads the rest from its disk.
//!
//! The network isn't modelled, so one node holds the whole site. The shards' sizes are precomputed in a [`Projection`].

use crate::model::growth::{Choice, Key, Projection, Service};
use design_kit::Simulation;
use sim::parts::{Arrivals, place, ratio};
use sim::{Cx, Dist, Health, Id, Latencies, Node, NodeView, Sim, Stream, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// The simulated time that represents one day's peak.
pub const DAY: Time = secs(4);
/// A request fails if it would take longer than this.
const TIMEOUT: Time = secs(1);
/// The latency of a request that needs no disk reads.
const IN_MEMORY_LATENCY: Time = ms(1);

/// A service with a choice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Site {
    /// The workload and hardware.
    pub service: Service,
    /// The sharding scheme and alert.
    pub choice: Choice,
}

/// The measurements from before, during or after the migration.
#[derive(Clone, Debug, Default)]
pub struct Counts {
    /// Requests.
    pub requests: u64,
    /// Requests that succeeded within the timeout.
    pub served: u64,
    /// The total number of shard queries.
    pub shard_queries: u64,
    /// The latencies of successful requests.
    pub latencies: Latencies,
}

sim::merge!(Counts { requests, served, shard_queries, latencies });

impl Counts {
    /// The success rate, from 0 to 1.
    pub fn share(&self) -> f64 {
        ratio(self.served, self.requests)
    }
}

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Before, during and after the migration.
    pub phases: [Counts; 3],
    /// Each day's requests and successes.
    pub days: Vec<[u64; 2]>,
}

sim::merge!(Totals { phases, days });

impl Totals {
    /// The measurements of all three phases combined.
    pub fn all(&self) -> Counts {
        let mut all = Counts::default();
        self.phases.iter().for_each(|phase| all.merge(phase));
        all
    }
}

/// The only node, which contains the router, the shards and their disks.
pub struct Shards {
    service: Service,
    /// Whether each request has to query every shard.
    scattered: bool,
    projection: Projection,
    arrivals: Arrivals,
    arrival_rng: Stream,
    /// When each disk will have finished its queued reads.
    idle_at: [Time; 3],
    totals: Totals,
}

/// Converts simulated time to days.
fn day(now: Time) -> f64 {
    now.as_secs() / DAY.as_secs()
}

impl Shards {
    fn arrive(&mut self, cx: &mut Cx<()>) {
        let (now, day) = (cx.now(), day(cx.now()));
        let phase = self.projection.phase(day);
        let shards = self.projection.at(day);
        // Always draw one number for the shard and one for the pages, so that every choice gets the same requests.
        let (mut pick, rounding) = (cx.rng().unit(), cx.rng().unit());
        let in_use = shards.iter().filter(|shard| shard.used > 0.0).count();
        let (mut shard_queries, mut last) = (0, now);
        for (shard, idle_at) in shards.iter().zip(&mut self.idle_at) {
            let is_owner = (0.0..shard.traffic_share()).contains(&pick);
            pick -= shard.traffic_share();
            if !(is_owner || self.scattered && shard.used > 0.0) {
                continue;
            }
            shard_queries += 1;
            let pages = self.service.pages_per_request / if self.scattered { in_use as f64 } else { 1.0 };
            let reads = (pages * self.service.miss_rate(shard) + rounding).floor();
            if reads > 0.0 {
                let available = if phase == 1 {
                    1.0 - self.service.migration_disk_share.fraction()
                } else {
                    1.0
                };
                let done = now.max(*idle_at) + Time::from_ms_f64(1e3 * reads / (self.service.disk_iops * available));
                last = last.max(done);
                if done - now <= TIMEOUT {
                    *idle_at = done;
                }
            }
        }
        let latency = last - now;
        let (counts, today) = (
            &mut self.totals.phases[phase],
            place(&mut self.totals.days, day as usize),
        );
        counts.requests += 1;
        counts.shard_queries += shard_queries;
        today[0] += 1;
        if latency <= TIMEOUT {
            counts.served += 1;
            counts.latencies.record(IN_MEMORY_LATENCY + latency);
            today[1] += 1;
        }
    }
}

impl Node for Shards {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.arrivals.schedule(&mut self.arrival_rng, 0, cx);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        self.arrive(cx);
        self.arrivals.schedule(&mut self.arrival_rng, tag, cx);
    }

    /// Shows each shard's size in GB.
    fn look(&self, now: Time) -> NodeView {
        let health = |full| if full { Health::Slow } else { Health::Well };
        let shards = self.projection.at(day(now)).iter();
        let members = shards.map(|s| (s.used as usize, health(self.service.miss_rate(s) > 0.0)));
        NodeView { kind: "shard", doing: "GB in use", members: members.collect(), ..NodeView::of::<Self>() }
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct SiteRun {
    simulation: Simulation<Shards>,
    pub(crate) site: Site,
}

impl Deref for SiteRun {
    type Target = Simulation<Shards>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for SiteRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl SiteRun {
    /// Sets up a run.
    pub fn new(site: &Site, seed: u64) -> SiteRun {
        let Site { service, choice } = *site;
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Shards {
            service,
            scattered: service.range_queries && choice.key == Key::Hash,
            projection: Projection::of(&service, &choice),
            arrivals: Arrivals::Steady { per_s: service.requests, until: DAY.scale(service.days) },
            arrival_rng: Stream::new(seed, u64::MAX),
            idle_at: [Time::ZERO; 3],
            totals: Totals::default(),
        });
        SiteRun { simulation: Simulation::new(sim), site: *site }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SiteRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn totals(&self) -> &Totals {
        &self.sim.node(0).totals
    }

    /// The shards' sizes over time.
    pub fn projection(&self) -> &Projection {
        &self.sim.node(0).projection
    }
}
