//! The processes: they take requests, send tries, wait for them, and ask their policies what to do when one fails.

use super::measure::{AT_ONCE, SLICE, Slice, Totals};
use super::{Msg, System};
use crate::retry_storm::policy::{Answer, Counts, Failure, Gate, Next, Policy, Seen};
use sim::parts::{Arrivals, InFlight, Key, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Stream, Time, TimerId, secs};

/// The most tries of one request, whatever its policy says.
const MOST_TRIES: u32 = 10;

/// The shard that can be dead.
const DEAD_SHARD: u32 = 0;

/// A request and what became of it so far.
struct Request {
    began: Time,
    process: usize,
    shard: u32,
    /// Does it need a shard that is not dead?
    good: bool,
    /// Tries of this call.
    tries: u32,
    /// Calls so far: the caller of the process may ask again.
    calls: u32,
    /// Tries over all calls.
    attempt: u32,
    luck: Stream,
    timer: Option<TimerId>,
}

/// Kinds of timers.
const ARRIVAL: u16 = 0;
const TIME_OUT: u16 = 1;
const RETRY: u16 = 2;
const END: u16 = 3;

/// Counts over the last ten seconds, forgotten half a second at a time.
type TenSeconds = Window<Counts, 20>;

sim::merge!(Counts { first_tries, retries, successes, failures });

/// One process.
struct Process {
    policy: Answer,
    all: TenSeconds,
    shards: Vec<TenSeconds>,
}

/// All processes.
pub struct Clients {
    system: System,
    processes: Vec<Process>,
    arrivals: Arrivals,
    gaps: Stream,
    /// What policies see as `random` before a try; a stream of its own, so that asking changes no request's luck.
    gates: Stream,
    seed: u64,
    requests: InFlight<Request>,
    arrived: u64,
    /// What was measured.
    pub(super) totals: Totals,
}

/// Requests draw from streams of this number and above.
const FIRST_REQUEST: u64 = 1 << 32;

