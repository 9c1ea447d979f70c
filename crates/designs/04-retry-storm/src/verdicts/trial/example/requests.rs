//! Follows every request through the journal, and keeps the one that best shows the failure.

use super::{Run, Symptom};
use crate::model::policy::Next;
use crate::model::system::SLICE;
use crate::model::system::journal::{Entry, Step};
use design_kit::timeline::sum_between;
use sim::Time;
use sim::parts::slice_at;
use std::collections::BTreeMap;

pub(super) struct Request {
    pub(super) arrived: Time,
    pub(super) shard: u32,
    is_shard_healthy: bool,
    /// The length of the dependency's queue when it arrived.
    pub(super) queued: usize,
    /// Everything after its arrival.
    pub(super) steps: Vec<(Time, Step)>,
}

impl Request {
    pub(super) fn attempts(&self) -> usize {
        let is_attempt = |(_, step): &&(Time, Step)| matches!(step, Step::Failed(..) | Step::Responded);
        self.steps.iter().filter(is_attempt).count()
    }

    /// Whether it was still being retried when the run ended.
    pub(super) fn is_open(&self) -> bool {
        self.steps
            .last()
            .is_none_or(|(_, last)| matches!(last, Step::Failed(..)))
    }

    /// The total of the waits that the policy chose for it.
    pub(super) fn backoff(&self) -> Time {
        self.steps.iter().fold(Time::ZERO, |total, (_, step)| match step {
            Step::Failed(_, Next::Retry(wait)) => total + *wait,
            _ => total,
        })
    }

    /// How long it took, if it got a response.
    pub(super) fn latency(&self) -> Option<Time> {
        let (at, last) = self.steps.last()?;
        matches!(last, Step::Responded).then(|| *at - self.arrived)
    }
}

/// A call that returned `Retry`, and the length of the dependency's queue at the time.
#[derive(Clone, Copy)]
pub(super) struct Retry {
    pub(super) at: Time,
    pub(super) step: Step,
    pub(super) queued: usize,
}

/// How often the policy returned each result, other than `Send`.
#[derive(Clone, Copy, Default)]
pub(super) struct Decisions {
    pub(super) retries: u64,
    give_ups: u64,
    rejections: u64,
    /// The total wait before those retries.
    pub(super) backoff_seconds: f64,
}

sim::merge!(Decisions { retries, give_ups, rejections, backoff_seconds });

type Count = fn(&Decisions) -> u64;

impl Decisions {
    /// Each result's name in the learner's code, with its count.
    pub(super) const KINDS: [(&str, Count); 3] = [
        ("Retry", |decisions| decisions.retries),
        ("GiveUp", |decisions| decisions.give_ups),
        ("Reject", |decisions| decisions.rejections),
    ];

    fn add(&mut self, step: &Step) {
        match step {
            Step::Failed(_, Next::Retry(wait)) => {
                self.retries += 1;
                self.backoff_seconds += wait.as_secs();
            }
            Step::Failed(_, Next::GiveUp) => self.give_ups += 1,
            Step::Rejected(_) => self.rejections += 1,
            _ => {}
        }
    }
}

#[derive(Default)]
pub(super) struct Requests {
    pub(super) victim: Option<Request>,
    /// The requests that succeeded but missed the latency limit, by the second in which they arrived.
    pub(super) slow: Vec<u64>,
    /// The retry that met the longest queue before the middle of the period.
    pub(super) worst_retry: Option<Retry>,
    /// The length of the dependency's queue at the end of each second.
    queue_lengths: Vec<usize>,
    /// The policy's decisions in each second.
    decisions: Vec<Decisions>,
    best_score: Option<(usize, bool)>,
    in_flight: BTreeMap<u64, Request>,
    queued: usize,
}

/// Scores each request of the period as it ends, so that memory grows only with the number in flight.
pub(super) fn follow(run: &Run<'_>) -> Option<Requests> {
    let symptom = run.symptom;
    let user_deadline = run.system.user_deadline;
    let (from, to) = run.period();
    let middle = from + (to.min(run.system.end) - from) / 2;
    let consider = move |requests: &mut Requests, request: Request| {
        let is_in_period = (from..to).contains(&request.arrived);
        let Some(severity) = severity(&request, symptom, user_deadline).filter(|_| is_in_period) else {
            return;
        };
        if let Symptom::Latency(_) = symptom {
            *slice_at(&mut requests.slow, SLICE, request.arrived) += 1;
        }
        // A request from the second half of the period is more typical than one that met empty counters.
        let score = Some((severity, request.arrived >= middle));
        if score > requests.best_score {
            requests.best_score = score;
            requests.victim = Some(request);
        }
    };
    let mut requests = run.failed.fold(move |requests: &mut Requests, at, entry: &Entry| {
        requests.queue_lengths.resize(at.as_secs() as usize, requests.queued);
        if let Entry::Request(_, step @ Step::Failed(_, Next::Retry(_))) = *entry
            && at < middle
            && requests.worst_retry.is_none_or(|worst| requests.queued > worst.queued)
        {
            requests.worst_retry = Some(Retry { at, step, queued: requests.queued });
        }
        if let Some(request) = requests.read(at, *entry) {
            consider(requests, request);
        }
    })?;
    // With long backoffs, every victim may still be retrying when the run ends.
    for request in std::mem::take(&mut requests.in_flight).into_values() {
        consider(&mut requests, request);
    }
    Some(requests)
}

impl Requests {
    /// The length of the dependency's queue just before a whole second.
    pub(super) fn queued_before(&self, time: Time) -> usize {
        let second = (time.as_secs() as usize).saturating_sub(1);
        self.queue_lengths.get(second).copied().unwrap_or(self.queued)
    }

    pub(super) fn decisions(&self, (from, to): (Time, Time)) -> Decisions {
        sum_between(&self.decisions, SLICE, from, to)
    }

    /// Returns the request that this entry ends.
    fn read(&mut self, at: Time, entry: Entry) -> Option<Request> {
        match entry {
            Entry::Queued => self.queued += 1,
            Entry::Dequeued => self.queued -= 1,
            Entry::Request(id, Step::Arrived { shard, is_shard_healthy }) => {
                let request = Request { arrived: at, shard, is_shard_healthy, queued: self.queued, steps: Vec::new() };
                self.in_flight.insert(id, request);
            }
            Entry::Request(id, step) => {
                slice_at(&mut self.decisions, SLICE, at).add(&step);
                self.in_flight.get_mut(&id)?.steps.push((at, step));
                if !matches!(step, Step::Failed(..)) {
                    return self.in_flight.remove(&id);
                }
            }
        }
        None
    }
}

/// How well a request shows the symptom, or `None` if it doesn't. No policy can save a request for a dead shard.
fn severity(request: &Request, symptom: Symptom, user_deadline: Time) -> Option<usize> {
    let latency = request.latency().filter(|latency| *latency <= user_deadline);
    let attempts = request.attempts();
    match symptom {
        Symptom::Amplification | Symptom::Retries => (attempts > 1).then_some(attempts),
        Symptom::NoRecovery | Symptom::Failures => (request.is_shard_healthy && latency.is_none()).then_some(0),
        Symptom::Rejections => (request.is_shard_healthy && attempts == 0).then_some(0),
        Symptom::Latency(limit) => (latency? > limit).then_some(0),
    }
}
