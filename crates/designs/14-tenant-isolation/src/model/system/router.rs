//! The router, which also generates the tenants' requests and measures their outcomes.

use super::config::{Fault, Plan, SERVICE_TIME, System, TENANTS, TIMEOUT};
use super::journal::{Entry, Routing, Start};
use super::server::{Job, Message};
use super::totals::{Outcomes, Totals};
use crate::model::layout::{Layout, Shard, WORKERS};
use crate::model::policy::{Answer, Request, Route, TENANT_IDS, Worker};
use design_kit::journal;
use sim::parts::slice_at;
use sim::{Cx, Id, Node, Time, secs};

const REGULAR_ARRIVAL: u64 = 0;
const NEW_ARRIVAL: u64 = 1;
const END: u64 = 2;
pub(crate) const SLO_PERCENT: u64 = 99;
pub(crate) const DEGRADED_PERCENT: u64 = 95;
pub(crate) const STARVED_PERCENT: u64 = 40;

/// The router's record of one worker.
#[derive(Clone)]
struct Backend {
    up: bool,
    in_flight: u32,
    by_tenant: [u32; TENANT_IDS],
    /// The part of `by_tenant` that arrived during the measured period.
    measured: [u32; TENANT_IDS],
    work: Time,
}

impl Backend {
    const IDLE: Backend = Backend {
        up: true,
        in_flight: 0,
        by_tenant: [0; TENANT_IDS],
        measured: [0; TENANT_IDS],
        work: Time::ZERO,
    };

    fn seen_by(&self, tenant: usize) -> Worker {
        Worker { up: self.up, in_flight: self.in_flight, tenant_in_flight: self.by_tenant[tenant] }
    }

    fn is_dominated_by_a_new_tenant(&self, new_tenants: usize) -> bool {
        self.by_tenant[TENANTS..][..new_tenants]
            .iter()
            .any(|count| 2 * count > self.in_flight)
    }
}

pub(crate) struct Router {
    system: System,
    plan: Plan,
    policy: Answer,
    backends: Vec<Backend>,
    by_tenant: Vec<Outcomes>,
    // Boxed so that this node is about as small as the workers.
    totals: Box<Totals>,
}

impl Router {
    pub(super) fn new(system: System, plan: Plan, policy: Answer) -> Router {
        Router {
            system,
            plan,
            policy,
            backends: vec![Backend::IDLE; WORKERS],
            by_tenant: vec![Outcomes::default(); TENANT_IDS],
            totals: Box::new(Totals {
                runs: 1,
                tenants: TENANTS as u64,
                duration: system.duration,
                ..Totals::default()
            }),
        }
    }

    pub(super) fn totals(&self) -> Totals {
        let mut totals = (*self.totals).clone();
        let (regular, new) = self.by_tenant.split_at(TENANTS);
        for (tenant, shard) in regular.iter().zip(&self.plan.shards) {
            let has_worker = shard.iter().any(|worker| self.backends[*worker].up);
            totals.starved_tenants +=
                u64::from(has_worker && 100 * tenant.succeeded < STARVED_PERCENT * tenant.arrived);
            totals.regular.merge(tenant);
            totals.tenants_missing_slo += u64::from(100 * tenant.succeeded < SLO_PERCENT * tenant.arrived);
            totals.degraded_tenants += u64::from(100 * tenant.succeeded < DEGRADED_PERCENT * tenant.arrived);
        }
        new.iter().for_each(|tenant| totals.new.merge(tenant));
        let successes = new[..self.system.count].iter().map(|tenant| tenant.succeeded);
        totals.fewest_new_successes = successes.min().unwrap_or(0);
        for backend in self.backends.iter().filter(|backend| backend.up) {
            totals.work += backend.work;
            totals.capacity += self.system.duration;
        }
        totals
    }

    fn healthy(&self) -> impl Iterator<Item = usize> + Clone {
        (0..WORKERS).filter(|worker| self.backends[*worker].up)
    }

    /// The two workers to offer the policy. In a shared pool, they can be any healthy ones.
    fn candidates(&self, tenant: usize, draw: f64) -> Shard {
        let [a, b] = self.plan.shards[tenant];
        if self.system.layout == Layout::Shared {
            let skipped = (draw * self.healthy().count() as f64) as usize;
            let mut healthy = self.healthy().cycle().skip(skipped);
            [a, b].map(|fallback| healthy.next().unwrap_or(fallback))
        } else if draw < 0.5 {
            [a, b]
        } else {
            [b, a]
        }
    }

