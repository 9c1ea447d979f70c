//! The servers of a made-up case. Their requests are counted in bulk.
//!
//! Each server's arrivals and requests in flight are Poisson counts. Without that noise, identical servers would stay
//! in step, whereas real weights eject them at different times, and oscillate if they follow the requests in flight.
//!
//! Compared with the simulator, this model:
//!
//! - Advances a second at a time, so faults start and statistics expire only on whole seconds.
//! - Has no random service times. A server queues only above its capacity, and the requests that it gets in one
//!   second all have the same latency, so they all time out or none does.
//! - Spreads a trickle of requests evenly.
//! - Estimates the mean number of requests in flight from their latency.
//! - Has no background errors, and no server that fails only some of its requests.
//! - Empties a faulty server's queue when the fault ends.
//! - Weighs healthy servers only every [`ROUND_PERIOD`] seconds for most of a long fault.
//!
//! The `coarse_model` test compares a failing server's share of the requests in the two models.

use crate::model::policy::{Answer, Counts, View};
use crate::model::rules::{effective_weight, weight_inputs};
use crate::model::system::journal::Weighed;
use sim::{Stream, Time, ms, secs};
use std::ops::Range;

pub(super) const SERVERS: usize = 20;
/// Requests per second.
const RATE: f64 = 960.0;
/// The highest rate, in requests per second, that counts as a trickle.
const MAX_TRICKLE: f64 = 5.0;
const WORKERS: u64 = 8;
/// The seconds that an answer's statistics cover.
const WINDOW: usize = 10;
/// The seconds between whole rounds of calls, for most of a long fault. An answer that collects a round at a time
/// relies on those, and the 60 calls for three servers between them keep one that counts to 20 in step. One that uses
/// rounds as its clock sees 90 minutes in a day, so a timer of an hour expires.
pub(super) const ROUND_PERIOD: u64 = 21;
/// The time that an answer gets to adjust, with whole rounds of calls, before and after those that are sampled.
const ADJUSTMENT: Time = secs(300);

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Symptom {
    FailsFast {
        check_ok: bool,
    },
    Hangs {
        check_ok: bool,
    },
    /// Takes four times as long.
    Slow,
}

/// A call for a server's weight.
#[derive(Clone, Copy)]
pub(super) struct Decision {
    pub(super) at: Time,
    pub(super) weighed: Weighed,
    /// The requests that the server got in the following second.
    pub(super) sent: u32,
}

#[derive(Default)]
pub(super) struct Server {
    pub(super) symptom: Option<Symptom>,
    weight: f64,
    /// The fraction of a request that rounding a trickle has left over.
    owed: f64,
    /// Requests that wait for a worker.
    queued: u32,
    /// Requests that will time out in the next second.
    timing_out: u32,
    /// The total latency of the last second's other requests.
    total_latency: Time,
    /// The requests that completed in each of the last seconds.
    recent: [Counts; WINDOW],
    /// The requests that it got in the latest [`Cluster::run`].
    sent: u32,
    /// The last of the calls in that run that gave it the most requests.
    pub(super) busiest: Option<Decision>,
    /// The last call that changed its weight while it had a fault.
    pub(super) changed: Option<Decision>,
}

impl Server {
    /// Draws one second's requests. A trickle is spread evenly, because a chance gap of 10 s would reset an answer's
    /// timer. Such gaps come hours apart, but a timer of an hour can take most of a sampled day.
    fn arrivals(&mut self, mean: f64, random: &mut Stream) -> u32 {
        if mean > MAX_TRICKLE {
            return poisson(random, mean);
        }
        self.owed += mean;
        let sent = self.owed as u32;
        self.owed -= f64::from(sent);
        sent
    }

    /// Handles one second's requests.
    fn serve(&mut self, second: u64, sent: u32) {
        let mut counts = Counts { answers: 0, errors: self.timing_out, time: secs(self.timing_out.into()) };
        // A latency of `None` is a timeout.
        let (latency, succeeds) = match self.symptom {
            Some(Symptom::FailsFast { .. }) => (Some(ms(2)), false),
            Some(Symptom::Hangs { .. }) => (None, false),
            Some(Symptom::Slow) => (self.enqueue(sent, 400), true),
            None => (self.enqueue(sent, 100), true),
        };
        self.timing_out = if latency.is_none() { sent } else { 0 };
        let completed = sent - self.timing_out;
        let time = latency.unwrap_or(Time::ZERO) * u64::from(completed);
        let answers = if succeeds { completed } else { 0 };
        counts.merge(&Counts { answers, errors: completed - answers, time });
        self.recent[second as usize % WINDOW] = counts;
        self.total_latency = time;
    }

    /// Draws the number of requests in flight. By Little's law, its mean is the seconds of latency per second.
    fn in_flight(&self, random: &mut Stream) -> u32 {
        self.timing_out + poisson(random, self.total_latency.as_secs())
    }

    /// Queues one second's requests, and returns their latency unless they time out.
    fn enqueue(&mut self, sent: u32, service_ms: u64) -> Option<Time> {
        let capacity = WORKERS * 1_000 / service_ms;
        self.queued = (self.queued + sent).saturating_sub(capacity as u32);
        let latency = ms(service_ms) + secs(self.queued.into()) / capacity;
        (latency < secs(1)).then_some(latency)
    }

