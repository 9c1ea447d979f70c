//! The simulated service, for the two hours after it loses a region.
//!
//! There are too many users to simulate individually, so this is a fluid model: it computes the surviving regions'
//! offered load and throughput for each second.

pub(crate) mod journal;

use crate::model::plane::{MINUTES, Plane, Service};
use crate::model::policy::{Answer, Observation, Order};
use design_kit::Simulation;
use design_kit::units::mins;
use judge::Percent;
use sim::parts::place;
use sim::{Cx, Dist, Health, Id, Node, NodeView, Sim, Stream, Time, secs};
use std::ops::{Deref, DerefMut};

/// The users' timeout, in seconds.
pub(crate) const TIMEOUT: f64 = 2.0;
/// The queue limit, in seconds of work.
pub(crate) const QUEUE_LIMIT: f64 = 10.0;
/// The latency of an idle region, in milliseconds.
const BASE_LATENCY: f64 = 20.0;
/// The extra latency for a user who has been moved, in milliseconds.
const REMOTE_LATENCY: f64 = 80.0;
/// The ID of the random stream for [`System::spread`], which no node uses.
const SPREAD_STREAM: u64 = u64::MAX - 3;
/// The length of a run.
pub const END: Time = mins(MINUTES as u64);

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct System {
    /// The number of identical regions before the loss.
    pub regions: f64,
    /// Their utilisation before the loss, from 0 to 1.
    pub utilisation: f64,
    /// The load from a newly moved user, relative to any other user.
    pub cold_cache_load: f64,
    /// How long the caches take to warm up for a moved user.
    pub warm_up_time: Time,
    /// The time until the decision to evacuate.
    pub decision_time: Time,
    /// The mean launch time of a new machine.
    pub launch_time: Time,
    /// Attempts per user, including the first.
    pub attempts: f64,
    /// Whether the regions shed the load that exceeds their capacity.
    pub sheds_load: bool,
    /// The fraction by which traffic grows over the run.
    pub growth: f64,
    /// The fraction by which traffic exceeds its usual level for the whole run.
    pub surge: f64,
    /// The largest fraction by which one run's `growth` and `surge` differ from these values.
    pub spread: f64,
    /// The most by which one run's `utilisation` differs from this system's.
    pub utilisation_spread: f64,
    /// The control plane's outage, if any.
    pub plane: Plane,
}

impl Default for System {
    fn default() -> System {
        System {
            regions: 3.0,
            utilisation: 0.66,
            cold_cache_load: 2.0,
            warm_up_time: mins(5),
            decision_time: mins(5),
            launch_time: mins(35),
            attempts: 3.0,
            sheds_load: false,
            growth: 0.0,
            surge: 0.0,
            spread: 0.0,
            utilisation_spread: 0.0,
            plane: Plane::HEALTHY,
        }
    }
}

impl System {
    /// The surviving regions' utilisation without new machines, if the fraction `moved` of the lost region's users is
    /// moved and each generates `work` times the usual load.
    pub fn utilisation_with(&self, moved: f64, work: f64) -> f64 {
        self.utilisation * (1.0 + self.surge) * (1.0 + moved * work / (self.regions - 1.0))
    }

    /// The system for one run, with its own utilisation and amount of extra traffic.
    pub(crate) fn for_seed(&self, seed: u64) -> System {
        let unit = Stream::new(seed, SPREAD_STREAM).unit();
        let factor = 1.0 + self.spread * (2.0 * unit - 1.0);
        // Seeds take turns in the four quarters of the range, so that even four runs cover it.
        let utilisation = self.utilisation + self.utilisation_spread * (((seed % 4) as f64 + unit) / 2.0 - 1.0);
        System { utilisation, growth: self.growth * factor, surge: self.surge * factor, ..*self }
    }
}

/// The means over one minute. Shares are fractions of 1.
#[derive(Clone, Copy, Debug, Default)]
pub struct Minute {
    /// The share of all users who get no service.
    pub lost: f64,
    /// The share of the healthy regions' own users who get no service.
    pub healthy_region_unserved: f64,
    /// The share of the lost region's users who have been moved.
    pub moved: f64,
    /// The regions' utilisation.
    pub utilisation: f64,
    /// New machines that are paid for, as a share of the original fleet.
    pub paid_machines: f64,
    /// Latency, in milliseconds.
    pub latency: f64,
    /// Latency for the healthy regions' own users, in milliseconds.
    pub local_latency: f64,
    /// The share of the lost region's users who are being served.
    pub restored: f64,
}

sim::merge!(Minute {
    lost,
    healthy_region_unserved,
    moved,
    utilisation,
    paid_machines,
    latency,
    local_latency,
    restored
});

