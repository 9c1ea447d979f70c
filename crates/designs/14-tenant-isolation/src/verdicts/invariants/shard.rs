//! A coarse model of one shard, whose queues hold what the policy has admitted. It costs far fewer calls than the
//! whole fleet.
//!
//! It differs from the [simulator](crate::model::system) in these ways:
//!
//! - The neighbours share both workers, as in fixed shards. With shuffle shards, most have another worker to turn to.
//! - The other six workers aren't modelled, and always have room.
//! - Outside an incident, the backlogs are made up, and every request takes the mean service time.
//! - A request's outcome is decided when it is routed, so it succeeds even if its worker crashes before running it.
//! - The router sees a crash at once.
//! - Most incidents route only a sample of requests between their first and last seconds. Meanwhile, the
//!   queues can barely grow and, if the tenant has traffic of its own, the neighbours send nothing.
//! - The queues are emptied, and crashed workers restarted, between incidents.
//!
//! The `coarse_model` test compares the two models on floods, an import and an overload.

use crate::model::policy::{Answer, Request, Route, TENANT_IDS, Worker};
use crate::model::system::{SERVICE_TIME, TIMEOUT};
use sim::{Stream, Time, ms, secs};
use std::collections::VecDeque;

/// Two workers' share of the regular tenants. Their IDs follow the tenant's, and the remaining IDs follow theirs.
const NEIGHBOURS: u64 = 42;
/// The time between a regular tenant's requests.
pub(super) const REGULAR_INTERVAL: Time = ms(300);
/// The time between the sampled requests of a tenant that is being served.
pub(super) const SAMPLE_INTERVAL: Time = secs(10);
/// The most requests in flight at a lightly loaded worker.
const LIGHT_LOAD: u64 = 2;
/// How far a queue may grow during a sample, beyond its length when every request was routed.
const QUEUE_SWING: usize = 10;

fn id_after(tenant: usize, offset: u64) -> usize {
    (tenant + offset as usize) % TENANT_IDS
}

/// The tenant that causes the `nth` incident on another shard.
pub(super) fn other_offender(tenant: usize, nth: u64) -> usize {
    id_after(tenant, NEIGHBOURS + 2 + nth % (TENANT_IDS as u64 - NEIGHBOURS - 2))
}

/// A tenant that takes no part in any incident.
pub(super) fn bystander(tenant: usize) -> usize {
    id_after(tenant, NEIGHBOURS + 1)
}

/// What one tenant and its neighbours send, in requests/s.
#[derive(Clone, Copy)]
pub(super) struct Traffic {
    pub(super) tenant: usize,
    pub(super) rate: u64,
    pub(super) is_poison: bool,
    pub(super) regular_rate: u64,
}

/// What a request does to the worker that gets it.
#[derive(Clone, Copy)]
enum Payload {
    Work(Time),
    Poison,
}

/// One call to the policy.
#[derive(Clone, Copy)]
pub(super) struct Decision {
    pub(super) request: Request,
    pub(super) route: Route,
    /// Whether it joined a queue that completes it within the timeout.
    is_in_time: bool,
}

impl Decision {
    /// The healthy worker in the shard that gets the request, if one does.
    pub(super) fn worker(&self) -> Option<Worker> {
        match self.route {
            Route::First => Some(self.request.first),
            Route::Second => Some(self.request.second),
            Route::Elsewhere | Route::Reject => None,
        }
        .filter(|worker| worker.up)
    }

    /// Whether the request completes within the timeout. The workers outside the shard are assumed to have room.
    pub(super) fn succeeds(&self) -> bool {
        self.is_in_time || (self.route == Route::Elsewhere && !(self.request.first.up && self.request.second.up))
    }
}

struct Queue {
    up: bool,
    /// Each request's tenant and remaining work. The first is running.
    requests: VecDeque<(usize, Time)>,
    /// The sum of that work.
    work: Time,
    by_tenant: [u32; TENANT_IDS],
}

impl Queue {
    const IDLE: Queue = Queue { up: true, requests: VecDeque::new(), work: Time::ZERO, by_tenant: [0; TENANT_IDS] };

    fn reset(&mut self, up: bool) {
        while !self.requests.is_empty() {
            self.complete_one();
        }
        self.up = up;
    }

    fn push(&mut self, tenant: usize, work: Time) {
        self.requests.push_back((tenant, work));
        self.work += work;
        self.by_tenant[tenant] += 1;
    }

    fn complete_one(&mut self) {
        if let Some((tenant, work)) = self.requests.pop_front() {
            self.work -= work;
            self.by_tenant[tenant] -= 1;
        }
    }

    fn run_for(&mut self, mut time: Time) {
        while let Some((_, work)) = self.requests.front_mut() {
            if *work > time {
                *work -= time;
                self.work -= time;
                return;
            }
            time -= *work;
            self.complete_one();
        }
    }

    fn seen_by(&self, tenant: usize) -> Worker {
        Worker {
            up: self.up,
            in_flight: self.requests.len() as u32,
            tenant_in_flight: self.by_tenant[tenant],
        }
    }
}

