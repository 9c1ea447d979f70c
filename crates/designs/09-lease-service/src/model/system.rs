//! Simulates a series of incidents. Each starts from a reset, with the first worker holding the lease.
//!
//! A badly timed pause is rare, and a verdict needs many samples within a second, so only the incidents are simulated.
//! The model keeps individual messages, because their order is the lesson. Reality check R5 runs a real paused holder.

pub(crate) mod journal;
mod nodes;

use crate::model::policy::Answer;
use design_kit::Simulation;
use nodes::{FIRST, LockService, Part, SERVICE, STORE, Store, Worker};
use sim::fault::{FaultKind, FaultTarget};
use sim::parts::ratio;
use sim::{Clock, Dist, Fault, Schedule, Sim, Stream, Time, ms, secs, us};
use std::cell::RefCell;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// The interval between a holder's rounds.
pub const ROUND: Time = ms(500);
/// The longest that a fault can last.
const MAX_FAULT_DURATION: Time = secs(300);
/// What an accurate clock shows at the start of a run. It is far enough ahead that a clock can be set back.
pub(crate) const CLOCK_START: Time = MAX_FAULT_DURATION;
/// Caps a successor's preparation time, as a multiple of the mean.
const MAX_PREPARATION_FACTOR: u64 = 6;

/// The fault in each incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IncidentKind {
    /// The holder's process pauses.
    Pause,
    /// The holder's messages are delayed.
    Delay,
    /// The holder is partitioned from the lock service and the store, but can still reach the couriers.
    Partition,
    /// The holder crashes.
    Crash,
    /// The lock service has no leader.
    Outage,
}

/// The system's configuration, including its fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct System {
    /// The lease duration.
    pub lease_duration: Time,
    /// The interval at which each worker requests or renews the lease.
    pub renewal_interval: Time,
    /// The time from the holder's clock check to its write.
    pub check_to_write: Time,
    /// The mean time from a successor's read to its first round.
    pub preparation_time: Time,
    /// The mean one-way network latency.
    pub network: Time,
    /// The fault.
    pub fault: IncidentKind,
    /// The fault's duration. If `is_heavy_tailed` is set, this is the median.
    pub fault_duration: Time,
    /// Whether durations are heavy-tailed, so that faults twice as long are half as common.
    pub is_heavy_tailed: bool,
    /// How long the holder's messages are delayed after a pause.
    pub delay: Time,
    /// A fixed start time for the fault. Setting it removes all randomness.
    pub fault_start: Option<Time>,
    /// The fraction by which the first worker's clock runs slow.
    pub clock_drift: f64,
    /// How far the first worker's clock is ahead.
    pub clock_skew: Time,
    /// Whether the first worker's clock stops during a pause.
    pub clock_stops: bool,
    /// The number of incidents in a run.
    pub incidents: usize,
}

impl Default for System {
    fn default() -> System {
        System {
            lease_duration: secs(15),
            renewal_interval: secs(2),
            check_to_write: ms(100),
            preparation_time: secs(2),
            network: ms(1),
            fault: IncidentKind::Pause,
            fault_duration: secs(10),
            is_heavy_tailed: true,
            delay: Time::ZERO,
            fault_start: None,
            clock_drift: 0.0,
            clock_skew: Time::ZERO,
            clock_stops: false,
            incidents: 1_000,
        }
    }
}

/// A write from the first worker that arrived after a later holder had read.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LateWrite {
    /// When it was sent.
    pub sent: Time,
    /// When it arrived.
    pub arrived: Time,
    /// Whether the store accepted it.
    pub accepted: bool,
}

/// One incident's plan and outcome. Times are measured from the start of the run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Incident {
    /// The reset that starts it.
    pub begins: Time,
    /// When the fault begins.
    pub fault_start: Time,
    /// How long the fault lasts.
    pub fault_duration: Time,
    /// The next reset.
    pub ends: Time,
    /// The time from the reset to the second worker's first request for the lease.
    offset: Time,
    preparation_time: Time,
    /// The last renewal of the first worker's lease.
    pub renewed: Time,
    /// The greatest age of that renewal at which the lock service received a request, up to the handover.
    pub(crate) max_renewal_age: Time,
    /// When the first worker sent its last write.
    pub stopped: Time,
    /// When the second worker got the lease.
    pub granted: Option<Time>,
    /// When the second worker read the list.
    pub read: Option<Time>,
    /// When the second worker's first write was accepted.
    pub wrote: Option<Time>,
    /// The first late write that was accepted, or else the first late write.
    pub late: Option<LateWrite>,
    /// Orders sent after the lease had passed to the other worker.
    pub orders: u64,
    /// Downtime, during which the list was not being written on schedule.
    pub downtime: Time,
    /// Whether it ended with nobody writing the list.
    unrecovered: bool,
    /// Requests with the newest token that the store rejected.
    pub(crate) rejected: u64,
    /// Rounds that a worker skipped while it had the newest token.
    pub(crate) skipped: u64,
    /// Whether one of those requests came before the fault.
    rejected_before_fault: bool,
    /// Whether one of those rounds did.
    skipped_before_fault: bool,
}

