//! The side of whoever is asked: slots, waiting, work, caches and queues; and what a fault does to a machine.

use super::injection::Target;
use super::world::{AGAIN, Cx, Luck, REFUSED, RESTED, WORKED, World, after};
use super::{Level, Plan, Stop};
use crate::description::{Balance, Ill, Kind, time};
use sim::parts::{Cache, Key};
use sim::{Arrival, Discipline, Quantiles, Station, Time};
use std::collections::VecDeque;

/// Seconds until an error has reached its caller, and until an item that failed is given out again.
const ERROR: f64 = 0.001;
const REDELIVERY: f64 = 1.0;
/// Copies that are compared to find the least busy one.
const COMPARED: usize = 64;

/// Where a job came from.
#[derive(Clone, Copy)]
pub(super) enum Origin {
    /// A caller, who waits for the response.
    Call(Key),
    /// The component itself: a queue's item, or a worker's idle period.
    Internal,
    /// Background load for a faulty twin; see [`Target`].
    Filler { time_out: f32 },
}

/// The shard that a request goes to.
#[derive(Clone, Copy)]
pub(super) struct Shard {
    pub(super) index: usize,
    /// Whether this request sees the faulty machines; see [`Target`].
    pub(super) is_exposed: bool,
}

/// A request at a part, or an item that a queue has given out.
pub(super) struct Job {
    part: usize,
    machine: usize,
    origin: Origin,
    luck: Luck,
    came: Time,
    /// Since when it has a slot.
    pub(super) slot: Option<Time>,
    /// Is it a cache's miss, on its way to the store?
    is_a_fetch: bool,
    /// The next of its part's steps.
    step: usize,
    stop: Stop,
}

pub(super) struct Machine {
    station: Station<Key>,
    /// Requests that it has not answered.
    open: usize,
    pub(super) ill: Option<Ill>,
    /// Callers know that it is silent.
    pub(super) is_out: bool,
    /// What came, or would have been done, while it stood still.
    pub(super) held: Vec<Key>,
}

/// The machines of a part, shard by shard.
pub(super) struct Place {
    pub(super) machines: Vec<Machine>,
    pub(super) copies: usize,
    pub(super) target: Target,
    /// The mean time for which a worker waits for downstream calls, which filler jobs do not make.
    downstream: Time,
    balance: Balance,
    turns: Vec<usize>,
    takes: Quantiles,
    pub(super) is_a_cache: bool,
    pub(super) cache: Cache,
    /// Of a queue: when each item came, and its luck.
    backlog: VecDeque<(Time, Luck)>,
    /// A cache's fetches, or a queue's items that are given out.
    under_way: usize,
    /// Slots in use, the seconds for which they were held in this slice, and up to when these are counted.
    in_use: f64,
    held: f64,
    counted: Time,
}

impl Place {
    pub(super) fn new(plan: &Plan<'_>, p: usize) -> Place {
        let (parts, size) = (&plan.system.parts, &plan.scale.sizes[p]);
        let is_queue = |p: usize| matches!(parts[p].kind, Kind::Queue(_));
        let waiting = if is_queue(p) { usize::MAX } else { size.waiting };
        let machine = |_| Machine {
            station: Station::new(size.slots, waiting, Discipline::Fifo),
            open: 0,
            ill: None,
            is_out: false,
            held: Vec::new(),
        };
        // Consumers take an item when they have room for it.
        let pulls = plan.system.is_consumer(p);
        let (target, takes) = (Target::of(plan, p), parts[p].takes.quantiles());
        Place {
            machines: (0..target.machines()).map(machine).collect(),
            target,
            downstream: time((size.held - takes.mean().as_secs()).max(0.0)),
            copies: size.copies,
            balance: if pulls { Balance::LeastBusy } else { parts[p].balance },
            turns: vec![0; size.shards],
            takes,
            is_a_cache: matches!(parts[p].kind, Kind::Cache { .. }),
            cache: match parts[p].kind {
                Kind::Cache { hits, hot, .. } => Cache::warm(hits, hot / plan.scale.by),
                _ => Cache::warm(0.0, 0.0),
            },
            backlog: VecDeque::new(),
            under_way: 0,
            in_use: 0.0,
            held: 0.0,
            counted: Time::ZERO,
        }
    }

