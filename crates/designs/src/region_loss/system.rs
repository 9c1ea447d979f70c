//! The simulated service, for two hours from the loss of a region on.
//!
//! Its users are too many to count, so they flow: second by second the regions that are left are asked for so much, and do so much.

use super::mins;
use super::plane::{MINUTES, Plane, Service};
use super::policy::{Answer, Order, Seen};
use crate::run::Run;
use judge::Percent;
use sim::parts::place;
use sim::{Cx, Dist, Health, Id, Node, NodeView, Sim, Time, secs};

/// For so long a user waits for an answer, in seconds.
const PATIENCE: f64 = 2.0;
/// So many seconds of work can wait in the queues.
const QUEUE: f64 = 10.0;
/// An answer takes so long where nobody else asks, in milliseconds.
const WORK: f64 = 20.0;
/// And so much longer for a user who was moved.
const DISTANCE: f64 = 80.0;
/// For so long all is watched.
pub const END: Time = mins(MINUTES as u64);

/// What is simulated.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct System {
    /// Regions before the loss, all alike.
    pub regions: f64,
    /// How busy they are then, 0 to 1.
    pub usual: f64,
    /// A user who has just been moved makes so many times the work of another.
    pub cold: f64,
    /// For so long.
    pub warms: Time,
    /// Until somebody has decided to do something.
    pub decides: Time,
    /// What a new machine takes until it works, on average.
    pub starts: Time,
    /// How often a user tries.
    pub tries: f64,
    /// Do the regions refuse at once what they cannot do?
    pub sheds: bool,
    /// By which share the users are more at the end.
    pub growth: f64,
    /// What happens to the control plane.
    pub plane: Plane,
}

impl Default for System {
    fn default() -> System {
        System {
            regions: 3.0,
            usual: 0.66,
            cold: 2.0,
            warms: mins(5),
            decides: mins(5),
            starts: mins(35),
            tries: 3.0,
            sheds: false,
            growth: 0.0,
            plane: Plane::WELL,
        }
    }
}

impl System {
    /// How busy the regions that are left are, without new machines, with a share of the lost one's users who each make so much work.
    pub fn busy_with(&self, moved: f64, work: f64) -> f64 {
        self.usual * (1.0 + moved * work / (self.regions - 1.0))
    }
}

/// One minute: each number is its mean, shares from 0 to 1.
#[derive(Clone, Copy, Debug, Default)]
pub struct Minute {
    /// Share of all users who get no answer.
    pub lost: f64,
    /// The same of those whose region is well.
    pub harmed: f64,
    /// Share of the lost region's users who are moved.
    pub moved: f64,
    /// How busy the regions are.
    pub busy: f64,
    /// New machines that are paid for, as a share of the old ones.
    pub paid: f64,
    /// Mean time of an answer, ms.
    pub time: f64,
}

sim::merge!(Minute { lost, harmed, moved, busy, paid, time });

/// What was measured, summed over one run or several.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Runs.
    pub runs: u64,
    /// Minute by minute.
    pub minutes: Vec<Minute>,
    /// The share that the first order moved.
    pub first: f64,
    /// The largest share that one order moved.
    pub leap: f64,
    /// The most machines that were wanted.
    pub wanted: f64,
}

sim::merge!(Totals { runs, minutes, first, leap, wanted });

impl Totals {
    /// A sum as the mean of a run.
    pub fn each(&self, sum: f64) -> f64 {
        sum / self.runs.max(1) as f64
    }

    fn sum(&self, of: fn(&Minute) -> f64) -> f64 {
        self.each(self.minutes.iter().map(of).sum())
    }

    /// Minutes of the whole service that were lost.
    pub fn lost(&self) -> f64 {
        self.sum(|m| m.lost)
    }

    /// Minutes for which a user had no answers whose own region was well.
    pub fn harmed(&self) -> f64 {
        self.sum(|m| m.harmed)
    }

    /// New machines that were paid for, on average over the two hours.
    pub fn paid(&self) -> Percent {
        Percent::of(self.sum(|m| m.paid) / MINUTES as f64)
    }

    /// The mean over the last ten minutes that were run.
    pub fn lately(&self, of: fn(&Minute) -> f64) -> f64 {
        let last = &self.minutes[self.minutes.len().saturating_sub(10)..];
        self.each(last.iter().map(of).sum::<f64>() / last.len().max(1) as f64)
    }
}

/// Amounts that each need some time yet, the newest last.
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

    /// Adds a batch, or takes from the newest ones, until there is so much.
    fn make(&mut self, share: Percent, takes: Time) {
        let wanted = if share.0.is_nan() {
            0.0
        } else {
            share.fraction().clamp(0.0, 1.0)
        };
        let mut room = wanted;
        self.0.retain_mut(|(amount, _)| {
            *amount = amount.min(room);
            room -= *amount;
            *amount > 0.0
        });
        if room > 1e-9 {
            self.0.push((room, takes));
        }
    }

    fn second(&mut self) {
        self.0.iter_mut().for_each(|(_, left)| *left -= secs(1));
        // Those that are ready are one.
        let ready = self.0.iter().take_while(|(_, left)| *left == Time::ZERO).count();
        if ready > 1 {
            let amount = self.0.drain(1..ready).map(|(amount, _)| amount).sum::<f64>();
            self.0[0].0 += amount;
        }
    }
}

