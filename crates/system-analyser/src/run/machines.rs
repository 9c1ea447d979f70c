//! The side of whoever is asked: slots, waiting, work, caches and queues; and what a fault does to a machine.

use super::world::{AGAIN, Cx, Luck, NOTICE, REFUSED, RESTED, WORKED, World, after};
use super::{Level, Plan, Stop};
use crate::description::{Balance, Ill, Kind, Struck, time};
use sim::parts::{Cache, Key};
use sim::{Arrival, Discipline, Quantiles, Station, Time};
use std::collections::VecDeque;

/// Seconds until an error has reached its caller, and until an item that failed is given out again.
const ERROR: f64 = 0.001;
const REDELIVERY: f64 = 1.0;
/// Copies that are compared to find the least busy one.
const COMPARED: usize = 64;

/// A request at a part, or an item that a queue has given out.
pub(super) struct Job {
    part: usize,
    machine: usize,
    /// Who waits for it; nobody does for an item.
    ask: Option<Key>,
    luck: Luck,
    came: Time,
    /// Since when it has a slot.
    slot: Option<Time>,
    /// Is it a cache's miss, on its way to the store?
    is_a_fetch: bool,
    /// The next of its part's steps.
    step: usize,
    stop: Stop,
}

struct Machine {
    station: Station<Key>,
    /// Requests that it has not answered.
    open: usize,
    ill: Option<Ill>,
    /// Callers know that it is silent.
    is_out: bool,
    /// What came, or would have been done, while it stood still.
    held: Vec<Key>,
}

/// The machines of a part, shard by shard.
pub(super) struct Place {
    machines: Vec<Machine>,
    copies: usize,
    balance: Balance,
    turns: Vec<usize>,
    takes: Quantiles,
    is_a_cache: bool,
    cache: Cache,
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
        let pulls = plan
            .system
            .calls
            .iter()
            .any(|call| call.to == p && call.from.is_some_and(is_queue));
        Place {
            machines: (0..size.shards * size.copies).map(machine).collect(),
            copies: size.copies,
            balance: if pulls { Balance::LeastBusy } else { parts[p].balance },
            turns: vec![0; size.shards],
            takes: parts[p].takes.quantiles(),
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

    /// The machine for a request: where there is a choice, neither one that is known to be silent nor the one that was asked last.
    pub(super) fn choose(&mut self, shard: usize, copy: Option<usize>, last: Option<usize>, luck: Luck) -> usize {
        let (first, copies) = (shard * self.copies, self.copies);
        // The keys of a cache's machine that is known to be gone go to the others.
        if self.is_a_cache && self.machines[first].is_out {
            let mut others = (0..COMPARED).map(|i| luck.of(i).below(self.machines.len()));
            return others.find(|m| !self.machines[*m].is_out).unwrap_or(first);
        }
        if copy.is_some() || copies == 1 {
            return first + copy.unwrap_or(0);
        }
        let is_fit = |m: &usize| !self.machines[*m].is_out && Some(*m) != last;
        let mut drawn = (0..COMPARED).map(|i| first + luck.of(i).below(copies));
        let turn = self.turns[shard];
        let mut in_turn = (0..copies).map(|i| first + (turn + i) % copies).filter(is_fit);
        let chosen = match self.balance {
            Balance::AtRandom => drawn.find(is_fit),
            Balance::InTurn => in_turn.next(),
            Balance::LeastBusy => in_turn.take(COMPARED).min_by_key(|m| self.machines[*m].open),
        };
        let chosen = chosen.or(last).unwrap_or(first);
        self.turns[shard] = chosen - first + 1;
        chosen
    }

    /// So many slots more are in use from now on.
    fn hold(&mut self, more: f64, now: Time) {
        self.held += self.in_use * (now - self.counted).as_secs();
        (self.in_use, self.counted) = (self.in_use + more, now);
    }

    pub(super) fn measure(&mut self, level: &mut Level, now: Time) {
        self.hold(0.0, now);
        level.held = std::mem::take(&mut self.held);
        let at_machines: usize = self.machines.iter().map(|m| m.station.waiting() + m.held.len()).sum();
        level.waiting = (at_machines + self.backlog.len()) as f64;
        level.lacks = self.cache.lacks;
        level.oldest = self.backlog.front().map_or(0.0, |(came, _)| (now - *came).as_secs());
    }
}

impl World<'_> {
    pub(super) fn receive(&mut self, part: usize, machine: usize, ask: Key, luck: Luck, cx: &mut Cx<'_>) {
        let job = self.jobs.open(Job::new(part, machine, Some(ask), luck, cx.now()));
        self.places[part].machines[machine].open += 1;
        self.arrive(job, cx);
    }