    /// Picks the machine for a request and advances the round robin.
    pub(super) fn route(&mut self, shard: Shard, copy: Option<usize>, last: Option<usize>, luck: Luck) -> usize {
        let chosen = self.choose(shard, copy, last, luck);
        if copy.is_none() {
            self.turns[shard.index] = chosen % self.copies + 1;
        }
        self.target.resolve(chosen, shard.is_exposed)
    }

    /// The faulty twin, if any, that an unexposed request would have reached had it been exposed.
    pub(super) fn filler_for(
        &self,
        shard: Shard,
        copy: Option<usize>,
        last: Option<usize>,
        luck: Luck,
    ) -> Option<usize> {
        if shard.is_exposed {
            return None;
        }
        let chosen = self.choose(Shard { is_exposed: true, ..shard }, copy, last, luck);
        Some(self.target.resolve(chosen, true)).filter(|twin| *twin != chosen)
    }

    /// Applies the load-balancing policy. If possible, avoids machines known to be down and the one tried `last`.
    fn choose(&self, shard: Shard, copy: Option<usize>, last: Option<usize>, luck: Luck) -> usize {
        let (first, copies) = (shard.index * self.copies, self.copies);
        let resolve = |m: usize| self.target.resolve(m, shard.is_exposed);
        let is_out = |m: usize| self.machines[resolve(m)].is_out;
        // The other cache nodes take over the keys of a node that is known to be down.
        if self.is_a_cache && is_out(first) {
            let mut others = (0..COMPARED).map(|i| luck.of(i).below(self.target.originals()));
            return others.find(|m| !is_out(*m)).unwrap_or(first);
        }
        if copy.is_some() || copies == 1 {
            return first + copy.unwrap_or(0);
        }
        let is_fit = |m: &usize| !is_out(*m) && Some(resolve(*m)) != last;
        let mut drawn = (0..COMPARED).map(|i| first + luck.of(i).below(copies));
        let turn = self.turns[shard.index];
        let mut in_turn = (0..copies).map(|i| first + (turn + i) % copies).filter(is_fit);
        let chosen = match self.balance {
            Balance::AtRandom => drawn.find(is_fit),
            Balance::InTurn => in_turn.next(),
            Balance::LeastBusy => in_turn.take(COMPARED).min_by_key(|m| self.machines[resolve(*m)].open),
        };
        chosen
            .or_else(|| (first..first + copies).find(|m| !is_out(*m)))
            .unwrap_or(first)
    }

    /// So many slots more are in use from now on.
    fn hold(&mut self, more: f64, now: Time) {
        self.held += self.in_use * (now - self.counted).as_secs();
        (self.in_use, self.counted) = (self.in_use + more, now);
    }

    pub(super) fn measure(&mut self, level: &mut Level, now: Time) {
        self.hold(0.0, now);
        level.held = std::mem::take(&mut self.held);
        let waiting = |machines: &[Machine]| {
            machines
                .iter()
                .map(|m| m.station.waiting() + m.held.len())
                .sum::<usize>() as f64
        };
        let (originals, twins) = self.machines.split_at(self.target.originals());
        level.waiting = waiting(originals) + self.target.exposure * waiting(twins) + self.backlog.len() as f64;
        level.lacks = self.cache.lacks;
        level.oldest = self.backlog.front().map_or(0.0, |(came, _)| (now - *came).as_secs());
    }
}

