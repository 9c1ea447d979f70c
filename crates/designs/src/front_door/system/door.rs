//! The front door: balancers that take requests, ask their policies where to send each, and tell users what came back.

use super::measure::{SLICE, Slice, Totals};
use super::{Msg, System};
use crate::front_door::policy::{Choice, Counts, Policy, View};
use sim::parts::{Arrivals, Client, Next, RetryPolicy, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Stream, Time};

/// A request that was sent to a server.
struct Request {
    began: Time,
    balancer: usize,
    server: usize,
    judged: bool,
}

/// One balancer: what it knows of each server, and what decides for it.
struct Balancer {
    policy: Box<dyn Policy>,
    /// Requests that it sent and that are not answered, for each server.
    open: Vec<u32>,
    /// The same, as old as its policy sees it.
    seen: Vec<u32>,
    /// What came back.
    back: Vec<Window<Counts, 20>>,
    /// Picks at random: a stream of its own, so that picking changes no request's luck.
    random: Stream,
}

/// What a timer is for; the client has its own.
const ARRIVAL: u64 = 0;
const REFRESH: u64 = 1;
const RENEW: u64 = 2;
const END: u64 = 3;

/// All balancers.
pub struct Door {
    system: System,
    balancers: Vec<Balancer>,
    arrivals: Arrivals,
    gaps: Stream,
    seed: u64,
    /// Who waits for the servers.
    client: Client<Request>,
    arrived: u64,
    counts: Vec<Counts>,
    /// What was measured.
    pub(super) totals: Totals,
}

/// Requests draw from streams of this number and above.
const FIRST_REQUEST: u64 = 1 << 32;

impl Door {
    /// The balancers of a system, each with a fresh policy.
    pub(super) fn new(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> Door {
        let servers = system.servers as usize;
        let balancer = |number: u32| Balancer {
            policy: policy(),
            open: vec![0; servers],
            seen: vec![0; servers],
            back: vec![Window::new(system.window); servers],
            random: Stream::new(seed, u64::MAX - 1 - u64::from(number)),
        };
        Door {
            balancers: (0..system.balancers).map(balancer).collect(),
            arrivals: Arrivals::Steady { per_s: system.rate(), until: system.end },
            gaps: Stream::new(seed, u64::MAX),
            seed,
            client: Client::new(RetryPolicy::once(system.time_out)),
            arrived: 0,
            counts: vec![Counts::default(); servers],
            totals: Totals { runs: 1, sent: vec![0; servers], lost: vec![0; servers], ..Totals::default() },
            system: system.clone(),
        }
    }

    /// Lets policies that work with weights set them anew.
    fn refresh(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        for balancer in &mut self.balancers {
            for (counts, back) in self.counts.iter_mut().zip(&mut balancer.back) {
                *counts = back.sum(now);
            }
            let (counts, system) = (&self.counts, &self.system);
            let check = |server: usize| !(system.check_sees && system.struck(server as u32, now));
            balancer
                .policy
                .refresh(&View { now, open: &balancer.open, counts, check: &check });
        }
        cx.set_timer(self.system.refresh, REFRESH);
    }

    /// Renews what policies see of the open requests.
    fn renew(&mut self, cx: &mut Cx<Msg>) {
        if self.system.renewed > Time::ZERO {
            for balancer in &mut self.balancers {
                balancer.seen.copy_from_slice(&balancer.open);
            }
            cx.set_timer(self.system.renewed, RENEW);
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let mut luck = Stream::new(self.seed, FIRST_REQUEST + self.arrived);
        self.arrived += 1;
        // Three draws a request, whatever comes of it.
        let number = luck.below(0, self.system.balancers.into()) as usize;
        let work = luck.exponential(self.system.work);
        let luck = luck.unit();
        let judged = (self.system.judged.0..self.system.judged.1).contains(&now);
        self.slice(now).requests += 1;
        self.totals.requests += u64::from(judged);
        let balancer = &mut self.balancers[number];
        let fresh = self.system.renewed == Time::ZERO;
        let open = if fresh { &balancer.open } else { &balancer.seen };
        if balancer.policy.needs_counts() {
            for (counts, back) in self.counts.iter_mut().zip(&mut balancer.back) {
                *counts = back.sum(now);
            }
        }
        let check = |_: usize| true;
        let view = View { now, open, counts: &self.counts, check: &check };
        let Choice::Server(server) = balancer.policy.choose(&view, &mut balancer.random) else {
            self.totals.turned_away += u64::from(judged);
            return;
        };
        balancer.open[server] += 1;
        self.totals.sent[server] += u64::from(judged);
        let request = Request { began: now, balancer: number, server, judged };
        let key = self.client.begin(request, cx);
        cx.send(1 + server as Id, Msg::Ask { key, work, luck });
    }

    fn over(&mut self, request: Request, ending: Ending, now: Time) {
        let Request { began, balancer, server, judged } = request;
        let took = now - began;
        let balancer = &mut self.balancers[balancer];
        balancer.open[server] -= 1;
        let answered = ending == Ending::Answered;
        let one = Counts { answers: answered.into(), errors: (!answered).into(), time: took };
        balancer.back[server].count(now, |counts| counts.merge(&one));
        if answered {
            self.slice(began).answered += 1;
        }
        if !judged {
            return;
        }
        match ending {
            Ending::Answered => {
                self.totals.answered += 1;
                self.totals.users.record(took);
            }
            Ending::Failed => self.totals.errors += 1,
            Ending::TimedOut => self.totals.timed_out += 1,
        }
        self.totals.lost[server] += u64::from(!answered);
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.totals.slices, SLICE, at)
    }
}

impl Node for Door {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.end + self.system.time_out, END);
        self.refresh(cx);
        self.renew(cx);
        self.arrivals.schedule(&mut self.gaps, ARRIVAL, cx);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        // What comes after the time-out finds nobody.
        match msg {
            Msg::Answer(key) => {
                if let Some(request) = self.client.answered(key, cx) {
                    self.over(request, Ending::Answered, cx.now());
                }
            }
            Msg::Error(key) => {
                if let Next::GiveUp(request) = self.client.failed(key, cx) {
                    self.over(request, Ending::Failed, cx.now());
                }
            }
            Msg::Ask { .. } => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match tag {
            ARRIVAL => {
                self.arrive(cx);
                self.arrivals.schedule(&mut self.gaps, ARRIVAL, cx);
            }
            REFRESH => self.refresh(cx),
            RENEW => self.renew(cx),
            END => cx.stop(),
            tag => {
                if let Next::GiveUp(request) = self.client.timer(tag, cx) {
                    self.over(request, Ending::TimedOut, cx.now());
                }
            }
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Error(_))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { kind: "load balancer", waiting: self.client.waiting(), ..NodeView::of::<Door>() }
    }
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    Answered,
    Failed,
    TimedOut,
}