impl Clients {
    /// The processes of a system, each with a fresh policy.
    pub(super) fn new(system: &System, policy: &mut dyn FnMut() -> Answer, seed: u64) -> Clients {
        let process = |_| Process {
            policy: policy(),
            all: Window::new(secs(10)),
            shards: vec![Window::new(secs(10)); system.shards as usize],
        };
        Clients {
            processes: (0..system.processes).map(process).collect(),
            arrivals: Arrivals::Steady { per_s: system.rate, until: system.end },
            gaps: Stream::new(seed, u64::MAX),
            gates: Stream::new(seed, u64::MAX - 1),
            seed,
            requests: InFlight::default(),
            arrived: 0,
            totals: Totals { runs: 1, ..Totals::default() },
            system: system.clone(),
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let began = cx.now();
        let mut luck = Stream::new(self.seed, FIRST_REQUEST + self.arrived);
        self.arrived += 1;
        let process = luck.below(0, self.system.processes.into()) as usize;
        let shard = luck.below(0, self.system.shards.into()) as u32;
        let good = !self.system.dead_shard || shard != DEAD_SHARD;
        let slice = self.slice(began);
        slice.requests += 1;
        slice.good += u64::from(good);
        let request = Request { began, process, shard, good, tries: 0, calls: 1, attempt: 0, luck, timer: None };
        let key = self.requests.open(request);
        self.attempt(key, cx);
    }

    /// What the request's policy sees.
    fn seen(&mut self, key: Key, failure: Failure, now: Time, random: f64) -> Seen {
        let request = &self.requests[key];
        let process = &mut self.processes[request.process];
        Seen {
            tries: request.tries,
            failure,
            waited: now - request.began,
            now,
            shard: request.shard,
            random,
            process: process.all.sum(now),
            this_shard: process.shards[request.shard as usize].sum(now),
        }
    }

    fn count(&mut self, key: Key, now: Time, change: impl Fn(&mut Counts)) {
        let request = &self.requests[key];
        let process = &mut self.processes[request.process];
        process.all.count(now, &change);
        process.shards[request.shard as usize].count(now, &change);
    }

    fn policy(&mut self, key: Key) -> &mut dyn Policy {
        &mut *self.processes[self.requests[key].process].policy
    }

    /// Sends a try, if the policy lets it.
    fn attempt(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let random = self.gates.unit();
        let seen = self.seen(key, Failure::None, now, random);
        let Request { good, attempt, .. } = self.requests[key];
        if self.policy(key).may_send(&seen) == Gate::Reject {
            if attempt == 0 {
                let slice = self.slice(now);
                slice.held_back += 1;
                slice.good_held_back += u64::from(good);
            } else {
                self.slice(now).refused_retries += 1;
            }
            self.requests.close(key);
            return;
        }
        if attempt == 0 {
            self.slice(now).first_tries += 1;
            self.count(key, now, |c| c.first_tries += 1);
        } else {
            self.slice(now).retries += 1;
        }
        let system = &self.system;
        let request = &mut self.requests[key];
        request.tries += 1;
        request.attempt += 1;
        request.timer = Some(cx.set_timer(system.time_out, key.tag(TIME_OUT)));
        // Three draws a try, whatever comes of it; a request's n-th try has the same luck under every policy.
        let lost = request.luck.chance(system.lost);
        let failing = request.luck.chance(system.failing);
        let work = request.luck.exponential(system.work);
        self.totals.most_tries = self.totals.most_tries.max(request.tries);
        if !lost {
            let work = (!failing && good).then_some(work);
            cx.send(system.server_of(request.shard), Msg::Ask { key, work });
        }
    }

    fn succeeded(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let now = cx.now();
        self.count(key, now, |c| c.successes += 1);
        self.slice(now).useful += 1;
        let seen = self.seen(key, Failure::None, now, 0.0);
        self.policy(key).on_success(&seen);
        let began = self.requests[key].began;
        if now - began <= self.system.patience {
            self.slice(began).succeeded += 1;
            if (self.system.judged.0..self.system.judged.1).contains(&began) {
                self.totals.users.record(now - began);
            }
        }
        self.requests.close(key);
    }

    fn failed(&mut self, key: Key, failure: Failure, cx: &mut Cx<Msg>) {
        let now = cx.now();
        self.count(key, now, |c| c.failures += 1);
        self.slice(now).queue_full += u64::from(failure == Failure::Refused);
        let seen = self.seen(key, failure, now, cx.rng().unit());
        let next = self.policy(key).on_failure(&seen);
        let request = &mut self.requests[key];
        match next {
            Next::Retry(after) if request.attempt < MOST_TRIES => {
                self.count(key, now, |c| c.retries += 1);
                self.totals.at_once += u64::from(after < AT_ONCE);
                cx.set_timer(after, key.tag(RETRY));
            }
            _ if request.calls < self.system.calls => {
                // The caller does not know what was tried for it, and begins anew.
                request.calls += 1;
                request.tries = 0;
                cx.set_timer(Time::ZERO, key.tag(RETRY));
            }
            _ => {
                self.requests.close(key);
            }
        }
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.totals.slices, SLICE, at)
    }
}

impl Node for Clients {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        // After this nothing can be of use to a user.
        cx.set_timer(self.system.end + self.system.patience, Key::NONE.tag(END));
        self.arrivals.schedule(&mut self.gaps, Key::NONE.tag(ARRIVAL), cx);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Back(key, failure) = msg else { return };
        // An answer to a try that has timed out finds nobody.
        let Some(timer) = self.requests.get_mut(key).and_then(|request| request.timer.take()) else {
            return;
        };
        cx.cancel(timer);
        match failure {
            None => self.succeeded(key, cx),
            Some(failure) => self.failed(key, failure, cx),
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match Key::of(tag) {
            (ARRIVAL, _) => {
                self.arrive(cx);
                self.arrivals.schedule(&mut self.gaps, Key::NONE.tag(ARRIVAL), cx);
            }
            (TIME_OUT, key) => {
                let request = &mut self.requests[key];
                request.timer = None;
                if self.system.withdraw {
                    cx.send(self.system.server_of(request.shard), Msg::Withdraw(key));
                }
                self.failed(key, Failure::TimedOut, cx);
            }
            // Whoever answers an earlier try is too late now.
            (RETRY, key) => {
                let key = self.requests.renew(key);
                self.attempt(key, cx);
            }
            _ => cx.stop(),
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Back(_, Some(_)))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { waiting: self.requests.len(), ..NodeView::of::<Clients>() }
    }
}
