//! The router and the replicas, as nodes of the simulator.

use super::engine::{Engine, Request, Steps};
use super::journal::Entry;
use super::measure::{Outcomes, Recorder};
use crate::model::policy::{Action, Answer, Replica};
use crate::model::setup::{OUTPUT_TOKENS, Setup};
use design_kit::journal;
use sim::parts::Arrivals;
use sim::{Cx, Id, Node, NodeView, Time, TimerId};
use std::cell::RefCell;
use std::rc::Rc;

const ROUTER: Id = 0;

pub(super) fn node_of(replica: usize) -> Id {
    replica as Id + 1
}

/// The nodes share this state, because the brief gives the router an exact, current view of every replica.
pub(super) struct Fleet {
    pub(super) setup: Setup,
    /// `None` while a replica is down.
    pub(super) engines: Vec<Option<Engine>>,
    pub(super) recorder: Recorder,
}

pub(super) struct Router {
    pub(super) policy: Answer,
    pub(super) arrivals: Arrivals,
    pub(super) hot_tenant: usize,
    pub(super) output_spread: u64,
    /// Added to the ids that the policy sees, so that the seed decides which tenants hash to the same replica.
    pub(super) first_tenant_id: usize,
    /// What the policy sees. It is kept only to save an allocation for each request.
    pub(super) live: Vec<Replica>,
}

impl Router {
    fn schedule_arrival(&self, cx: &mut Cx<'_, ()>) {
        if let Some(gap) = self.arrivals.next(cx.now(), cx.rng()) {
            cx.set_timer(gap, 0);
        }
    }

    fn draw_request(&self, setup: &Setup, cx: &mut Cx<'_, ()>) -> Request {
        let any_tenant = cx.rng().below(0, setup.tenants as u64) as usize;
        let is_hot = cx.rng().unit() < setup.hot_share && cx.now() >= setup.warm_up;
        Request {
            arrived: cx.now(),
            tenant: if is_hot { self.hot_tenant } else { any_tenant },
            output_tokens: cx.rng().below(
                OUTPUT_TOKENS - self.output_spread,
                OUTPUT_TOKENS + self.output_spread + 1,
            ),
        }
    }

    fn arrive(&mut self, fleet: &mut Fleet, cx: &mut Cx<'_, ()>) {
        let Fleet { setup, engines, recorder } = fleet;
        let request = self.draw_request(setup, cx);
        self.schedule_arrival(cx);
        let observe = |(id, engine): (usize, &Option<Engine>)| Some(engine.as_ref()?.observe(id, request.tenant));
        self.live.clear();
        self.live.extend(engines.iter().enumerate().filter_map(observe));
        let live = &self.live;
        let tenant = self.first_tenant_id + request.tenant;
        let action = self.policy.route(tenant, live);
        journal::record(request.arrived, || Entry::Routed {
            tenant,
            replicas: live.clone(),
            action,
        });
        let chosen = live.iter().find(|replica| action == Action::Send(replica.id));
        recorder.route(&request, live, chosen);
        if let Some(replica) = chosen {
            engines[replica.id]
                .as_mut()
                .expect("the replica is live")
                .queue
                .push_back(request);
            cx.send(node_of(replica.id), ());
        } else {
            recorder.totals.misrouted += u64::from(action != Action::Reject);
            recorder.record(&request, Outcomes { rejected: 1, ..Outcomes::default() });
        }
    }
}

struct InProgress {
    since: Time,
    steps: Steps,
    timer: TimerId,
}

/// Drives one replica's engine.
pub(super) struct Server {
    id: usize,
    min_step: Time,
    in_progress: Option<InProgress>,
}

impl Server {
    pub(super) fn new(id: usize, min_step: Time) -> Server {
        Server { id, min_step, in_progress: None }
    }

    /// Makes the engine look at its queue as soon as the current step ends.
    fn wake(&mut self, fleet: &mut Fleet, cx: &mut Cx<'_, ()>) {
        let Some(InProgress { since, steps, timer }) = &mut self.in_progress else {
            return self.step(fleet, cx);
        };
        let started = (cx.now() - *since).as_ns() / steps.step_duration.as_ns() + 1;
        if started < steps.count {
            steps.count = started;
            cx.cancel(*timer);
            *timer = cx.set_timer(*since + steps.step_duration * started - cx.now(), 0);
        }
    }

    fn step(&mut self, fleet: &mut Fleet, cx: &mut Cx<'_, ()>) {
        let engine = fleet.engines[self.id].as_mut().expect("a crashed node gets no events");
        if let Some(InProgress { steps, .. }) = self.in_progress {
            engine.advance(steps.count, |finished| {
                fleet.recorder.complete(&finished, cx.now());
                cx.send(ROUTER, ());
            });
        }
        let since = cx.now();
        let next = engine.begin(since);
        self.in_progress =
            next.map(|steps| InProgress { since, steps, timer: cx.set_timer(steps.step_duration * steps.count, 0) });
    }

    fn crash(&mut self, fleet: &mut Fleet) {
        self.in_progress = None;
        if let Some(engine) = fleet.engines[self.id].take() {
            for request in engine.batch.iter().map(|running| &running.request).chain(&engine.queue) {
                fleet
                    .recorder
                    .record(request, Outcomes { lost: 1, ..Outcomes::default() });
            }
        }
    }
}

pub(super) enum Role {
    Router(Router),
    Server(Server),
}

pub(crate) struct Machine {
    pub(super) role: Role,
    pub(super) fleet: Rc<RefCell<Fleet>>,
}

impl Node for Machine {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        let fleet = &mut *self.fleet.borrow_mut();
        match &self.role {
            Role::Router(router) => router.schedule_arrival(cx),
            Role::Server(server) => fleet.engines[server.id] = Some(Engine::new(fleet.setup, server.min_step)),
        }
    }

    fn message(&mut self, _: Id, (): (), cx: &mut Cx<'_, ()>) {
        if let Role::Server(server) = &mut self.role {
            server.wake(&mut self.fleet.borrow_mut(), cx);
        }
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        let fleet = &mut *self.fleet.borrow_mut();
        match &mut self.role {
            Role::Router(router) => router.arrive(fleet, cx),
            Role::Server(server) => server.step(fleet, cx),
        }
    }

    fn crash(&mut self) {
        if let Role::Server(server) = &mut self.role {
            server.crash(&mut self.fleet.borrow_mut());
        }
    }

    fn look(&self, _: Time) -> NodeView {
        let Role::Server(server) = &self.role else {
            return NodeView::of::<Router>();
        };
        let fleet = self.fleet.borrow();
        let (busy, waiting) = fleet.engines[server.id]
            .as_ref()
            .map_or((0, 0), |e| (e.batch.len(), e.queue.len()));
        NodeView { doing: "in the batch", busy, waiting, ..NodeView::of::<Replica>() }
    }
}
