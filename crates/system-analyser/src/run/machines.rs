//! Simulates the server side: load balancing, worker pools, caches and queues.

use super::injection::Target;
use super::world::{Cx, REDELIVER, REJECTED, RESTED, Rng, WORKED, World, after};
use super::{Delay, Metrics, Plan};
use crate::description::{Balance, FaultKind, Kind, time};
use sim::parts::{Cache, Key};
use sim::{Arrival, Discipline, Quantiles, Station, Time};
use std::collections::VecDeque;

/// The latency of a rejection, and the delay before a failed item is redelivered, in seconds.
const ERROR: f64 = 0.001;
const REDELIVERY: f64 = 1.0;
/// The maximum number of replicas that the load balancer considers.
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

/// A request at a component, or an item that a queue has delivered.
pub(super) struct Job {
    part: usize,
    machine: usize,
    origin: Origin,
    rng: Rng,
    came: Time,
    /// When it acquired a worker.
    pub(super) slot: Option<Time>,
    /// Whether it is an in-flight cache miss.
    is_fetch: bool,
    /// The index of the next step.
    step: usize,
    delay: Delay,
}

pub(super) struct Machine {
    station: Station<Key>,
    /// In-flight requests.
    open: usize,
    pub(super) fault: Option<FaultKind>,
    /// Whether callers have detected that it is down.
    pub(super) is_ejected: bool,
    /// Jobs that arrived or finished while it was frozen or down.
    pub(super) held: Vec<Key>,
}

/// A component's simulated state. Machines are ordered by shard, followed by any faulty twins.
pub(super) struct PartState {
    pub(super) machines: Vec<Machine>,
    pub(super) copies: usize,
    pub(super) target: Target,
    /// The mean time for which a worker waits for downstream calls, which filler jobs do not make.
    downstream: Time,
    balance: Balance,
    turns: Vec<usize>,
    takes: Quantiles,
    pub(super) is_cache: bool,
    pub(super) cache: Cache,
    /// A queue's items, with their arrival times.
    backlog: VecDeque<(Time, Rng)>,
    /// A cache's in-flight fetches, or a queue's in-flight items.
    in_flight: usize,
    /// Busy workers, their integral over this slice, and when that was last updated.
    in_use: f64,
    held: f64,
    counted: Time,
}

impl PartState {
    pub(super) fn new(plan: &Plan<'_>, p: usize) -> PartState {
        let (parts, size) = (&plan.system.parts, &plan.scale.sizes[p]);
        let is_queue = |p: usize| matches!(parts[p].kind, Kind::Queue(_));
        let waiting = if is_queue(p) { usize::MAX } else { size.waiting };
        let machine = |_| Machine {
            station: Station::new(size.slots, waiting, Discipline::Fifo),
            open: 0,
            fault: None,
            is_ejected: false,
            held: Vec::new(),
        };
        // Consumers pull items when they have a free worker.
        let pulls = plan.system.is_consumer(p);
        let (target, takes) = (Target::of(plan, p), parts[p].takes.quantiles());
        PartState {
            machines: (0..target.machines()).map(machine).collect(),
            target,
            downstream: time((size.held - takes.mean().as_secs()).max(0.0)),
            copies: size.copies,
            balance: if pulls {
                Balance::LeastConnections
            } else {
                parts[p].balance
            },
            turns: vec![0; size.shards],
            takes,
            is_cache: matches!(parts[p].kind, Kind::Cache { .. }),
            cache: match parts[p].kind {
                Kind::Cache { hits, hot, .. } => Cache::warm(hits, hot / plan.scale.by),
                _ => Cache::warm(0.0, 0.0),
            },
            backlog: VecDeque::new(),
            in_flight: 0,
            in_use: 0.0,
            held: 0.0,
            counted: Time::ZERO,
        }
    }

    /// Picks the machine for a request and advances the round robin.
    pub(super) fn route(&mut self, shard: Shard, copy: Option<usize>, last: Option<usize>, rng: Rng) -> usize {
        let chosen = self.choose(shard, copy, last, rng);
        if copy.is_none() {
            self.turns[shard.index] = chosen % self.copies + 1;
        }
        self.target.resolve(chosen, shard.is_exposed)
    }

    /// The faulty twin, if any, that an unexposed request would have reached had it been exposed.
    pub(super) fn filler_for(&self, shard: Shard, copy: Option<usize>, last: Option<usize>, rng: Rng) -> Option<usize> {
        if shard.is_exposed {
            return None;
        }
        let chosen = self.choose(Shard { is_exposed: true, ..shard }, copy, last, rng);
        Some(self.target.resolve(chosen, true)).filter(|twin| *twin != chosen)
    }

