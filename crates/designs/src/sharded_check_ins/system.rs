//! The simulated site: requests at the daily peak, shards that answer from memory as far as it goes, and a disk behind each of them.
//!
//! One node holds the whole site, since nothing in it travels. What lies where is known beforehand, from [`Course`].

use super::growth::{Choice, Course, Key, Service};
use crate::run::Run;
use sim::parts::{Arrivals, place, ratio};
use sim::{Cx, Dist, Health, Id, Latencies, Node, NodeView, Sim, Stream, Time, ms, secs};

/// Of each day so much of its peak is simulated.
pub const DAY: Time = secs(4);
/// Whoever would have to wait longer has an error.
const PATIENCE: Time = secs(1);
/// Time of a request that needs no disk.
const HIT: Time = ms(1);

/// A service with a choice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Site {
    /// What it keeps.
    pub service: Service,
    /// How it is divided.
    pub choice: Choice,
}

/// What was counted before the move, in its time, or after it.
#[derive(Clone, Debug, Default)]
pub struct Counts {
    /// Requests.
    pub requests: u64,
    /// Of these, the ones that were answered in time.
    pub served: u64,
    /// Shards that they asked.
    pub asked: u64,
    /// How long they took.
    pub times: Latencies,
}

sim::merge!(Counts { requests, served, asked, times });

impl Counts {
    /// Share of the requests that were answered, 0 to 1.
    pub fn share(&self) -> f64 {
        ratio(self.served, self.requests)
    }
}

/// What was measured, over one run or several.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Before the move, while it goes on, and after it.
    pub phases: [Counts; 3],
    /// Day by day: requests, and those that were answered.
    pub days: Vec<[u64; 2]>,
}

sim::merge!(Totals { phases, days });

impl Totals {
    /// The whole time together.
    pub fn all(&self) -> Counts {
        let mut all = Counts::default();
        self.phases.iter().for_each(|phase| all.merge(phase));
        all
    }
}

/// The node: router, shards and disks.
pub struct Shards {
    service: Service,
    /// Are records that are read together spread over all shards?
    scattered: bool,
    course: Course,
    arrivals: Arrivals,
    gaps: Stream,
    /// When each disk has done what it was asked for.
    free: [Time; 3],
    totals: Totals,
}

/// The day of a moment.
fn day(now: Time) -> f64 {
    now.as_secs() / DAY.as_secs()
}

impl Shards {
    fn arrive(&mut self, cx: &mut Cx<()>) {
        let (now, day) = (cx.now(), day(cx.now()));
        let phase = self.course.phase(day);
        let shards = self.course.at(day);
        // One draw for the shard, and one for the pages, whatever the choice: so both sides of a comparison meet the same requests.
        let (mut whose, luck) = (cx.rng().unit(), cx.rng().unit());
        let in_use = shards.iter().filter(|shard| shard.used > 0.0).count();
        let (mut asked, mut last) = (0, now);
        for (shard, free) in shards.iter().zip(&mut self.free) {
            let mine = (0.0..shard.takes()).contains(&whose);
            whose -= shard.takes();
            if !(mine || self.scattered && shard.used > 0.0) {
                continue;
            }
            asked += 1;
            let pages = self.service.pages / if self.scattered { in_use as f64 } else { 1.0 };
            let reads = (pages * self.service.missing(shard) + luck).floor();
            if reads > 0.0 {
                let left = if phase == 1 {
                    1.0 - self.service.pace.fraction()
                } else {
                    1.0
                };
                let done = now.max(*free) + Time::from_ms_f64(1e3 * reads / (self.service.disk * left));
                last = last.max(done);
                if done - now <= PATIENCE {
                    *free = done;
                }
            }
        }
        let took = last - now;
        let (counts, today) = (
            &mut self.totals.phases[phase],
            place(&mut self.totals.days, day as usize),
        );
        counts.requests += 1;
        counts.asked += asked;
        today[0] += 1;
        if took <= PATIENCE {
            counts.served += 1;
            counts.times.record(HIT + took);
            today[1] += 1;
        }
    }
}

impl Node for Shards {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<()>) {
        self.arrivals.schedule(&mut self.gaps, 0, cx);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        self.arrive(cx);
        self.arrivals.schedule(&mut self.gaps, tag, cx);
    }

    /// Each shard with the gigabytes that it has in use.
    fn look(&self, now: Time) -> NodeView {
        let health = |full| if full { Health::Slow } else { Health::Well };
        let shards = self.course.at(day(now)).iter();
        let members = shards.map(|s| (s.used as usize, health(self.service.missing(s) > 0.0)));
        NodeView { kind: "shard", doing: "GB in use", members: members.collect(), ..NodeView::of::<Self>() }
    }
}

/// A site under way.
pub type SiteRun = Run<Shards, Site>;

impl SiteRun {
    /// Sets a site up.
    pub fn new(site: &Site, seed: u64) -> SiteRun {
        let Site { service, choice } = *site;
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Shards {
            service,
            scattered: service.neighbours && choice.key == Key::Hash,
            course: Course::of(&service, &choice),
            arrivals: Arrivals::Steady { per_s: service.requests, until: DAY.scale(service.days) },
            gaps: Stream::new(seed, u64::MAX),
            free: [Time::ZERO; 3],
            totals: Totals::default(),
        });
        Run::of(sim, *site)
    }

    /// What was measured so far.
    pub fn totals(&self) -> &Totals {
        &self.sim.node(0).totals
    }

    /// What lies where.
    pub fn course(&self) -> &Course {
        &self.sim.node(0).course
    }
}
