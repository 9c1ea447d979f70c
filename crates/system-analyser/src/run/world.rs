//! The one node of a run. It holds all parts, since the time on the network is in what each of them takes.

use super::calls::{Ask, Gather, Owner};
use super::machines::{Job, Place};
use super::{Count, HORIZON, Level, Plan, Run, Served, Stop};
use crate::description::{System, time};
use sim::parts::{Arrivals, InFlight, Key};
use sim::{Id, Node, Time};

pub(super) type Cx<'a> = sim::Cx<'a, ()>;

/// Kinds of timers.
const ARRIVE: u16 = 0;
const SLICE: u16 = 1;
const STRIKE: u16 = 2;
const HEAL: u16 = 3;
pub(super) const NOTICE: u16 = 4;
pub(super) const WORKED: u16 = 5;
pub(super) const RESTED: u16 = 6;
pub(super) const REFUSED: u16 = 7;
pub(super) const AGAIN: u16 = 8;
pub(super) const TIME_OUT: u16 = 9;
pub(super) const RETRY: u16 = 10;
pub(super) const HEDGE: u16 = 11;

/// A run is flooded with so many times the requests of an ordinary day, or with so many at once.
const FLOOD: f64 = 12.0;
const MOST_OPEN: usize = 1_500_000;

/// Chance for one request. What happens to a request hangs on its own luck alone, so two systems that differ in one number meet the same.
#[derive(Clone, Copy, Debug)]
pub(super) struct Luck(u64);

impl Luck {
    /// That of the n-th thing that comes of it: the n-th value of SplitMix64 from here. A [`sim::Stream`] for each would take most of a run's time.
    pub(super) fn of(self, n: usize) -> Luck {
        let mut z = self
            .0
            .wrapping_add(0x9e37_79b9_7f4a_7c15_u64.wrapping_mul(n as u64 + 1));
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        Luck(z ^ (z >> 31))
    }

    /// From 0 to below 1.
    pub(super) fn unit(self) -> f64 {
        (self.0 >> 11) as f64 / (1_u64 << 53) as f64
    }

    pub(super) fn below(self, n: usize) -> usize {
        (((self.0 >> 32) * n as u64) >> 32) as usize
    }
}

pub(super) struct World<'a> {
    pub(super) plan: &'a Plan<'a>,
    pub(super) system: &'a System,
    pub(super) places: Vec<Place>,
    pub(super) jobs: InFlight<Job>,
    pub(super) asks: InFlight<Ask>,
    pub(super) gathers: InFlight<Gather>,
    /// Retries that each call has saved.
    pub(super) saved: Vec<f64>,
    /// Of the slice under way.
    pub(super) levels: Vec<Level>,
    arrivals: Arrivals,
    users: usize,
    /// Users of the measured slices who still wait.
    waiting: usize,
    /// Requests to parts that may still be sent.
    room: f64,
    pub(super) run: Run,
}

impl<'a> World<'a> {
    pub(super) fn new(plan: &'a Plan<'a>, wait: f64) -> World<'a> {
        let system = plan.system;
        let seconds = plan.slice * plan.measured.end as f64 + wait;
        World {
            plan,
            system,
            places: (0..system.parts.len()).map(|p| Place::new(plan, p)).collect(),
            jobs: InFlight::default(),
            asks: InFlight::default(),
            gathers: InFlight::default(),
            saved: vec![f64::INFINITY; system.calls.len()],
            levels: vec![Level::default(); system.parts.len()],
            arrivals: Arrivals::Steady { per_s: system.load.per_s / plan.scale.by, until: Time::MAX },
            users: 0,
            waiting: 0,
            room: 100_000.0 + FLOOD * plan.scale.calls_per_s * seconds,
            run: Run { users: vec![Count::default(); plan.measured.end], ..Run::default() },
        }
    }

    pub(super) fn finish(&mut self) -> Run {
        self.run
            .levels
            .resize(self.plan.measured.end, vec![Level::default(); self.levels.len()]);
        std::mem::take(&mut self.run)
    }

    /// Counts a request to a part, and says whether the run can take it.
    pub(super) fn admits(&mut self, part: usize, cx: &mut Cx<'_>) -> bool {
        self.levels[part].requests += 1.0;
        self.room -= 1.0;
        if self.room < 0.0 || self.jobs.len() > MOST_OPEN {
            self.run.is_flooded = true;
            cx.stop();
        }
        !self.run.is_flooded
    }

    fn user_comes(&mut self, cx: &mut Cx<'_>) {
        let slice = self.run.levels.len();
        if self.plan.measured.contains(&slice) {
            self.run.users[slice].asked += 1.0;
            self.waiting += 1;
        }
        self.users += 1;
        let luck = Luck(self.plan.seed).of(0).of(self.users);
        self.call(0, Owner::User { came: cx.now(), slice }, luck, cx);
    }

    pub(super) fn user_hears(&mut self, came: Time, slice: usize, is_served: bool, stop: Stop, cx: &mut Cx<'_>) {
        if !self.plan.measured.contains(&slice) {
            return;
        }
        self.waiting -= 1;
        let (count, seconds) = (&mut self.run.users[slice], (cx.now() - came).as_secs());
        if is_served {
            count.in_time += f64::from(seconds <= self.system.promise.within);
            self.run
                .served
                .push(Served { slice: slice as u32, seconds: seconds as f32, stop });
        } else {
            count.failed += 1.0;
        }
    }

    fn slice_ends(&mut self, cx: &mut Cx<'_>) {
        let mut levels = vec![Level::default(); self.levels.len()];
        std::mem::swap(&mut levels, &mut self.levels);
        levels
            .iter_mut()
            .zip(&mut self.places)
            .for_each(|(level, place)| place.measure(level, cx.now()));
        self.run.levels.push(levels);
        if self.run.levels.len() >= self.plan.measured.end && self.waiting == 0 {
            cx.stop();
        }
        after(self.plan.slice, SLICE, Key::NONE, cx);
    }

    fn next_user(&mut self, cx: &mut Cx<'_>) {
        if let Some(gap) = self.arrivals.next(Time::ZERO, cx.rng()) {
            cx.set_timer(gap, Key::NONE.tag(ARRIVE));
        }
    }
}

/// Sets a timer, unless it is for never.
pub(super) fn after(seconds: f64, kind: u16, key: Key, cx: &mut Cx<'_>) -> Option<sim::TimerId> {
    (seconds < HORIZON).then(|| cx.set_timer(time(seconds), key.tag(kind)))
}

impl Node for World<'_> {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_>) {
        self.next_user(cx);
        after(self.plan.slice, SLICE, Key::NONE, cx);
        if let Some((fault, slice)) = self.plan.fault {
            let from = self.plan.slice * slice as f64;
            after(from, STRIKE, Key::NONE, cx);
            after(from + fault.lasts, HEAL, Key::NONE, cx);
        }
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<'_>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_>) {
        match Key::of(tag) {
            (ARRIVE, _) => {
                self.user_comes(cx);
                self.next_user(cx);
            }
            (SLICE, _) => self.slice_ends(cx),
            (STRIKE, _) => self.strike(cx),
            (HEAL, _) => self.heal(cx),
            (NOTICE, _) => self.notice(cx.now()),
            (WORKED, job) => self.worked(job, cx),
            (RESTED, job) => self.rested(job, cx),
            (REFUSED, job) => self.answer(job, false, cx),
            (AGAIN, job) => self.again(job, cx),
            (TIME_OUT, ask) => self.try_failed(ask, cx),
            (RETRY, ask) => self.begin_try(ask, cx),
            (_, ask) => self.hedge(ask, cx),
        }
    }
}