    /// Applies the load-balancing policy. If possible, avoids machines known to be down and the one tried `last`.
    fn choose(&self, shard: Shard, copy: Option<usize>, last: Option<usize>, rng: Rng) -> usize {
        let (first, copies) = (shard.index * self.copies, self.copies);
        let resolve = |m: usize| self.target.resolve(m, shard.is_exposed);
        let is_ejected = |m: usize| self.machines[resolve(m)].is_ejected;
        // The other cache nodes take over the keys of a node that is known to be down.
        if self.is_cache && is_ejected(first) {
            let mut others = (0..COMPARED).map(|i| rng.of(i).below(self.target.originals()));
            return others.find(|m| !is_ejected(*m)).unwrap_or(first);
        }
        if copy.is_some() || copies == 1 {
            return first + copy.unwrap_or(0);
        }
        let is_fit = |m: &usize| !is_ejected(*m) && Some(resolve(*m)) != last;
        let mut drawn = (0..COMPARED).map(|i| first + rng.of(i).below(copies));
        let turn = self.turns[shard.index];
        let mut in_turn = (0..copies).map(|i| first + (turn + i) % copies).filter(is_fit);
        let chosen = match self.balance {
            Balance::Random => drawn.find(is_fit),
            Balance::RoundRobin => in_turn.next(),
            Balance::LeastConnections => in_turn.take(COMPARED).min_by_key(|m| self.machines[resolve(*m)].open),
        };
        chosen
            .or_else(|| (first..first + copies).find(|m| !is_ejected(*m)))
            .unwrap_or(first)
    }

    /// Adjusts the number of busy workers.
    fn hold(&mut self, more: f64, now: Time) {
        self.held += self.in_use * (now - self.counted).as_secs();
        (self.in_use, self.counted) = (self.in_use + more, now);
    }

    pub(super) fn measure(&mut self, sample: &mut Metrics, now: Time) {
        self.hold(0.0, now);
        sample.held = std::mem::take(&mut self.held);
        let waiting = |machines: &[Machine]| {
            machines
                .iter()
                .map(|m| m.station.waiting() + m.held.len())
                .sum::<usize>() as f64
        };
        let (originals, twins) = self.machines.split_at(self.target.originals());
        sample.waiting = waiting(originals) + self.target.exposure * waiting(twins) + self.backlog.len() as f64;
        sample.lacks = self.cache.lacks;
        sample.oldest = self.backlog.front().map_or(0.0, |(came, _)| (now - *came).as_secs());
    }
}

