//! The load balancers, which send each request to the server that their policy picks and record the outcome.

use super::journal::Entry;
use super::measure::{SLICE, Slice, Totals};
use super::{Msg, System};
use crate::model::policy::{Choice, Counts, Policy, View};
use design_kit::journal;
use sim::parts::{Arrivals, Client, Next, RetryPolicy, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Stream, Time};

/// A request that was sent to a server.
struct Request {
    began: Time,
    balancer: usize,
    server: usize,
    is_measured: bool,
}

/// One load balancer, with its policy and its view of each server.
struct Balancer {
    policy: Box<dyn Policy>,
    /// Its in-flight requests to each server.
    in_flight: Vec<u32>,
    /// The in-flight counts at the last refresh, which may be stale.
    stale_in_flight: Vec<u32>,
    /// Each server's recent responses.
    responses: Vec<Window<Counts, 20>>,
    /// The policy's own random stream, so that its choices don't affect the workload.
    random: Stream,
}

/// Timer tags. The client uses its own.
const ARRIVAL: u64 = 0;
const REFRESH: u64 = 1;
const REFRESH_COUNTS: u64 = 2;
const END: u64 = 3;

/// All of the load balancers, as one node.
pub struct LoadBalancers {
    system: System,
    balancers: Vec<Balancer>,
    arrivals: Arrivals,
    gaps: Stream,
    seed: u64,
    /// Tracks the requests in flight and their timeouts.
    client: Client<Request>,
    arrived: u64,
    counts: Vec<Counts>,
    pub(super) totals: Totals,
}

/// The first of the random streams that requests use.
const FIRST_REQUEST: u64 = 1 << 32;