impl World<'_> {
    pub(super) fn receive(&mut self, part: usize, machine: usize, origin: Origin, luck: Luck, cx: &mut Cx<'_>) {
        let job = self.jobs.open(Job::new(part, machine, origin, luck, cx.now()));
        self.places[part].machines[machine].open += 1;
        self.arrive(job, cx);
    }

    pub(super) fn arrive(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, machine, .. } = self.jobs[key];
        let machine = &mut self.places[part].machines[machine];
        let is_broken = machine.is_out || matches!(machine.ill, Some(Ill::Failing(_)));
        match machine.ill {
            _ if is_broken && matches!(self.system.parts[part].kind, Kind::Cache { .. }) => self.fetch(key, cx),
            Some(Ill::Failing(takes)) => _ = after(takes, REFUSED, key, cx),
            _ if is_broken => _ = after(ERROR, REFUSED, key, cx),
            Some(Ill::Silent | Ill::Frozen) => machine.held.push(key),
            _ => match machine.station.arrive(key) {
                Arrival::Start(key) => self.begin(key, cx),
                Arrival::Queued => {}
                Arrival::Rejected(key) => _ = after(ERROR, REFUSED, key, cx),
            },
        }
    }

    fn begin(&mut self, key: Key, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        let place = &mut self.places[job.part];
        let mut work = place.takes.at(job.luck.unit());
        if let Some(Ill::Slow(by)) = place.machines[job.machine].ill {
            work = work.scale(by);
        }
        if job.is_filler() {
            work += place.downstream;
        } else {
            place.hold(1.0, cx.now());
        }
        let stop = |is_a_wait, span: Time| Stop { part: job.part as u16, is_a_wait, seconds: span.as_secs() as f32 };
        job.stop = stop(false, work).or(stop(true, cx.now() - job.came));
        job.slot = Some(cx.now());
        cx.set_timer(work, key.tag(WORKED));
    }

    /// The part's own work on a request is done.
    pub(super) fn worked(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part: p, machine, luck, .. } = self.jobs[key];
        let (part, place) = (&self.system.parts[p], &mut self.places[p]);
        let machine = &mut place.machines[machine];
        if matches!(machine.ill, Some(Ill::Silent | Ill::Frozen)) {
            return machine.held.push(key);
        }
        let draw = |n: usize| luck.of(0).of(n).unit();
        match part.kind {
            _ if self.jobs[key].is_filler() || draw(0) < part.errors => self.answer(key, false, cx),
            Kind::Cache { .. } if draw(1) < place.cache.hit_rate() => self.answer(key, true, cx),
            Kind::Cache { .. } => {
                self.leave(key, cx);
                self.fetch(key, cx);
            }
            Kind::Queue(_) => {
                let has_room = place.backlog.len() < self.plan.scale.sizes[p].waiting.max(1);
                if has_room {
                    place.backlog.push_back((cx.now(), luck));
                    self.give_out(p, cx);
                }
                self.answer(key, has_room, cx);
            }
            _ => self.go_on(key, cx),
        }
    }

    fn fetch(&mut self, key: Key, cx: &mut Cx<'_>) {
        let part = self.jobs[key].part;
        let Kind::Cache { fetches, .. } = self.system.parts[part].kind else {
            unreachable!("only a cache fetches")
        };
        if self.jobs[key].is_filler() || self.places[part].under_way as f64 >= fetches / self.plan.scale.by {
            after(ERROR, REFUSED, key, cx);
            return;
        }
        self.places[part].under_way += 1;
        self.jobs[key].is_a_fetch = true;
        self.go_on(key, cx);
    }

    /// A queue gives out as many items as its consumer has slots.
    fn give_out(&mut self, queue: usize, cx: &mut Cx<'_>) {
        let call = &self.system.calls[self.system.parts[queue].steps[0].calls[0]];
        let size = &self.plan.scale.sizes[call.to];
        while self.places[queue].under_way < size.slots.saturating_mul(size.shards * size.copies) {
            let Some((came, luck)) = self.places[queue].backlog.pop_front() else {
                break;
            };
            self.places[queue].under_way += 1;
            let item = self.jobs.open(Job::new(queue, 0, Origin::Internal, luck, came));
            self.go_on(item, cx);
        }
    }

    /// Takes the next step that has a call for this request.
    fn go_on(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, luck, step: next, .. } = self.jobs[key];
        for (i, step) in self.system.parts[part].steps.iter().enumerate().skip(next) {
            self.jobs[key].step = i + 1;
            if self.step(step, key, luck.of(i + 1), cx) {
                return;
            }
        }
        self.answer(key, true, cx);
    }

    pub(super) fn step_ends(&mut self, key: Key, is_served: bool, stop: Stop, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        job.stop = job.stop.or(stop);
        if is_served {
            self.go_on(key, cx);
        } else if matches!(job.origin, Origin::Call(_)) {
            self.answer(key, false, cx);
        } else {
            let queue = job.part;
            after(REDELIVERY, AGAIN, key, cx);
            self.places[queue].under_way -= 1;
            self.give_out(queue, cx);
        }
    }

    /// An item that failed is the next to be given out.
    pub(super) fn again(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, came, luck, .. } = self.jobs.close(key).expect("an item returns once");
        self.places[part].backlog.push_front((came, luck.of(0).of(3)));
        self.give_out(part, cx);
    }

    pub(super) fn answer(&mut self, key: Key, is_served: bool, cx: &mut Cx<'_>) {
        self.leave(key, cx);
        let job = self.jobs.close(key).expect("a job is answered once");
        let place = &mut self.places[job.part];
        if job.is_a_fetch {
            place.under_way -= 1;
            if is_served && !place.machines[job.machine].is_out && job.luck.of(0).of(2).unit() < place.cache.fills() {
                place.cache.fill();
            }
        }
        match (job.origin, self.system.parts[job.part].kind) {
            (Origin::Filler { .. }, _) => place.machines[job.machine].open -= 1,
            (Origin::Call(ask), _) => {
                place.machines[job.machine].open -= 1;
                self.hear(ask, is_served, job.stop, cx);
            }
            (Origin::Internal, Kind::Queue(promise)) => {
                place.under_way -= 1;
                let items = &mut self.levels[job.part].items;
                items.asked += 1.0;
                items.in_time += f64::from((cx.now() - job.came).as_secs() <= promise.within);
                self.give_out(job.part, cx);
            }
            (Origin::Internal, _) => unreachable!("only a queue has items"),
        }
    }

    /// Gives back a job's slot, if it has one.
    fn leave(&mut self, key: Key, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        let (Some(since), Job { part, machine, luck, .. }) = (job.slot.take(), &*job) else {
            return;
        };
        let (part, machine, luck) = (*part, *machine, *luck);
        let (held, size) = ((cx.now() - since).as_secs(), &self.plan.scale.sizes[part]);
        if !job.is_filler() {
            self.places[part].hold(-1.0, cx.now());
        }
        if size.rest > 0.0 {
            // The cap keeps a stall from being followed by an equally long idle period.
            let rest = self
                .jobs
                .open(Job::new(part, machine, Origin::Internal, luck, cx.now()));
            after(size.rest * held.min(10.0 * size.held), RESTED, rest, cx);
        } else {
            self.next_in_line(part, machine, cx);
        }
    }

    pub(super) fn rested(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, machine, .. } = self.jobs.close(key).expect("a rest ends once");
        self.next_in_line(part, machine, cx);
    }

    fn next_in_line(&mut self, part: usize, machine: usize, cx: &mut Cx<'_>) {
        let World { jobs, asks, places, system, .. } = self;
        let Machine { station, open, .. } = &mut places[part].machines[machine];
        let next = station.leave_in_time(|key| {
            let is_late = system.parts[part].skips_late
                && match jobs[*key].origin {
                    Origin::Call(ask) => asks.get_mut(ask).is_none(),
                    Origin::Filler { time_out } => (cx.now() - jobs[*key].came).as_secs() > time_out.into(),
                    Origin::Internal => false,
                };
            if is_late {
                jobs.close(*key);
                *open -= 1;
            }
            !is_late
        });
        if let Some(key) = next {
            self.begin(key, cx);
        }
    }
}

impl Job {
    fn is_filler(&self) -> bool {
        matches!(self.origin, Origin::Filler { .. })
    }

    fn new(part: usize, machine: usize, origin: Origin, luck: Luck, came: Time) -> Job {
        Job {
            part,
            machine,
            origin,
            luck,
            came,
            slot: None,
            is_a_fetch: false,
            step: 0,
            stop: Stop::default(),
        }
    }
}
