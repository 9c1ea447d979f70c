//! The calling processes, which accept requests, send attempts and consult their policies.

use super::journal::{Entry, Movement, Stage, Step};
use super::measure::{IMMEDIATE_BACKOFF, SLICE, Slice, Totals};
use super::{Msg, System};
use crate::model::policy::{Answer, Counts, Failure, Gate, Next, Observation, Policy};
use design_kit::journal;
use sim::parts::{Arrivals, InFlight, Key, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Stream, Time, TimerId, secs};

/// The cap on attempts per request, whatever the policy decides.
pub(crate) const MAX_ATTEMPTS: u32 = 10;

/// The cap on the delay before a retry. Without it, a policy could postpone its load until after the run.
pub(crate) const MAX_BACKOFF: Time = secs(30);

/// A request in flight.
struct Request {
    /// Its number in order of arrival, for the journal.
    id: u64,
    arrived_at: Time,
    process: usize,
    shard: u32,
    is_shard_healthy: bool,
    /// Attempts in the current call from the layer above.
    tries: u32,
    /// Calls from the layer above so far.
    calls: u32,
    /// Attempts across all calls.
    attempt: u32,
    rng: Stream,
    timer: Option<TimerId>,
}

/// Timer kinds.
const ARRIVAL: u16 = 0;
const TIMEOUT: u16 = 1;
const RETRY: u16 = 2;
const END: u16 = 3;

/// How far back a policy's counters go.
pub(crate) const RECENT: Time = secs(10);

/// Counters for the last 10 s, which expire in steps of 500 ms.
pub(crate) type RecentCounts = Window<Counts, 20>;

sim::merge!(Counts { first_tries, retries, successes, failures });

/// One process.
struct Process {
    policy: Answer,
    all: RecentCounts,
    shards: Vec<RecentCounts>,
}

/// All processes.
pub struct Clients {
    system: System,
    processes: Vec<Process>,
    arrivals: Arrivals,
    arrival_rng: Stream,
    /// Supplies `random` to `may_send`. It is a separate stream so that it doesn't affect any request's random draws.
    gate_rng: Stream,
    seed: u64,
    requests: InFlight<Request>,
    arrived: u64,
    /// The measurements so far.
    pub(super) totals: Totals,
}

/// Each request has its own random stream, numbered from here.
const FIRST_REQUEST_STREAM: u64 = 1 << 32;