impl LoadBalancers {
    /// Creates the load balancers, each with its own instance of the policy.
    pub(super) fn new(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> LoadBalancers {
        let servers = system.servers as usize;
        let balancer = |number: u32| Balancer {
            policy: policy(),
            in_flight: vec![0; servers],
            stale_in_flight: vec![0; servers],
            responses: vec![Window::new(system.window); servers],
            random: Stream::new(seed, u64::MAX - 1 - u64::from(number)),
        };
        LoadBalancers {
            balancers: (0..system.balancers).map(balancer).collect(),
            arrivals: Arrivals::Steady { per_s: system.rate(), until: system.end },
            gaps: Stream::new(seed, u64::MAX),
            seed,
            client: Client::new(RetryPolicy::once(system.timeout)),
            arrived: 0,
            counts: vec![Counts::default(); servers],
            totals: Totals { runs: 1, sent: vec![0; servers], failures: vec![0; servers], ..Totals::default() },
            system: system.clone(),
        }
    }

    /// The first load balancer's counts of requests in flight and recent errors at a server.
    pub(crate) fn in_flight_and_errors(&self, server: usize, now: Time) -> (u32, u32) {
        let balancer = &self.balancers[0];
        (
            balancer.in_flight[server],
            balancer.responses[server].clone().sum(now).errors,
        )
    }

    /// Lets weighted policies update their weights.
    fn refresh(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        for balancer in &mut self.balancers {
            for (counts, responses) in self.counts.iter_mut().zip(&mut balancer.responses) {
                *counts = responses.sum(now);
            }
            let (counts, system) = (&self.counts, &self.system);
            let check = |server: usize| !(system.fails_health_check && system.is_faulty(server as u32, now));
            balancer
                .policy
                .refresh(&View { now, in_flight: &balancer.in_flight, counts, check: &check });
        }
        cx.set_timer(self.system.refresh, REFRESH);
    }

    /// Refreshes the in-flight counts that policies see.
    fn refresh_counts(&mut self, cx: &mut Cx<Msg>) {
        if self.system.count_refresh > Time::ZERO {
            for balancer in &mut self.balancers {
                balancer.stale_in_flight.copy_from_slice(&balancer.in_flight);
            }
            cx.set_timer(self.system.count_refresh, REFRESH_COUNTS);
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let mut random = Stream::new(self.seed, FIRST_REQUEST + self.arrived);
        self.arrived += 1;
        // Make the same three draws for every request, whatever its outcome.
        let number = random.below(0, self.system.balancers.into()) as usize;
        let work = random.exponential(self.system.service_time);
        let failure_draw = random.unit();
        let is_measured = (self.system.measured_period.0..self.system.measured_period.1).contains(&now);
        self.slice(now).requests += 1;
        self.totals.requests += u64::from(is_measured);
        let balancer = &mut self.balancers[number];
        let fresh = self.system.count_refresh == Time::ZERO;
        let in_flight = if fresh {
            &balancer.in_flight
        } else {
            &balancer.stale_in_flight
        };
        if balancer.policy.needs_counts() {
            for (counts, responses) in self.counts.iter_mut().zip(&mut balancer.responses) {
                *counts = responses.sum(now);
            }
        }
        let check = |_: usize| true;
        let view = View { now, in_flight, counts: &self.counts, check: &check };
        let Choice::Server(server) = balancer.policy.choose(&view, &mut balancer.random) else {
            journal::record(now, || Entry::Rejected);
            self.totals.rejected += u64::from(is_measured);
            return;
        };
        balancer.in_flight[server] += 1;
        self.totals.sent[server] += u64::from(is_measured);
        let request = Request { began: now, balancer: number, server, is_measured };
        let key = self.client.begin(request, cx);
        cx.send(1 + server as Id, Msg::Request { key, work, failure_draw });
    }

    fn complete(&mut self, request: Request, outcome: Outcome, now: Time) {
        let Request { began, balancer, server, is_measured } = request;
        let took = now - began;
        journal::record(now, || Entry::Completed { began, server, outcome });
        let balancer = &mut self.balancers[balancer];
        balancer.in_flight[server] -= 1;
        let answered = outcome == Outcome::Succeeded;
        let one = Counts { answers: answered.into(), errors: (!answered).into(), time: took };
        balancer.responses[server].count(now, |counts| counts.merge(&one));
        if answered {
            self.slice(began).succeeded += 1;
        }
        if !is_measured {
            return;
        }
        match outcome {
            Outcome::Succeeded => {
                self.totals.answered += 1;
                self.totals.latencies.record(took);
            }
            Outcome::Failed => self.totals.errors += 1,
            Outcome::TimedOut => self.totals.timed_out += 1,
        }
        self.totals.failures[server] += u64::from(!answered);
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.totals.slices, SLICE, at)
    }
}

impl Node for LoadBalancers {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.end + self.system.timeout, END);
        self.refresh(cx);
        self.refresh_counts(cx);
        self.arrivals.schedule(&mut self.gaps, ARRIVAL, cx);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        // The client ignores responses that arrive after the timeout.
        match msg {
            Msg::Response(key) => {
                if let Some(request) = self.client.answered(key, cx) {
                    self.complete(request, Outcome::Succeeded, cx.now());
                }
            }
            Msg::Error(key) => {
                if let Next::GiveUp(request) = self.client.failed(key, cx) {
                    self.complete(request, Outcome::Failed, cx.now());
                }
            }
            Msg::Request { .. } => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match tag {
            ARRIVAL => {
                self.arrive(cx);
                self.arrivals.schedule(&mut self.gaps, ARRIVAL, cx);
            }
            REFRESH => self.refresh(cx),
            REFRESH_COUNTS => self.refresh_counts(cx),
            END => cx.stop(),
            tag => {
                if let Next::GiveUp(request) = self.client.timer(tag, cx) {
                    self.complete(request, Outcome::TimedOut, cx.now());
                }
            }
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Error(_))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { kind: "load balancer", waiting: self.client.waiting(), ..NodeView::of::<LoadBalancers>() }
    }
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Succeeded,
    Failed,
    TimedOut,
}
