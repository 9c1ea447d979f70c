//! The simulated system: one incident after the other, each from a fresh start at which the first worker has the lease.

mod nodes;

use super::policy::Answer;
use crate::run::Run;
use nodes::{FIRST, LockService, Part, SERVICE, STORE, Store, Worker};
use sim::fault::{FaultKind, FaultTarget};
use sim::parts::ratio;
use sim::{Clock, Dist, Fault, Schedule, Sim, Stream, Time, ms, secs, us};
use std::cell::RefCell;
use std::rc::Rc;

/// So often a holder does a round.
pub const ROUND: Time = ms(500);
/// No trouble lasts longer.
const LONGEST: Time = secs(300);
/// A successor prepares for at most so many times as long as on average.
const SLOWEST: u64 = 6;

/// What goes wrong in each incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// The holder's process stands still.
    Pause,
    /// What the holder sends is held up.
    Held,
    /// The holder reaches neither lock service nor store. It still reaches the couriers.
    Cut,
    /// The holder dies.
    Crash,
    /// The lock service has no leader.
    Away,
}

/// What is simulated.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct System {
    /// How long a lease lasts.
    pub term: Time,
    /// So often each worker asks for it.
    pub asks: Time,
    /// From the holder's look to its write.
    pub between: Time,
    /// From a successor's read to its first round, on average.
    pub prepares: Time,
    /// One way of a message, on average.
    pub network: Time,
    /// What goes wrong.
    pub trouble: Trouble,
    /// For how long; with a `tail`, half of the incidents last longer.
    pub lasts: Time,
    /// Are twice as long ones half as many?
    pub tail: bool,
    /// After a pause, what the holder sends is held up for so long.
    pub delay: Time,
    /// When the trouble begins, where nothing is left to chance.
    pub strikes: Option<Time>,
    /// By which share the first worker's clock runs slow.
    pub slow: f64,
    /// How far it is ahead.
    pub ahead: Time,
    /// Does it stand still in a pause?
    pub clock_stops: bool,
    /// Incidents in a run.
    pub incidents: usize,
}

impl Default for System {
    fn default() -> System {
        System {
            term: secs(15),
            asks: secs(2),
            between: ms(100),
            prepares: secs(2),
            network: ms(1),
            trouble: Trouble::Pause,
            lasts: secs(10),
            tail: true,
            delay: Time::ZERO,
            strikes: None,
            slow: 0.0,
            ahead: Time::ZERO,
            clock_stops: false,
            incidents: 1_000,
        }
    }
}

/// A write of the first worker that arrived after a later holder had read.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Late {
    /// When it was sent.
    pub sent: Time,
    /// When it arrived.
    pub arrived: Time,
    /// Did the store accept it?
    pub taken: bool,
}

/// One incident: what was planned, and what came of it. Times are those of the run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Incident {
    /// The fresh start.
    pub begins: Time,
    /// When the trouble begins.
    pub strikes: Time,
    /// How long it lasts.
    pub lasts: Time,
    /// The next fresh start.
    pub ends: Time,
    /// When the second worker asks for the first time, after the fresh start.
    offset: Time,
    /// How long a successor prepares.
    prepares: Time,
    /// The last renewal of the first worker's lease.
    pub renewed: Time,
    /// The first worker's last write, as it was sent.
    pub stopped: Time,
    /// When the second worker got the lease.
    pub granted: Option<Time>,
    /// When it read.
    pub read: Option<Time>,
    /// When its first write was accepted.
    pub wrote: Option<Time>,
    /// The first late write; one that was accepted, if there is any.
    pub late: Option<Late>,
    /// Orders that were sent under a lease that somebody else had by then.
    pub orders: u64,
    /// Time in which the list was not written as it should be.
    pub idle: Time,
}

impl Incident {
    /// Was a late write accepted?
    pub fn spoilt(&self) -> bool {
        self.late.is_some_and(|late| late.taken)
    }
}

/// What was measured, over one run or several.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Incidents that are over.
    pub incidents: u64,
    /// Of these, the ones in which the second worker took over.
    pub handed_over: u64,
    /// The ones in which a late write was accepted.
    pub spoilt: u64,
    /// Orders without the lease.
    pub orders: u64,
    /// Time without work.
    pub idle: Time,
}

sim::merge!(Totals { incidents, handed_over, spoilt, orders, idle });

impl Totals {
    /// Incidents of a hundred that spoilt the list.
    pub fn spoilt_share(&self) -> f64 {
        100.0 * ratio(self.spoilt, self.incidents)
    }

    /// Orders without the lease, an incident.
    pub fn orders_each(&self) -> f64 {
        ratio(self.orders, self.incidents)
    }

    /// Time without work, an incident.
    pub fn idle_each(&self) -> Time {
        self.idle / self.incidents.max(1)
    }
}

/// What no node knows, and all of them note down for the judge.
#[derive(Debug, Default)]
struct Record {
    incidents: Vec<Incident>,
    /// How many of them are over.
    over: usize,
    /// The number of the newest lease.
    newest: u64,
}

impl Record {
    fn now(&mut self) -> &mut Incident {
        &mut self.incidents[self.over]
    }
}

