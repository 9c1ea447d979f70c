//! One replica's inference engine: a FIFO queue and a continuously refilled batch.

use super::journal::Entry;
use super::kv_cache::KvCache;
use crate::model::policy::Replica;
use crate::model::setup::{CONTEXT_READ, QUESTION_TOKENS, Setup};
use design_kit::journal;
use sim::Time;
use std::collections::VecDeque;

/// Steps with an unchanged batch are simulated as one event. This limit keeps their duration nearly constant.
const MAX_MERGED_STEPS: u64 = 64;

/// A request that has been routed to this engine.
#[derive(Clone, Copy)]
pub struct Request {
    /// When it reached the router.
    pub arrived: Time,
    /// The tenant that sent it.
    pub tenant: usize,
    /// The length of its response.
    pub output_tokens: u64,
}

impl Request {
    fn private_tokens(&self) -> u64 {
        QUESTION_TOKENS + self.output_tokens
    }
}

/// A request in the batch.
pub struct Running {
    pub(super) request: Request,
    pub(super) hit: bool,
    pub first_token: Time,
    last_step: u64,
}

/// Consecutive steps of equal duration.
#[derive(Clone, Copy)]
pub struct Steps {
    pub count: u64,
    pub step_duration: Time,
}

/// What a replica holds at one moment.
#[derive(Clone, Copy, Default)]
pub(crate) struct Contents {
    pub(crate) prefixes: u64,
    /// The memory that running requests take, apart from their prefixes.
    pub(crate) private_tokens: u64,
    /// The prefixes that it has evicted since it started.
    pub(crate) evictions: u64,
    pub(crate) queued: u64,
}

/// One replica's queue, batch and KV cache.
pub struct Engine {
    setup: Setup,
    min_step: Time,
    cache: KvCache,
    /// The requests that are waiting to join the batch.
    pub queue: VecDeque<Request>,
    /// Sorted so that the next request to finish is last.
    pub(super) batch: Vec<Running>,
    /// The tokens that one step reads. A shared prefix is stored once, but read once per request.
    pub context_tokens: u64,
    steps_done: u64,
}

impl Engine {
    /// An idle engine, whose steps take at least `min_step`.
    pub fn new(setup: Setup, min_step: Time) -> Engine {
        let cache = KvCache::new(setup.kv_tokens, setup.prefix_tokens, setup.tenants);
        Engine {
            setup,
            min_step,
            cache,
            queue: VecDeque::new(),
            batch: Vec::new(),
            context_tokens: 0,
            steps_done: 0,
        }
    }

    pub(super) fn observe(&self, id: usize, tenant: usize) -> Replica {
        let queued = self.queue.len() as u32;
        Replica {
            id,
            in_flight: queued + self.batch.len() as u32,
            queued,
            has_prefix: self.cache.contains(tenant),
        }
    }

    pub(super) fn contents(&self) -> Contents {
        Contents {
            prefixes: self.cache.prefixes(),
            private_tokens: self.batch.iter().map(|running| running.request.private_tokens()).sum(),
            evictions: self.cache.evictions,
            queued: self.queue.len() as u64,
        }
    }

    /// Starts a step that prefills the next request if it fits, or else decodes until a request finishes.
    pub fn begin(&mut self, now: Time) -> Option<Steps> {
        self.admit(now).or_else(|| {
            let remaining = self.batch.last()?.last_step - self.steps_done;
            Some(Steps { count: remaining.min(MAX_MERGED_STEPS), step_duration: self.step_time(0) })
        })
    }

    /// Adds `steps` tokens to every response, and passes each request that has finished to `finish`.
    pub fn advance(&mut self, steps: u64, mut finish: impl FnMut(Running)) {
        self.steps_done += steps;
        self.context_tokens += steps * self.batch.len() as u64;
        let is_unfinished = |running: &Running| running.last_step > self.steps_done;
        let unfinished = self.batch.iter().rposition(is_unfinished).map_or(0, |last| last + 1);
        for finished in self.batch.drain(unfinished..) {
            let request = finished.request;
            self.cache.release(request.tenant, request.private_tokens());
            self.context_tokens -= self.setup.prefix_tokens + request.private_tokens();
            finish(finished);
        }
    }

    fn admit(&mut self, now: Time) -> Option<Steps> {
        let request = *self.queue.front()?;
        let hit = self.cache.contains(request.tenant);
        if !self.cache.reserve(request.tenant, request.private_tokens()) {
            return None;
        }
        self.queue.pop_front();
        let prompt = self.setup.prefix_tokens + QUESTION_TOKENS;
        let step_duration = self.step_time(if hit { QUESTION_TOKENS } else { prompt });
        journal::record(now, || Entry::Started {
            ttft: now + step_duration - request.arrived,
            is_hit: hit,
        });
        self.context_tokens += prompt;
        let last_step = self.steps_done + request.output_tokens;
        let position = self.batch.partition_point(|running| running.last_step > last_step);
        self.batch.insert(
            position,
            Running { request, hit, first_token: now + step_duration, last_step },
        );
        Some(Steps { count: 1, step_duration })
    }

    /// Arithmetic overlaps with reading the weights, so only the slower of the two counts.
    fn step_time(&self, prefill_tokens: u64) -> Time {
        let new_tokens = prefill_tokens + self.batch.len() as u64;
        let compute = Time::from_ms_f64(1e3 * new_tokens as f64 / self.setup.prefill_rate);
        compute.max(self.min_step) + CONTEXT_READ * self.context_tokens
    }
}
