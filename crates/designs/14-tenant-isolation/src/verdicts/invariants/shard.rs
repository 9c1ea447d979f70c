//! A coarse model of one shard, whose queues hold what the policy has admitted. It costs far fewer calls than the
//! whole fleet.
//!
//! It differs from the [simulator](crate::model::system) in these ways:
//!
//! - The neighbours share both workers, as in fixed shards. With shuffle shards, most have another worker to turn to.
//! - The other six workers aren't modelled, and always have room.
//! - Every request takes the mean service time, and arrivals are more even than Poisson.
//! - A request's outcome is decided when it is routed, so it succeeds even if its worker crashes before running it.
//! - The router sees a crash at once.
//! - Most incidents route only a sample of requests between their first and last seconds. Meanwhile, the
//!   queues can barely grow and, if the tenant has traffic of its own, the neighbours send nothing.
//! - The queues are emptied, and crashed workers restarted, between incidents.
//!
//! The `coarse_model` test compares the two models on one flood.

use crate::model::policy::{Answer, Request, Route, TENANT_IDS, Worker};
use crate::model::system::{SERVICE_TIME, TIMEOUT};
use sim::{Stream, Time, ms, ns, secs};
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

/// One call to the policy.
#[derive(Clone, Copy)]
pub(super) struct Decision {
    pub(super) request: Request,
    pub(super) route: Route,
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
        match self.worker() {
            Some(worker) => SERVICE_TIME * u64::from(worker.in_flight) < TIMEOUT,
            None => self.route == Route::Elsewhere && !(self.request.first.up && self.request.second.up),
        }
    }
}

struct Queue {
    up: bool,
    tenants: VecDeque<usize>,
    by_tenant: [u32; TENANT_IDS],
}

impl Queue {
    fn new(up: bool) -> Queue {
        Queue { up, tenants: VecDeque::new(), by_tenant: [0; TENANT_IDS] }
    }

    fn push(&mut self, tenant: usize) {
        self.tenants.push_back(tenant);
        self.by_tenant[tenant] += 1;
    }

    fn complete_one(&mut self) {
        if let Some(tenant) = self.tenants.pop_front() {
            self.by_tenant[tenant] -= 1;
        }
    }

    fn seen_by(&self, tenant: usize) -> Worker {
        Worker {
            up: self.up,
            in_flight: self.tenants.len() as u32,
            tenant_in_flight: self.by_tenant[tenant],
        }
    }
}

/// Requests take exactly the mean service time, and arrive fairly evenly, so that a short period is enough to judge.
pub(super) struct Shard {
    pub(super) now: Time,
    random: Stream,
    policy: Answer,
    queues: [Queue; 2],
    /// The time that the workers have spent on their current requests.
    progress: Time,
}

impl Shard {
    pub(super) fn new(policy: Answer, seed: u64) -> Shard {
        let queues = [true; 2].map(Queue::new);
        Shard { now: Time::ZERO, random: Stream::new(seed, 0), policy, queues, progress: Time::ZERO }
    }

    /// Empties the queues, and restarts any worker that poison has crashed.
    pub(super) fn restart(&mut self, is_worker_down: bool) {
        self.queues = [true, !is_worker_down].map(Queue::new);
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
        self.route(tenant, 0, false)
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
        (0..count).map(|_| self.route(tenant, 0, false)).collect()
    }

    fn refill(&mut self, tenant: usize, backlogs: [u64; 2], is_worker_down: bool) {
        self.restart(is_worker_down);
        for (queue, backlog) in self.queues.iter_mut().zip(backlogs).filter(|(queue, _)| queue.up) {
            (1..=backlog).for_each(|offset| queue.push(id_after(tenant, offset)));
        }
    }

    fn longest_queue(&self) -> usize {
        self.queues[0].tenants.len().max(self.queues[1].tenants.len())
    }

    fn next_request(&mut self, Traffic { tenant, rate, is_poison, regular_rate }: Traffic) -> Decision {
        let first = self.random.below(0, 2) as usize;
        let decision = if self.random.below(0, rate + regular_rate) < rate {
            self.route(tenant, first, is_poison)
        } else {
            let neighbour = id_after(tenant, self.random.below(1, NEIGHBOURS + 1));
            self.route(neighbour, first, false)
        };
        let mean = (secs(1) / (rate + regular_rate)).as_ns();
        let gap = ns(self.random.below(mean / 2, mean * 3 / 2));
        self.now += gap;
        self.progress += gap;
        while self.progress >= SERVICE_TIME {
            self.progress -= SERVICE_TIME;
            self.queues.iter_mut().for_each(Queue::complete_one);
        }
        decision
    }

    /// Calls the policy, with the queue at index `first` as the request's first worker.
    fn route(&mut self, tenant: usize, first: usize, is_poison: bool) -> Decision {
        let workers = [first, 1 - first].map(|index| self.queues[index].seen_by(tenant));
        let request = Request { tenant, now: self.now, first: workers[0], second: workers[1] };
        let decision = Decision { request, route: self.policy.route(&request) };
        if decision.worker().is_some() {
            let queue = &mut self.queues[if decision.route == Route::First {
                first
            } else {
                1 - first
            }];
            if is_poison {
                *queue = Queue::new(false);
            } else {
                queue.push(tenant);
            }
        }
        decision
    }
}