    fn record(&mut self, decision: Decision) {
        self.sent += decision.sent;
        if self.busiest.is_none_or(|busiest| decision.sent >= busiest.sent) {
            self.busiest = Some(decision);
        }
        let is_new = |last: Decision| last.weighed.weight.to_bits() != decision.weighed.weight.to_bits();
        if self.symptom.is_some() && self.changed.is_none_or(is_new) {
            self.changed = Some(decision);
        }
    }

    /// Its share of the requests in the latest run, which lasted for `period`.
    pub(super) fn share(&self, period: Time) -> f64 {
        f64::from(self.sent) / (RATE * period.as_secs())
    }
}

/// Draws a count from a Poisson distribution or, for a large mean, from a bell curve with the same variance.
fn poisson(random: &mut Stream, mean: f64) -> u32 {
    if mean > 16.0 {
        let deviations = 2.0 * (random.unit() + random.unit() + random.unit()) - 3.0;
        return (mean + deviations * mean.sqrt() + 0.5) as u32;
    }
    let mut left = mean;
    let arrives_in_time = |_: &u32| {
        left -= random.exponential(secs(1)).as_secs();
        left > 0.0
    };
    (0..u32::MAX).take_while(arrives_in_time).count() as u32
}

/// The load balancer and its servers.
pub(super) struct Cluster {
    weights: Answer,
    pub(super) servers: [Server; SERVERS],
    open: [u32; SERVERS],
    counts: [Counts; SERVERS],
    second: u64,
    random: Stream,
}

impl Cluster {
    pub(super) fn new(weights: Answer, seed: u64) -> Cluster {
        let (servers, open, counts) = Default::default();
        Cluster { weights, servers, open, counts, second: 0, random: Stream::new(seed, 0) }
    }

    pub(super) fn now(&self) -> Time {
        secs(self.second)
    }

    /// Runs for a period, and measures each server's traffic in it.
    pub(super) fn run(&mut self, period: Time) {
        self.servers.iter_mut().for_each(|server| server.sent = 0);
        for second in 0..period.as_secs() as usize {
            // Until the statistics show a new fault in full, a call would explain nothing.
            if second == WINDOW {
                self.servers.iter_mut().for_each(|server| server.busiest = None);
            }
            self.step(true);
        }
    }

    /// Runs for a period, and returns the part of it in which only the faulty servers were weighed every second.
    /// Weighing every server all day would take 1.7 million calls, which is too slow in the interpreter.
    pub(super) fn run_sampled(&mut self, period: Time) -> Range<Time> {
        let (end, adjustment) = (self.now() + period, period.min(ADJUSTMENT));
        self.run(adjustment);
        let start = self.now();
        while self.now() + secs(ROUND_PERIOD) + ADJUSTMENT <= end {
            (0..ROUND_PERIOD).for_each(|second| self.step(second == 0));
        }
        let sampled = start..self.now();
        self.run(end - self.now());
        sampled
    }

    /// Ends every fault. A slow server is restarted, which empties its queue.
    pub(super) fn recover(&mut self) {
        for server in &mut self.servers {
            if server.symptom.take().is_some() {
                server.queued = 0;
            }
        }
    }

    fn step(&mut self, is_whole_round: bool) {
        let now = self.now();
        let is_weighed = |server: &Server| is_whole_round || server.symptom.is_some();
        for (open, server) in self.open.iter_mut().zip(&self.servers) {
            if is_weighed(server) {
                *open = server.in_flight(&mut self.random);
            }
        }
        let check = &|number: usize| match self.servers[number].symptom {
            Some(Symptom::FailsFast { check_ok } | Symptom::Hangs { check_ok }) => check_ok,
            Some(Symptom::Slow) | None => true,
        };
        let (inputs, fleet) = weight_inputs(&View { now, in_flight: &self.open, counts: &self.counts, check });
        let mut total = 0.0;
        for (server, input) in self.servers.iter_mut().zip(&inputs) {
            if is_weighed(server) {
                server.weight = self.weights.weight(input, &fleet);
            }
            total += effective_weight(server.weight);
        }
        for (number, server) in self.servers.iter_mut().enumerate() {
            let share = if total > 0.0 {
                effective_weight(server.weight) / total
            } else {
                0.0
            };
            let sent = server.arrivals(RATE * share, &mut self.random);
            server.serve(self.second, sent);
            self.counts[number] = Counts::default();
            server
                .recent
                .iter()
                .for_each(|recent| self.counts[number].merge(recent));
            let weighed = Weighed { server: inputs[number], fleet, weight: server.weight };
            server.record(Decision { at: now, weighed, sent });
        }
        self.second += 1;
    }
}

/// A failing server's mean share of the requests while this many fail fast, for comparison with the simulator.
pub fn share_while_failing(weights: Answer, servers: usize, from: Time, lasting: Time, seed: u64) -> f64 {
    let mut cluster = Cluster::new(weights, seed);
    cluster.run(from);
    for server in &mut cluster.servers[..servers] {
        server.symptom = Some(Symptom::FailsFast { check_ok: true });
    }
    cluster.run(lasting);
    let shares = cluster.servers[..servers].iter().map(|server| server.share(lasting));
    shares.sum::<f64>() / servers as f64
}