impl Incident {
    /// Whether the store accepted a late write.
    pub fn is_corrupted(&self) -> bool {
        self.late.is_some_and(|late| late.accepted)
    }

    /// Whether the store accepted a late write before the second worker's first write.
    fn is_corrupted_before_first_write(&self) -> bool {
        self.late
            .is_some_and(|late| late.accepted && self.wrote.is_none_or(|wrote| late.arrived <= wrote))
    }
}

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Completed incidents.
    pub incidents: u64,
    /// Incidents in which the second worker took over.
    pub handed_over: u64,
    /// Incidents in which a late write was accepted.
    pub corrupted: u64,
    /// Orders without the lease.
    pub orders: u64,
    /// Total downtime.
    pub downtime: Time,
    /// Incidents that ended with nobody writing the list.
    pub(crate) unrecovered: u64,
    /// Incidents in which a late write was accepted before the second worker's first write.
    pub(crate) corrupted_before_first_write: u64,
    /// Incidents with at least one order without the lease.
    pub(crate) with_orders: u64,
    /// Requests with the newest token that the store rejected.
    pub(crate) rejected: u64,
    /// Rounds that a worker skipped while it had the newest token.
    pub(crate) skipped: u64,
    /// Incidents in which one of those requests came before the fault.
    pub(crate) rejected_before_fault: u64,
    /// Incidents in which one of those rounds did.
    pub(crate) skipped_before_fault: u64,
}

sim::merge!(Totals {
    incidents,
    handed_over,
    corrupted,
    orders,
    downtime,
    unrecovered,
    corrupted_before_first_write,
    with_orders,
    rejected,
    skipped,
    rejected_before_fault,
    skipped_before_fault
});

impl Totals {
    /// The percentage of incidents that corrupted the list.
    pub fn corrupted_percent(&self) -> f64 {
        100.0 * ratio(self.corrupted, self.incidents)
    }

    /// Orders without the lease per incident.
    pub fn orders_per_incident(&self) -> f64 {
        ratio(self.orders, self.incidents)
    }

    /// The current holder's rejected requests per incident.
    pub(crate) fn rejected_per_incident(&self) -> f64 {
        ratio(self.rejected, self.incidents)
    }

    /// The current holder's skipped rounds per incident.
    pub(crate) fn skipped_per_incident(&self) -> f64 {
        ratio(self.skipped, self.incidents)
    }

    /// Downtime per incident.
    pub fn downtime_per_incident(&self) -> Time {
        self.downtime / self.incidents.max(1)
    }
}

/// The global history, which all nodes record for measurement. Policies never see it.
#[derive(Debug, Default)]
struct Record {
    incidents: Vec<Incident>,
    /// How many incidents are complete.
    completed: usize,
    /// The newest fencing token.
    newest: u64,
}

impl Record {
    fn current(&mut self) -> &mut Incident {
        &mut self.incidents[self.completed]
    }
}

impl System {
    /// Plans a run's incidents. They depend only on the seed, so every policy faces the same ones.
    fn plan(&self, seed: u64) -> Vec<Incident> {
        let (mut rng, mut begins) = (Stream::new(seed, u64::MAX), Time::ZERO);
        let incident = |_| {
            let [fault_start, offset, length] = [(); 3].map(|()| rng.unit());
            let preparation_time = rng
                .exponential(self.preparation_time)
                .min(self.preparation_time * MAX_PREPARATION_FACTOR);
            let (fault_start, offset, preparation_time) = match self.fault_start {
                Some(at) => (at, self.renewal_interval, self.preparation_time),
                None => (
                    secs(4) + self.renewal_interval.scale(fault_start),
                    ms(50) + self.renewal_interval.scale(offset),
                    preparation_time,
                ),
            };
            let takes_over = self.lease_duration + self.renewal_interval;
            let fault_duration = match self.fault {
                IncidentKind::Crash => takes_over + secs(1),
                _ if self.is_heavy_tailed => self
                    .fault_duration
                    .scale(0.5 / (1.0 - length).max(1e-6))
                    .min(MAX_FAULT_DURATION),
                _ => self.fault_duration,
            };
            // Leave time for a message that is delayed at the very end of the fault.
            let held = match self.fault {
                IncidentKind::Delay => fault_duration,
                IncidentKind::Pause => self.delay * 2,
                _ => Time::ZERO,
            };
            let fault_start = begins + fault_start;
            let ends = fault_start
                + (fault_duration + held).max(takes_over)
                + preparation_time
                + self.renewal_interval
                + secs(2);
            let incident =
                Incident { begins, fault_start, fault_duration, ends, offset, preparation_time, ..Incident::default() };
            begins = ends;
            incident
        };
        (0..self.incidents).map(incident).collect()
    }