/// In an incident, arrivals are Poisson and service times exponential, as in the simulator. More even traffic would
/// seldom reach a tight limit.
pub(super) struct Shard {
    pub(super) now: Time,
    random: Stream,
    policy: Answer,
    queues: [Queue; 2],
}

impl Shard {
    pub(super) fn new(policy: Answer, seed: u64) -> Shard {
        Shard { now: Time::ZERO, random: Stream::new(seed, 0), policy, queues: [Queue::IDLE; 2] }
    }

    /// Empties the queues, and restarts any worker that poison has crashed.
    pub(super) fn restart(&mut self, is_worker_down: bool) {
        self.queues[0].reset(true);
        self.queues[1].reset(!is_worker_down);
    }

    /// Routes every request until `end`.
    pub(super) fn route_until(&mut self, end: Time, traffic: Traffic) -> Vec<Decision> {
        let mut decisions = Vec::new();
        while self.now < end {
            decisions.push(self.next_request(traffic));
        }
        decisions
    }

    /// Routes one of the incident's requests every `interval`, while the workers advance as if they were consecutive.
    pub(super) fn sample_until(&mut self, end: Time, interval: Time, traffic: Traffic) -> Vec<Decision> {
        let regular_rate = if traffic.rate == 0 { traffic.regular_rate } else { 0 };
        // A policy that limits rates admits every sample, but wouldn't let the queues grow if it saw every request.
        let longest = self.longest_queue() + QUEUE_SWING;
        let mut decisions = Vec::new();
        while self.now < end {
            let next = self.now + interval;
            decisions.push(self.next_request(Traffic { regular_rate, ..traffic }));
            if self.longest_queue() > longest {
                self.queues.iter_mut().for_each(Queue::complete_one);
            }
            self.now = self.now.max(next.min(end));
        }
        decisions
    }

    /// Routes a harmless request from a tenant whose workers are up and lightly loaded.
    pub(super) fn ordinary_request(&mut self, tenant: usize) -> Decision {
        let backlogs = [(); 2].map(|()| self.random.below(0, LIGHT_LOAD + 1));
        self.refill(tenant, backlogs, false);
        self.route(tenant, 0, Payload::Work(SERVICE_TIME))
    }

    /// Routes a sample of a tenant's ordinary requests, or all of them while they fail, in case each extends a penalty.
    pub(super) fn behave_for(&mut self, tenant: usize, duration: Time) {
        let end = self.now + duration;
        while self.now < end {
            let is_served = self.ordinary_request(tenant).succeeds();
            self.now = end.min(self.now + if is_served { SAMPLE_INTERVAL } else { REGULAR_INTERVAL });
        }
    }

    /// Routes `count` simultaneous requests from a tenant whose neighbours have these backlogs on healthy workers.
    pub(super) fn burst(
        &mut self,
        tenant: usize,
        count: usize,
        backlogs: [u64; 2],
        is_worker_down: bool,
    ) -> Vec<Decision> {
        self.refill(tenant, backlogs, is_worker_down);
        (0..count)
            .map(|_| self.route(tenant, 0, Payload::Work(SERVICE_TIME)))
            .collect()
    }

    fn refill(&mut self, tenant: usize, backlogs: [u64; 2], is_worker_down: bool) {
        self.restart(is_worker_down);
        for (queue, backlog) in self.queues.iter_mut().zip(backlogs).filter(|(queue, _)| queue.up) {
            (1..=backlog).for_each(|offset| queue.push(id_after(tenant, offset), SERVICE_TIME));
        }
    }

    fn longest_queue(&self) -> usize {
        self.queues[0].requests.len().max(self.queues[1].requests.len())
    }

    fn next_request(&mut self, Traffic { tenant, rate, is_poison, regular_rate }: Traffic) -> Decision {
        let first = self.random.below(0, 2) as usize;
        let work = Payload::Work(self.random.exponential(SERVICE_TIME));
        let decision = if self.random.below(0, rate + regular_rate) < rate {
            self.route(tenant, first, if is_poison { Payload::Poison } else { work })
        } else {
            let neighbour = id_after(tenant, self.random.below(1, NEIGHBOURS + 1));
            self.route(neighbour, first, work)
        };
        let gap = self.random.exponential(secs(1) / (rate + regular_rate));
        self.now += gap;
        self.queues.iter_mut().for_each(|queue| queue.run_for(gap));
        decision
    }

    /// Calls the policy, with the queue at index `first` as the request's first worker.
    fn route(&mut self, tenant: usize, first: usize, payload: Payload) -> Decision {
        let second = 1 - first;
        let seen = |index: usize| self.queues[index].seen_by(tenant);
        let request = Request { tenant, now: self.now, first: seen(first), second: seen(second) };
        let mut decision = Decision { request, route: self.policy.route(&request), is_in_time: false };
        if decision.worker().is_some() {
            let queue = &mut self.queues[if decision.route == Route::First { first } else { second }];
            match payload {
                Payload::Poison => queue.reset(false),
                Payload::Work(work) => {
                    queue.push(tenant, work);
                    decision.is_in_time = queue.work <= TIMEOUT;
                }
            }
        }
        decision
    }
}