/// The state of the regions when the queueing delay first exceeded the timeout, summed over the runs in which it did.
#[derive(Clone, Copy, Debug, Default)]
pub struct Overload {
    /// The number of those runs.
    pub runs: u64,
    /// Minutes since the loss.
    pub minute: f64,
    /// The share of the lost region's users who had been moved.
    pub moved: f64,
    /// The load without retries, as a fraction of capacity.
    pub load: f64,
    /// The share of the lost region's users who had been moved and whose caches were still cold.
    pub cold_share: f64,
}

sim::merge!(Overload { runs, minute, moved, load, cold_share });

/// The measurements of one or more runs, summed.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// The results of each minute.
    pub minutes: Vec<Minute>,
    /// The share of users that the first order moved.
    pub first_step: f64,
    /// The largest share of users that any one order moved.
    pub largest_step: f64,
    /// The most machines that were requested.
    pub machines_requested: f64,
    /// How the regions became overloaded.
    pub overload: Overload,
}

sim::merge!(Totals { runs, minutes, first_step, largest_step, machines_requested, overload });

impl Totals {
    /// Converts a sum over the runs to a mean per run.
    pub fn per_run(&self, sum: f64) -> f64 {
        sum / self.runs.max(1) as f64
    }

    fn sum(&self, of: fn(&Minute) -> f64) -> f64 {
        self.per_run(self.minutes.iter().map(of).sum())
    }

    /// Service-minutes lost.
    pub fn lost(&self) -> f64 {
        self.sum(|m| m.lost)
    }

    /// Minutes of downtime for users in the healthy regions.
    pub fn healthy_region_downtime(&self) -> f64 {
        self.sum(|m| m.healthy_region_unserved)
    }

    /// New machines that were paid for, on average over the two hours.
    pub fn paid_machines(&self) -> Percent {
        Percent::of(self.sum(|m| m.paid_machines) / MINUTES as f64)
    }

    /// The mean over the last ten minutes so far.
    pub fn recent_mean(&self, of: fn(&Minute) -> f64) -> f64 {
        self.mean(&self.minutes[self.minutes.len().saturating_sub(10)..], of)
    }

    /// The mean over some of [`Totals::minutes`].
    pub(crate) fn mean(&self, minutes: &[Minute], of: fn(&Minute) -> f64) -> f64 {
        self.per_run(minutes.iter().map(of).sum::<f64>() / minutes.len().max(1) as f64)
    }

    /// The mean of the runs in which the regions became overloaded, if there were any.
    pub(crate) fn mean_overload(&self) -> Option<Overload> {
        let Overload { runs, minute, moved, load, cold_share } = self.overload;
        let [minute, moved, load, cold_share] = [minute, moved, load, cold_share].map(|sum| sum / runs as f64);
        (runs > 0).then_some(Overload { runs, minute, moved, load, cold_share })
    }
}

/// Amounts of users or machines, each with the time until it is ready. The newest is last.
#[derive(Default)]
struct Batches(Vec<(f64, Time)>);

impl Batches {
    fn all(&self) -> f64 {
        self.0.iter().map(|(amount, _)| amount).sum()
    }

    fn ready(&self) -> f64 {
        self.0
            .iter()
            .filter(|(_, left)| *left == Time::ZERO)
            .map(|(amount, _)| amount)
            .sum()
    }

    /// Sets the total to `share`, by adding a batch or shrinking the newest ones.
    fn resize_to(&mut self, share: Percent, takes: Time) {
        let wanted = if share.0.is_nan() {
            0.0
        } else {
            share.fraction().clamp(0.0, 1.0)
        };
        let mut remaining = wanted;
        self.0.retain_mut(|(amount, _)| {
            *amount = amount.min(remaining);
            remaining -= *amount;
            *amount > 0.0
        });
        if remaining > 1e-9 {
            self.0.push((remaining, takes));
        }
    }

    fn tick(&mut self) {
        self.0.iter_mut().for_each(|(_, left)| *left -= secs(1));
        // Merge the batches that are ready.
        let ready = self.0.iter().take_while(|(_, left)| *left == Time::ZERO).count();
        if ready > 1 {
            let amount = self.0.drain(1..ready).map(|(amount, _)| amount).sum::<f64>();
            self.0[0].0 += amount;
        }
    }
}

/// All of the surviving regions, as one node.
pub struct Regions {
    system: System,
    policy: Answer,
    plane: Vec<[bool; 6]>,
    users: Batches,
    machines: Batches,
    /// The current random deviation from the usual traffic, as a fraction.
    drift: f64,
    /// The queue length, in seconds of work.
    queue: f64,
    utilisation: f64,
    totals: Totals,
}

impl Regions {
    fn decide(&mut self, now: Time) {
        let [moved, busy, usual, machines] = [
            self.users.all(),
            self.utilisation,
            self.system.utilisation,
            self.machines.ready(),
        ]
        .map(Percent::of);
        let seen = Observation { since: now, moved, busy, usual, machines };
        let order @ Order { moved, machines } = self.policy.evacuate(&seen);
        design_kit::journal::record(now, || journal::Decision { seen, order });
        let before = self.users.all();
        self.users.resize_to(moved, self.system.warm_up_time);
        self.totals.largest_step = self.totals.largest_step.max(self.users.all() - before);
        self.machines.resize_to(machines, self.system.launch_time);
        if now == self.system.decision_time {
            self.totals.first_step = self.users.all();
        }
        self.totals.machines_requested = self.totals.machines_requested.max(self.machines.all());
    }