    /// The faults to inject for an incident.
    fn faults(&self, &Incident { fault_start: from, fault_duration, ends, .. }: &Incident) -> Vec<Fault> {
        let fault = |who, what, lasting| Fault { who: FaultTarget::One(who), what, from, lasting };
        let held = |by, lasting| {
            fault(
                FIRST,
                FaultKind::Delay { to: FaultTarget::All, by, jitter: Time::ZERO },
                lasting,
            )
        };
        match self.fault {
            IncidentKind::Pause => {
                let mut faults = vec![fault(FIRST, FaultKind::Pause, fault_duration)];
                faults.extend((self.delay > Time::ZERO).then(|| held(self.delay, fault_duration + self.delay)));
                faults.extend(
                    self.clock_stops
                        .then(|| fault(FIRST, FaultKind::ClockBehind { by: fault_duration }, ends - from)),
                );
                faults
            }
            IncidentKind::Delay => vec![held(fault_duration, fault_duration)],
            IncidentKind::Partition => vec![fault(
                FIRST,
                FaultKind::Cut { to: FaultTarget::Some(vec![SERVICE, STORE]) },
                fault_duration,
            )],
            IncidentKind::Crash => vec![fault(FIRST, FaultKind::Crash, fault_duration)],
            IncidentKind::Outage => vec![fault(SERVICE, FaultKind::Crash, fault_duration)],
        }
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct SystemRun {
    simulation: Simulation<Part>,
    pub(crate) system: System,
}

impl Deref for SystemRun {
    type Target = Simulation<Part>;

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
    /// Sets up a run. Each worker and the store get their own instance of the policy.
    pub fn new(system: &System, policy: &dyn Fn() -> Answer, seed: u64) -> SystemRun {
        let network = match system.fault_start {
            Some(_) => Dist::Constant(system.network),
            None => Dist::Uniform(system.network / 2, system.network * 3 / 2 + us(1)),
        };
        let mut sim = Sim::new(seed, network);
        let incidents = system.plan(seed);
        sim.faults(Schedule(incidents.iter().flat_map(|i| system.faults(i)).collect()));
        let record = Rc::new(RefCell::new(Record { incidents, ..Record::default() }));
        let worker = |name| Worker::new(name, *system, policy(), record.clone());
        sim.add(worker("first").into());
        sim.add(LockService::new(system.lease_duration, record.clone()).into());
        sim.add(worker("second").into());
        sim.add(Store::new(policy(), record.clone()).into());
        (0..4).for_each(|node| sim.set_clock(node, Clock { ahead: CLOCK_START, drift_ppm: 0.0 }));
        sim.set_clock(
            FIRST,
            Clock { ahead: CLOCK_START + system.clock_skew, drift_ppm: -1e6 * system.clock_drift },
        );
        SystemRun { simulation: Simulation::new(sim), system: *system }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// The completed incidents.
    pub fn incidents(&self) -> Vec<Incident> {
        let record = self.sim.only::<Store>().record.borrow();
        record.incidents[..record.completed].into()
    }

    /// The measurements of the completed incidents.
    pub fn totals(&self) -> Totals {
        let mut totals = Totals::default();
        for i in self.incidents() {
            totals.merge(&Totals {
                incidents: 1,
                handed_over: i.granted.is_some().into(),
                corrupted: i.is_corrupted().into(),
                orders: i.orders,
                downtime: i.downtime,
                unrecovered: i.unrecovered.into(),
                corrupted_before_first_write: i.is_corrupted_before_first_write().into(),
                with_orders: (i.orders > 0).into(),
                rejected: i.rejected,
                skipped: i.skipped,
                rejected_before_fault: i.rejected_before_fault.into(),
                skipped_before_fault: i.skipped_before_fault.into(),
            });
        }
        totals
    }
}