    fn arrive(&mut self, key: Key, cx: &mut Cx<'_>) {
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
        place.hold(1.0, cx.now());
        let mut work = place.takes.at(job.luck.unit());
        if let Some(Ill::Slow(by)) = place.machines[job.machine].ill {
            work = work.scale(by);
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
            _ if draw(0) < part.errors => self.answer(key, false, cx),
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
        if self.places[part].under_way as f64 >= fetches / self.plan.scale.by {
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
            let item = self.jobs.open(Job::new(queue, 0, None, luck, came));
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
        } else if job.ask.is_some() {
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
        match (job.ask, self.system.parts[job.part].kind) {
            (Some(ask), _) => {
                place.machines[job.machine].open -= 1;
                self.hear(ask, is_served, job.stop, cx);
            }
            (None, Kind::Queue(promise)) => {
                place.under_way -= 1;
                let items = &mut self.levels[job.part].items;
                items.asked += 1.0;
                items.in_time += f64::from((cx.now() - job.came).as_secs() <= promise.within);
                self.give_out(job.part, cx);
            }
            (None, _) => unreachable!("only a queue has items"),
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
        self.places[part].hold(-1.0, cx.now());
        if size.rest > 0.0 {
            let rest = self.jobs.open(Job::new(part, machine, None, luck, cx.now()));
            after(size.rest * held.min(size.usual), RESTED, rest, cx);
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
            let is_late =
                system.parts[part].skips_late && jobs[*key].ask.is_some_and(|ask| asks.get_mut(ask).is_none());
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

    pub(super) fn strike(&mut self, cx: &mut Cx<'_>) {
        let Some((fault, _)) = self.plan.fault else { return };
        for (p, (place, part)) in self.places.iter_mut().zip(&self.system.parts).enumerate() {
            let (all, copies) = (place.machines.len(), place.copies);
            let is_struck = |m: usize| match fault.struck {
                Struck::Machines { part: one, count } => one == p && m < self.plan.scale.struck(part, p, count),
                // The copies of a shard stand apart; so do the machines of a cache, which has one copy of each.
                Struck::Shared(s) => {
                    let shared = &self.system.shared[s];
                    shared.parts.contains(&p) && if copies > 1 { m % copies } else { m }.is_multiple_of(shared.count)
                }
            };
            let struck: Vec<usize> = (0..all).filter(|m| is_struck(*m)).collect();
            struck.iter().for_each(|m| place.machines[*m].ill = Some(fault.is));
            if fault.is == Ill::Silent && !struck.is_empty() {
                after(part.noticed, NOTICE, Key::NONE, cx);
            }
        }
    }

    pub(super) fn notice(&mut self, now: Time) {
        let Some((_, slice)) = self.plan.fault else { return };
        let since = now - time(self.plan.slice * slice as f64);
        for (place, part) in self.places.iter_mut().zip(&self.system.parts) {
            let is_noticed = part.noticed.is_finite() && since >= time(part.noticed);
            let each = place.cache.hot / place.machines.len() as f64;
            for machine in &mut place.machines {
                if is_noticed && machine.ill == Some(Ill::Silent) && !std::mem::replace(&mut machine.is_out, true) {
                    place.cache.lacks = (place.cache.lacks + each).min(place.cache.hot);
                }
            }
        }
    }

    pub(super) fn heal(&mut self, cx: &mut Cx<'_>) {
        let mut held = Vec::new();
        for place in &mut self.places {
            let each = place.cache.hot / place.machines.len() as f64;
            for machine in &mut place.machines {
                let ill = machine.ill.take();
                if matches!(ill, Some(Ill::Silent | Ill::Empty)) {
                    place.cache.lacks = (place.cache.lacks + each).min(place.cache.hot);
                }
                machine.is_out = false;
                held.extend(machine.held.drain(..).map(|key| (key, ill)));
            }
        }
        for (key, ill) in held {
            match (ill, self.jobs[key].slot) {
                // Its connection is gone with the machine.
                (Some(Ill::Silent), _) => self.answer(key, false, cx),
                (_, Some(_)) => self.worked(key, cx),
                (_, None) => self.arrive(key, cx),
            }
        }
    }
}

impl Job {
    fn new(part: usize, machine: usize, ask: Option<Key>, luck: Luck, came: Time) -> Job {
        Job {
            part,
            machine,
            ask,
            luck,
            came,
            slot: None,
            is_a_fetch: false,
            step: 0,
            stop: Stop::default(),
        }
    }
}