impl System {
    /// The incidents of a run, which no policy changes.
    fn plan(&self, seed: u64) -> Vec<Incident> {
        let (mut luck, mut begins) = (Stream::new(seed, u64::MAX), Time::ZERO);
        let incident = |_| {
            let [strikes, offset, length] = [(); 3].map(|()| luck.unit());
            let prepares = luck.exponential(self.prepares).min(self.prepares * SLOWEST);
            let (strikes, offset, prepares) = match self.strikes {
                Some(at) => (at, self.asks, self.prepares),
                None => (
                    secs(4) + self.asks.scale(strikes),
                    ms(50) + self.asks.scale(offset),
                    prepares,
                ),
            };
            let takes_over = self.term + self.asks;
            let lasts = match self.trouble {
                Trouble::Crash => takes_over + secs(1),
                _ if self.tail => self.lasts.scale(0.5 / (1.0 - length).max(1e-6)).min(LONGEST),
                _ => self.lasts,
            };
            // What is held up at the last moment arrives as much later again.
            let held = match self.trouble {
                Trouble::Held => lasts,
                Trouble::Pause => self.delay * 2,
                _ => Time::ZERO,
            };
            let strikes = begins + strikes;
            let ends = strikes + (lasts + held).max(takes_over) + prepares + self.asks + secs(2);
            let incident = Incident { begins, strikes, lasts, ends, offset, prepares, ..Incident::default() };
            begins = ends;
            incident
        };
        (0..self.incidents).map(incident).collect()
    }

    /// What the engine does to bring an incident about.
    fn faults(&self, &Incident { strikes: from, lasts, ends, .. }: &Incident) -> Vec<Fault> {
        let fault = |who, what, lasting| Fault { who: FaultTarget::One(who), what, from, lasting };
        let held = |by, lasting| {
            fault(
                FIRST,
                FaultKind::Delay { to: FaultTarget::All, by, jitter: Time::ZERO },
                lasting,
            )
        };
        match self.trouble {
            Trouble::Pause => {
                let mut faults = vec![fault(FIRST, FaultKind::Pause, lasts)];
                faults.extend((self.delay > Time::ZERO).then(|| held(self.delay, lasts + self.delay)));
                faults.extend(
                    self.clock_stops
                        .then(|| fault(FIRST, FaultKind::ClockBehind { by: lasts }, ends - from)),
                );
                faults
            }
            Trouble::Held => vec![held(lasts, lasts)],
            Trouble::Cut => vec![fault(
                FIRST,
                FaultKind::Cut { to: FaultTarget::Some(vec![SERVICE, STORE]) },
                lasts,
            )],
            Trouble::Crash => vec![fault(FIRST, FaultKind::Crash, lasts)],
            Trouble::Away => vec![fault(SERVICE, FaultKind::Crash, lasts)],
        }
    }
}

/// A system under way.
pub type SystemRun = Run<Part, System>;

impl SystemRun {
    /// Sets a system up. Each worker and the store get a policy of their own.
    pub fn new(system: &System, policy: &dyn Fn() -> Answer, seed: u64) -> SystemRun {
        let network = match system.strikes {
            Some(_) => Dist::Constant(system.network),
            None => Dist::Uniform(system.network / 2, system.network * 3 / 2 + us(1)),
        };
        let mut sim = Sim::new(seed, network);
        let incidents = system.plan(seed);
        sim.faults(Schedule(incidents.iter().flat_map(|i| system.faults(i)).collect()));
        let record = Rc::new(RefCell::new(Record { incidents, ..Record::default() }));
        let worker = |name| Worker::new(name, *system, policy(), record.clone());
        sim.add(worker("first").into());
        sim.add(LockService::new(system.term, record.clone()).into());
        sim.add(worker("second").into());
        sim.add(Store::new(policy(), record.clone()).into());
        // All clocks begin late enough that one can step back.
        (0..4).for_each(|node| sim.set_clock(node, Clock { ahead: LONGEST, drift_ppm: 0.0 }));
        sim.set_clock(
            FIRST,
            Clock { ahead: LONGEST + system.ahead, drift_ppm: -1e6 * system.slow },
        );
        Run::of(sim, *system)
    }

    /// The incidents that are over.
    pub fn incidents(&self) -> Vec<Incident> {
        let record = self.sim.only::<Store>().record.borrow();
        record.incidents[..record.over].into()
    }

    /// What was measured in them.
    pub fn totals(&self) -> Totals {
        let mut totals = Totals::default();
        for i in self.incidents() {
            let (handed_over, spoilt) = (i.granted.is_some().into(), i.spoilt().into());
            totals.merge(&Totals { incidents: 1, handed_over, spoilt, orders: i.orders, idle: i.idle });
        }
        totals
    }
}

#[cfg(test)]
mod tests {
    use super::super::policy::{Fence, Rule};
    use super::*;

    fn spoilt(system: System, gives_up: Time, fence: Fence) -> f64 {
        let run = SystemRun::new(&system, &|| Rule::new(gives_up, fence).boxed(), 1);
        run.finish().totals().spoilt_share()
    }

    /// What reality check R5 measures on etcd, where the successor has written before the old holder wakes.
    #[test]
    fn a_look_lets_through_the_share_of_a_round_that_lies_behind_it() {
        let long = System { lasts: secs(40), tail: false, incidents: 400, ..System::default() };
        assert_eq!(spoilt(long, Time::MAX, Fence::None), 100.0);
        assert!((15.0..25.0).contains(&spoilt(long, secs(10), Fence::None)));
        assert_eq!(
            spoilt(System { clock_stops: true, ..long }, secs(10), Fence::None),
            100.0
        );
        assert_eq!(spoilt(long, Time::MAX, Fence::Writes), 0.0);
    }

    #[test]
    fn a_number_that_is_shown_first_lets_nothing_through() {
        for trouble in [Trouble::Pause, Trouble::Held, Trouble::Cut] {
            let system = System { trouble, prepares: secs(20), incidents: 100, ..System::default() };
            assert!(spoilt(system, Time::MAX, Fence::Writes) > 0.0, "{trouble:?}");
            assert_eq!(spoilt(system, Time::MAX, Fence::First), 0.0, "{trouble:?}");
        }
    }
}