    fn tick(&mut self, now: Time, random: f64) {
        let (system, minute) = (&self.system, (now.as_secs() / 60.0) as usize);
        // Traffic drifts by about 0.5%, and reverts to the mean in about a minute.
        self.drift = 0.983 * self.drift + 0.003 * (random - 0.5);
        let (moved, warm, ready) = (self.users.all(), self.users.ready(), self.machines.ready());
        let users = 1.0 + self.drift + system.growth * now.as_secs() / END.as_secs();
        let offered =
            users * system.utilisation_with(warm + (moved - warm) * system.cold_cache_load, 1.0) / (1.0 + ready);
        // Once the queueing delay exceeds the timeout, every user retries and goodput falls to zero.
        let overloaded = self.queue > TIMEOUT;
        if overloaded && self.totals.overload.runs == 0 {
            let minute = now.as_secs() / 60.0;
            self.totals.overload = Overload { runs: 1, minute, moved, load: offered, cold_share: moved - warm };
        }
        self.utilisation = if overloaded { offered * system.attempts } else { offered };
        let served = if system.sheds_load {
            (1.0 / offered).min(1.0)
        } else {
            f64::from(!overloaded)
        };
        design_kit::journal::record(now, || journal::Second {
            traffic: users,
            moved,
            warm,
            machines: ready,
            queue: self.queue,
            utilisation: self.utilisation,
            served,
        });
        if !system.sheds_load {
            self.queue = (self.queue + self.utilisation - 1.0).clamp(0.0, QUEUE_LIMIT);
        }
        let (own, launches) = (system.regions - 1.0, self.plane[minute][Service::Launcher as usize]);
        let local_latency = BASE_LATENCY / (1.0 - offered).max(0.02) + 1e3 * self.queue;
        let time = local_latency + REMOTE_LATENCY * moved / (own + moved);
        let tick = Minute {
            lost: (1.0 - served * (own + moved) / system.regions) / 60.0,
            healthy_region_unserved: (1.0 - served) / 60.0,
            moved: moved / 60.0,
            utilisation: self.utilisation / 60.0,
            paid_machines: if launches { self.machines.all() } else { ready } / 60.0,
            latency: time.min(1e3 * TIMEOUT) / 60.0,
            local_latency: local_latency.min(1e3 * TIMEOUT) / 60.0,
            restored: served * moved / 60.0,
        };
        place(&mut self.totals.minutes, minute).merge(&tick);
        self.users.tick();
        if launches {
            self.machines.tick();
        }
    }
}

impl Node for Regions {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.system.launch_time = self.system.launch_time.scale(0.9 + 0.2 * cx.rng().unit());
        cx.set_timer(Time::ZERO, 0);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<()>) {
        let now = cx.now();
        if now >= self.system.decision_time
            && (now - self.system.decision_time)
                .as_ns()
                .is_multiple_of(mins(1).as_ns())
        {
            self.decide(now);
        }
        self.tick(now, cx.rng().unit());
        if now + secs(1) < END {
            cx.set_timer(secs(1), 0);
        }
    }

    /// Reports each region's utilisation and health.
    fn look(&self, _: Time) -> NodeView {
        let health = if self.queue > TIMEOUT {
            Health::Failing
        } else {
            Health::Well
        };
        let mut members = vec![((100.0 * self.utilisation) as usize, health); self.system.regions as usize];
        members[0] = (0, Health::Silent);
        NodeView { kind: "region", doing: "points of utilisation", members, ..NodeView::of::<Self>() }
    }
}

/// A run of the system.
pub struct SystemRun {
    simulation: Simulation<Regions>,
    pub(crate) system: System,
}

impl Deref for SystemRun {
    type Target = Simulation<Regions>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for SystemRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl SystemRun {
    /// Sets up a run.
    pub fn new(system: &System, policy: Answer, seed: u64) -> SystemRun {
        let system = system.for_seed(seed);
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Regions {
            system,
            policy,
            plane: system.plane.timeline(),
            users: Batches::default(),
            machines: Batches::default(),
            drift: 0.0,
            queue: 0.0,
            utilisation: system.utilisation,
            totals: Totals { runs: 1, ..Totals::default() },
        });
        SystemRun { simulation: Simulation::new(sim), system }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Self {
        self.run_to_end();
        self
    }

    /// The measurements of the minutes that are complete.
    pub fn totals(&self) -> Totals {
        let mut totals = self.sim.node(0).totals.clone();
        totals
            .minutes
            .truncate(((self.now() + secs(1)).as_secs() / 60.0) as usize);
        totals
    }
}