/// The node: all regions that are left, taken together.
pub struct Regions {
    system: System,
    policy: Answer,
    plane: Vec<[bool; 6]>,
    users: Batches,
    machines: Batches,
    /// By which share the users are more than usual just now.
    wobble: f64,
    /// Seconds of work that wait.
    queue: f64,
    busy: f64,
    totals: Totals,
}

impl Regions {
    fn decide(&mut self, now: Time) {
        let [moved, busy, usual, machines] =
            [self.users.all(), self.busy, self.system.usual, self.machines.ready()].map(Percent::of);
        let Order { moved, machines } = self.policy.evacuate(&Seen { since: now, moved, busy, usual, machines });
        let before = self.users.all();
        self.users.make(moved, self.system.warms);
        self.totals.leap = self.totals.leap.max(self.users.all() - before);
        self.machines.make(machines, self.system.starts);
        if now == self.system.decides {
            self.totals.first = self.users.all();
        }
        self.totals.wanted = self.totals.wanted.max(self.machines.all());
    }

    fn second(&mut self, now: Time, luck: f64) {
        let (system, minute) = (&self.system, (now.as_secs() / 60.0) as usize);
        // It wanders by about half a per cent, and forgets within a minute.
        self.wobble = 0.983 * self.wobble + 0.003 * (luck - 0.5);
        let (moved, warm, ready) = (self.users.all(), self.users.ready(), self.machines.ready());
        let users = 1.0 + self.wobble + system.growth * now.as_secs() / END.as_secs();
        let asked = users * system.busy_with(warm + (moved - warm) * system.cold, 1.0) / (1.0 + ready);
        // Behind a queue that is longer than their patience all users try again, and all work is for those who have left.
        let drowned = self.queue > PATIENCE;
        self.busy = if drowned { asked * system.tries } else { asked };
        let served = match system.sheds {
            true => (1.0 / asked).min(1.0),
            false => f64::from(!drowned),
        };
        if !system.sheds {
            self.queue = (self.queue + self.busy - 1.0).clamp(0.0, QUEUE);
        }
        let (own, launches) = (system.regions - 1.0, self.plane[minute][Service::Launcher as usize]);
        let time = WORK / (1.0 - asked).max(0.02) + 1e3 * self.queue + DISTANCE * moved / (own + moved);
        let second = Minute {
            lost: (1.0 - served * (own + moved) / system.regions) / 60.0,
            harmed: (1.0 - served) / 60.0,
            moved: moved / 60.0,
            busy: self.busy / 60.0,
            paid: if launches { self.machines.all() } else { ready } / 60.0,
            time: time.min(1e3 * PATIENCE) / 60.0,
        };
        place(&mut self.totals.minutes, minute).merge(&second);
        self.users.second();
        if launches {
            self.machines.second();
        }
    }
}

impl Node for Regions {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.system.starts = self.system.starts.scale(0.9 + 0.2 * cx.rng().unit());
        cx.set_timer(Time::ZERO, 0);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<()>) {
        let now = cx.now();
        if now >= self.system.decides && (now - self.system.decides).as_ns().is_multiple_of(mins(1).as_ns()) {
            self.decide(now);
        }
        self.second(now, cx.rng().unit());
        if now + secs(1) < END {
            cx.set_timer(secs(1), 0);
        }
    }

    /// Each region with how busy it is.
    fn look(&self, _: Time) -> NodeView {
        let health = if self.queue > PATIENCE {
            Health::Failing
        } else {
            Health::Well
        };
        let mut members = vec![((100.0 * self.busy) as usize, health); self.system.regions as usize];
        members[0] = (0, Health::Silent);
        NodeView { kind: "region", doing: "points of utilisation", members, ..NodeView::of::<Self>() }
    }
}

/// A system under way.
pub type SystemRun = Run<Regions, System>;

impl SystemRun {
    /// Sets a system up.
    pub fn new(system: &System, policy: Answer, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Regions {
            system: *system,
            policy,
            plane: system.plane.course(),
            users: Batches::default(),
            machines: Batches::default(),
            wobble: 0.0,
            queue: 0.0,
            busy: system.usual,
            totals: Totals { runs: 1, ..Totals::default() },
        });
        Run::of(sim, *system)
    }

    /// What was measured, in the minutes that are over.
    pub fn totals(&self) -> Totals {
        let mut totals = self.sim.node(0).totals.clone();
        totals
            .minutes
            .truncate(((self.now() + secs(1)).as_secs() / 60.0) as usize);
        totals
    }
}

#[cfg(test)]
mod tests {
    use super::super::policy::Rule;
    use super::*;

    #[test]
    fn everybody_fits_at_once_up_to_the_share_that_the_formula_gives() {
        for (regions, cold) in [(3.0, 1.0), (3.0, 2.0), (2.0, 2.0), (6.0, 3.0)] {
            let harmed = |times: f64| {
                let usual = times * (regions - 1.0) / (regions - 1.0 + cold);
                let system = System { regions, cold, usual, ..System::default() };
                SystemRun::new(&system, Box::new(Rule::AtOnce(Percent(0.0))), 1)
                    .finish()
                    .totals()
                    .harmed()
            };
            assert!(harmed(0.98) == 0.0 && harmed(1.03) > 100.0, "{regions} {cold}");
        }
    }
}