impl Clients {
    /// Creates the processes, each with a new instance of the policy.
    pub(super) fn new(system: &System, policy: &mut dyn FnMut() -> Answer, seed: u64) -> Clients {
        let process = |_| Process {
            policy: policy(),
            all: Window::new(RECENT),
            shards: vec![Window::new(RECENT); system.shards as usize],
        };
        Clients {
            processes: (0..system.processes).map(process).collect(),
            arrivals: Arrivals::Steady { per_s: system.rate, until: system.end },
            arrival_rng: Stream::new(seed, u64::MAX),
            gate_rng: Stream::new(seed, u64::MAX - 1),
            seed,
            requests: InFlight::default(),
            arrived: 0,
            totals: Totals { runs: 1, ..Totals::default() },
            system: system.clone(),
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let arrived_at = cx.now();
        let id = self.arrived;
        let mut rng = Stream::new(self.seed, FIRST_REQUEST_STREAM + id);
        self.arrived += 1;
        let process = rng.below(0, self.system.processes.into()) as usize;
        let shard = rng.below(0, self.system.shards.into()) as u32;
        let is_shard_healthy = !self.system.dead_shard || shard != self.system.dead_shard_number;
        let slice = self.slice(arrived_at);
        slice.requests += 1;
        slice.to_healthy_shards += u64::from(is_shard_healthy);
        let request = Request {
            id,
            arrived_at,
            process,
            shard,
            is_shard_healthy,
            tries: 0,
            calls: 1,
            attempt: 0,
            rng,
            timer: None,
        };
        let key = self.requests.open(request);
        self.record(key, arrived_at, || Step::Arrived { shard, is_shard_healthy });
        self.attempt(key, cx);
    }

    /// The input to the request's policy.
    fn observation(&mut self, key: Key, failure: Failure, now: Time, random: f64) -> Observation {
        let request = &self.requests[key];
        let process = &mut self.processes[request.process];
        Observation {
            tries: request.tries,
            failure,
            waited: now - request.arrived_at,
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

    #[inline(always)]
    fn record(&self, key: Key, now: Time, step: impl FnOnce() -> Step) {
        journal::record(now, || Entry::Request(self.requests[key].id, step()));
    }

    fn policy(&mut self, key: Key) -> &mut dyn Policy {
        &mut *self.processes[self.requests[key].process].policy
    }

    /// Sends an attempt, if the policy allows it.
    fn attempt(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let random = self.gate_rng.unit();
        let observation = self.observation(key, Failure::None, now, random);
        let Request { is_shard_healthy, attempt, arrived_at, .. } = self.requests[key];
        if self.policy(key).may_send(&observation) == Gate::Reject {
            self.record(key, now, || Step::Rejected(observation));
            if attempt == 0 {
                let slice = self.slice(now);
                slice.rejected_locally += 1;
                slice.healthy_rejected_locally += u64::from(is_shard_healthy);
            } else {
                self.slice(now).rejected_retries += 1;
            }
            self.requests.close(key);
            return;
        }
        if attempt == 0 {
            self.slice(now).first_attempts += 1;
            self.count(key, now, |c| c.first_tries += 1);
        } else {
            self.slice(now).retries += 1;
            self.slice(arrived_at).retries_of_arrivals += 1;
        }
        let system = &self.system;
        let request = &mut self.requests[key];
        request.tries += 1;
        request.attempt += 1;
        journal::record(now, || Movement { key, stage: Stage::Sent { request: request.id } });
        request.timer = Some(cx.set_timer(system.timeout, key.tag(TIMEOUT)));
        // Always draw three numbers, so that a request's nth attempt is the same under every policy.
        let lost = request.rng.chance(system.lost);
        let failing = request.rng.chance(system.error_rate_at(now));
        let work = request.rng.exponential(system.service_time);
        self.totals.most_attempts = self.totals.most_attempts.max(request.tries);
        if !lost {
            let work = (!failing && is_shard_healthy).then_some(work);
            cx.send(system.server_of(request.shard), Msg::Request { key, work });
        }
    }

    fn succeeded(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let now = cx.now();
        self.count(key, now, |c| c.successes += 1);
        self.slice(now).goodput += 1;
        let observation = self.observation(key, Failure::None, now, 0.0);
        self.policy(key).on_success(&observation);
        self.record(key, now, || Step::Responded);
        let arrived_at = self.requests[key].arrived_at;
        if now - arrived_at <= self.system.user_deadline {
            self.slice(arrived_at).succeeded += 1;
            if (self.system.measured_period.0..self.system.measured_period.1).contains(&arrived_at) {
                self.totals.latencies.record(now - arrived_at);
            }
        }
        self.requests.close(key);
    }

    fn failed(&mut self, key: Key, failure: Failure, cx: &mut Cx<Msg>) {
        let now = cx.now();
        self.count(key, now, |c| c.failures += 1);
        self.slice(now).queue_full += u64::from(failure == Failure::Refused);
        let observation = self.observation(key, failure, now, cx.rng().unit());
        let next = self.policy(key).on_failure(&observation);
        self.record(key, now, || Step::Failed(observation, next));
        let request = &mut self.requests[key];
        match next {
            Next::Retry(after) if request.attempt < MAX_ATTEMPTS => {
                self.count(key, now, |c| c.retries += 1);
                self.totals.immediate_retries += u64::from(after < IMMEDIATE_BACKOFF);
                cx.set_timer(after.min(MAX_BACKOFF), key.tag(RETRY));
            }
            _ if request.calls < self.system.calls => {
                // The layer above doesn't know about the earlier attempts, and starts again.
                request.calls += 1;
                request.tries = 0;
                cx.set_timer(Time::ZERO, key.tag(RETRY));
            }
            _ => {
                self.record(key, now, || Step::Abandoned);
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
        let last_deadline = self.system.end + self.system.user_deadline;
        cx.set_timer(last_deadline + self.system.follow_up, Key::NONE.tag(END));
        self.arrivals
            .schedule(&mut self.arrival_rng, Key::NONE.tag(ARRIVAL), cx);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        let Msg::Response(key, failure) = msg else { return };
        // Ignore the response to an attempt that has timed out.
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
                self.arrivals
                    .schedule(&mut self.arrival_rng, Key::NONE.tag(ARRIVAL), cx);
            }
            (TIMEOUT, key) => {
                let request = &mut self.requests[key];
                request.timer = None;
                journal::record(cx.now(), || Movement { key, stage: Stage::TimedOut });
                if self.system.cancels_queued {
                    cx.send(self.system.server_of(request.shard), Msg::Cancel(key));
                }
                self.failed(key, Failure::TimedOut, cx);
            }
            // A new key makes responses to earlier attempts stale.
            (RETRY, key) => {
                let key = self.requests.renew(key);
                self.attempt(key, cx);
            }
            _ => cx.stop(),
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Response(_, Some(_)))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { waiting: self.requests.len(), ..NodeView::of::<Clients>() }
    }
}