impl World<'_> {
    pub(super) fn receive(&mut self, part: usize, machine: usize, origin: Origin, rng: Rng, cx: &mut Cx<'_>) {
        let job = self.jobs.open(Job::new(part, machine, origin, rng, cx.now()));
        self.states[part].machines[machine].open += 1;
        self.arrive(job, cx);
    }

    pub(super) fn arrive(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, machine, .. } = self.jobs[key];
        let machine = &mut self.states[part].machines[machine];
        let is_broken = machine.is_ejected || matches!(machine.fault, Some(FaultKind::Failing(_)));
        match machine.fault {
            _ if is_broken && matches!(self.system.parts[part].kind, Kind::Cache { .. }) => self.fetch(key, cx),
            Some(FaultKind::Failing(takes)) => _ = after(takes, REJECTED, key, cx),
            _ if is_broken => _ = after(ERROR, REJECTED, key, cx),
            Some(FaultKind::Silent | FaultKind::Frozen) => machine.held.push(key),
            _ => match machine.station.arrive(key) {
                Arrival::Start(key) => self.begin(key, cx),
                Arrival::Queued => {}
                Arrival::Rejected(key) => _ = after(ERROR, REJECTED, key, cx),
            },
        }
    }

    fn begin(&mut self, key: Key, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        let state = &mut self.states[job.part];
        let mut work = state.takes.at(job.rng.unit());
        if let Some(FaultKind::Slow(by)) = state.machines[job.machine].fault {
            work = work.scale(by);
        }
        if job.is_filler() {
            work += state.downstream;
        } else {
            state.hold(1.0, cx.now());
        }
        let delay =
            |is_queueing, span: Time| Delay { part: job.part as u16, is_queueing, seconds: span.as_secs() as f32 };
        job.delay = delay(false, work).or(delay(true, cx.now() - job.came));
        job.slot = Some(cx.now());
        cx.set_timer(work, key.tag(WORKED));
    }

    /// Handles the end of a job's service time.
    pub(super) fn worked(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part: p, machine, rng, .. } = self.jobs[key];
        let (part, state) = (&self.system.parts[p], &mut self.states[p]);
        let machine = &mut state.machines[machine];
        if matches!(machine.fault, Some(FaultKind::Silent | FaultKind::Frozen)) {
            return machine.held.push(key);
        }
        let draw = |n: usize| rng.of(0).of(n).unit();
        match part.kind {
            _ if self.jobs[key].is_filler() || draw(0) < part.errors => self.respond(key, false, cx),
            Kind::Cache { .. } if draw(1) < state.cache.hit_rate() => self.respond(key, true, cx),
            Kind::Cache { .. } => {
                self.leave(key, cx);
                self.fetch(key, cx);
            }
            Kind::Queue(_) => {
                let has_room = state.backlog.len() < self.plan.scale.sizes[p].waiting.max(1);
                if has_room {
                    state.backlog.push_back((cx.now(), rng));
                    self.deliver(p, cx);
                }
                self.respond(key, has_room, cx);
            }
            _ => self.resume(key, cx),
        }
    }

    fn fetch(&mut self, key: Key, cx: &mut Cx<'_>) {
        let part = self.jobs[key].part;
        let Kind::Cache { fetches, .. } = self.system.parts[part].kind else {
            unreachable!("only a cache fetches")
        };
        if self.jobs[key].is_filler() || self.states[part].in_flight as f64 >= fetches / self.plan.scale.by {
            after(ERROR, REJECTED, key, cx);
            return;
        }
        self.states[part].in_flight += 1;
        self.jobs[key].is_fetch = true;
        self.resume(key, cx);
    }

    /// Delivers items, up to the consumer's number of workers.
    fn deliver(&mut self, queue: usize, cx: &mut Cx<'_>) {
        let call = &self.system.calls[self.system.parts[queue].steps[0].calls[0]];
        let size = &self.plan.scale.sizes[call.to];
        while self.states[queue].in_flight < size.slots.saturating_mul(size.shards * size.copies) {
            let Some((came, rng)) = self.states[queue].backlog.pop_front() else {
                break;
            };
            self.states[queue].in_flight += 1;
            let item = self.jobs.open(Job::new(queue, 0, Origin::Internal, rng, came));
            self.resume(item, cx);
        }
    }

    /// Takes the next step that has a call for this request.
    fn resume(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, rng, step: next, .. } = self.jobs[key];
        for (i, step) in self.system.parts[part].steps.iter().enumerate().skip(next) {
            self.jobs[key].step = i + 1;
            if self.step(step, key, rng.of(i + 1), cx) {
                return;
            }
        }
        self.respond(key, true, cx);
    }

    pub(super) fn step_ends(&mut self, key: Key, is_served: bool, delay: Delay, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        job.delay = job.delay.or(delay);
        if is_served {
            self.resume(key, cx);
        } else if matches!(job.origin, Origin::Call(_)) {
            self.respond(key, false, cx);
        } else {
            let queue = job.part;
            after(REDELIVERY, REDELIVER, key, cx);
            self.states[queue].in_flight -= 1;
            self.deliver(queue, cx);
        }
    }

    /// Returns a failed item to the front of its queue.
    pub(super) fn redeliver(&mut self, key: Key, cx: &mut Cx<'_>) {
        let Job { part, came, rng, .. } = self.jobs.close(key).expect("an item returns once");
        self.states[part].backlog.push_front((came, rng.of(0).of(3)));
        self.deliver(part, cx);
    }

    pub(super) fn respond(&mut self, key: Key, is_served: bool, cx: &mut Cx<'_>) {
        self.leave(key, cx);
        let job = self.jobs.close(key).expect("a job is answered once");
        let state = &mut self.states[job.part];
        if job.is_fetch {
            state.in_flight -= 1;
            if is_served && !state.machines[job.machine].is_ejected && job.rng.of(0).of(2).unit() < state.cache.fills()
            {
                state.cache.fill();
            }
        }
        match (job.origin, self.system.parts[job.part].kind) {
            (Origin::Filler { .. }, _) => state.machines[job.machine].open -= 1,
            (Origin::Call(request), _) => {
                state.machines[job.machine].open -= 1;
                self.on_response(request, is_served, job.delay, cx);
            }
            (Origin::Internal, Kind::Queue(promise)) => {
                state.in_flight -= 1;
                let items = &mut self.metrics[job.part].items;
                items.total += 1.0;
                items.in_time += f64::from((cx.now() - job.came).as_secs() <= promise.within);
                self.deliver(job.part, cx);
            }
            (Origin::Internal, _) => unreachable!("only a queue has items"),
        }
    }

    /// Releases a job's worker, if it has one.
    fn leave(&mut self, key: Key, cx: &mut Cx<'_>) {
        let job = &mut self.jobs[key];
        let (Some(since), Job { part, machine, rng, .. }) = (job.slot.take(), &*job) else {
            return;
        };
        let (part, machine, rng) = (*part, *machine, *rng);
        let (held, size) = ((cx.now() - since).as_secs(), &self.plan.scale.sizes[part]);
        if !job.is_filler() {
            self.states[part].hold(-1.0, cx.now());
        }
        if size.rest > 0.0 {
            // The cap keeps a stall from being followed by an equally long idle period.
            let rest = self.jobs.open(Job::new(part, machine, Origin::Internal, rng, cx.now()));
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
        let World { jobs, requests, states, system, .. } = self;
        let Machine { station, open, .. } = &mut states[part].machines[machine];
        let next = station.leave_in_time(|key| {
            let is_late = system.parts[part].skips_late
                && match jobs[*key].origin {
                    Origin::Call(request) => requests.get_mut(request).is_none(),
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

    fn new(part: usize, machine: usize, origin: Origin, rng: Rng, came: Time) -> Job {
        Job {
            part,
            machine,
            origin,
            rng,
            came,
            slot: None,
            is_fetch: false,
            step: 0,
            delay: Delay::default(),
        }
    }
}