    fn arrive(&mut self, tenant: usize, cx: &mut Cx<'_, Message>) {
        // Make the same draws whatever happens to the request, so that every policy sees the same workload.
        let job = Job { tenant, arrived: cx.now(), work: cx.rng().exponential(SERVICE_TIME) };
        let shard = self.candidates(tenant, cx.rng().unit());
        let seen = |worker: usize| self.backends[worker].seen_by(tenant);
        let (first, second) = (seen(shard[0]), seen(shard[1]));
        let request = Request { tenant: self.plan.ids[tenant], now: job.arrived, first, second };
        let route = self.policy.route(&request);
        let target = self.target(route, shard);
        journal::record(job.arrived, || {
            let new_in_flight = shard.map(|worker| self.backends[worker].by_tenant[TENANTS..].iter().sum());
            Entry::Routed(Routing { tenant, shard, request, route, target, new_in_flight })
        });
        self.totals.left_healthy_shard += u64::from(route == Route::Elsewhere && first.up && second.up);
        self.record_arrival(job, shard, route, target.is_some());
        if let Some(worker) = target {
            let backend = &mut self.backends[worker];
            backend.in_flight += 1;
            backend.by_tenant[tenant] += 1;
            backend.measured[tenant] += u32::from(job.arrived >= self.plan.start);
            let is_poison = tenant >= TENANTS && self.system.fault == Fault::Poison;
            cx.send(
                worker as Id + 1,
                if is_poison {
                    Message::Poison
                } else {
                    Message::Request(job)
                },
            );
        }
    }

    /// The healthy worker that a route leads to, if any.
    fn target(&self, route: Route, shard: Shard) -> Option<usize> {
        let worker = match route {
            Route::First => shard[0],
            Route::Second => shard[1],
            Route::Elsewhere => {
                let outside = self.healthy().filter(|worker| !shard.contains(worker));
                outside.min_by_key(|worker| self.backends[*worker].in_flight)?
            }
            Route::Reject => return None,
        };
        self.backends[worker].up.then_some(worker)
    }

    fn record_arrival(&mut self, job: Job, shard: Shard, route: Route, admitted: bool) {
        if job.tenant < TENANTS {
            slice_at(&mut self.totals.timeline, secs(1), job.arrived).arrived += 1;
        }
        if job.arrived < self.plan.start {
            return;
        }
        let (first, second) = (&self.backends[shard[0]], &self.backends[shard[1]]);
        let any = |test: &dyn Fn(&Backend) -> bool| u64::from(test(first) || test(second));
        let outcomes = &mut self.by_tenant[job.tenant];
        outcomes.arrived += 1;
        if admitted {
            outcomes.admitted += 1;
        } else if route == Route::Reject {
            outcomes.shed += any(&|backend| backend.up);
            outcomes.shed_while_idle += any(&|backend| backend.up && backend.in_flight == 0);
            outcomes.crowded_out += any(&|backend| backend.is_dominated_by_a_new_tenant(self.system.count));
        } else {
            outcomes.misrouted += any(&|backend| backend.up);
        }
    }

    fn complete(&mut self, worker: usize, job: Job, now: Time) {
        journal::record(now, || Entry::Responded { worker });
        let (backend, measured) = (&mut self.backends[worker], job.arrived >= self.plan.start);
        backend.in_flight -= 1;
        backend.by_tenant[job.tenant] -= 1;
        backend.measured[job.tenant] -= u32::from(measured);
        if (self.plan.start..self.plan.end).contains(&now) {
            backend.work += job.work.min(now - self.plan.start);
        }
        let latency = now - job.arrived;
        if latency > TIMEOUT {
            return;
        }
        self.by_tenant[job.tenant].succeeded += u64::from(measured);
        if job.tenant < TENANTS {
            slice_at(&mut self.totals.timeline, secs(1), job.arrived).succeeded += 1;
            if measured {
                self.totals.latencies.record(latency);
            }
        }
    }

    fn mark_down(&mut self, worker: usize) {
        for (outcomes, lost) in self.by_tenant.iter_mut().zip(self.backends[worker].measured) {
            outcomes.lost += u64::from(lost);
        }
        self.backends[worker] = Backend { up: false, ..Backend::IDLE };
        self.totals.crashed += 1;
    }
}

impl Node for Router {
    type Msg = Message;

    fn start(&mut self, cx: &mut Cx<'_, Message>) {
        journal::record(cx.now(), || {
            let Plan { start, end, ids, shards, .. } = &self.plan;
            Entry::Started(Start { period: *start..*end, ids: ids.clone(), shards: shards.clone() })
        });
        cx.set_timer(Time::ZERO, REGULAR_ARRIVAL);
        if self.system.new_rate() > 0.0 {
            cx.set_timer(self.plan.start, NEW_ARRIVAL);
        }
        // Anything that is still queued by then has timed out.
        cx.set_timer(self.plan.end + TIMEOUT, END);
    }

    fn message(&mut self, from: Id, message: Message, cx: &mut Cx<'_, Message>) {
        let worker = from as usize - 1;
        match message {
            Message::Response(job) if self.backends[worker].up => self.complete(worker, job, cx.now()),
            Message::ConnectionReset => {
                journal::record(cx.now(), || Entry::Crashed { worker });
                self.mark_down(worker);
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Message>) {
        let (first, count, rate) = match tag {
            REGULAR_ARRIVAL => (0, TENANTS, self.system.regular_rate()),
            NEW_ARRIVAL => (TENANTS, self.system.count, self.system.new_rate()),
            _ => return cx.stop(),
        };
        let tenant = first + cx.rng().below(0, count as u64) as usize;
        self.arrive(tenant, cx);
        let gap = cx.rng().exponential(Time::from_ms_f64(1e3 / rate));
        if cx.now() + gap < self.plan.end {
            cx.set_timer(gap, tag);
        }
    }
}
