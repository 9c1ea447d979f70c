//! A component's simulated state: its replicas, load balancer and rate limiter.

use super::injection::Target;
use super::rng::Rng;
use super::tracer::SpanId;
use super::{Metrics, Plan};
use crate::description::{FaultKind, Kind, LoadBalancing, QueueOrder, RateLimit};
use sim::parts::{Cache, Key};
use sim::{Discipline, Station, Time};
use std::collections::{HashSet, VecDeque};

/// The maximum number of replicas that the load balancer considers.
const COMPARED: usize = 64;
/// Scaling down leaves a token bucket at least this size, because a smaller one rejects requests below its rate.
const MIN_BURST: f64 = 10.0;

/// The shard that a request goes to.
#[derive(Clone, Copy)]
pub(super) struct Shard {
    pub(super) index: u32,
    /// Whether this request sees the faulty replicas; see [`Target`].
    pub(super) is_exposed: bool,
}

pub(super) struct Replica {
    pub(super) station: Station<Key>,
    /// In-flight requests.
    pub(super) open: usize,
    pub(super) fault: Option<FaultKind>,
    /// Whether callers have detected that it is down.
    pub(super) is_ejected: bool,
    /// Jobs that arrived or finished while it was frozen or down.
    pub(super) stalled: Vec<Key>,
}

impl Replica {
    pub(super) fn new(plan: &Plan<'_>, p: usize) -> Replica {
        let (component, size) = (&plan.system.components[p], &plan.scale.sizes[p]);
        // A queue component's limit and order apply to its items.
        let station = match (component.kind, component.queue_order) {
            (Kind::Queue(_), _) => Station::new(size.concurrency, usize::MAX, Discipline::Fifo),
            (_, QueueOrder::Fifo) => Station::new(size.concurrency, size.queue_limit, Discipline::Fifo),
            (_, QueueOrder::Lifo) => Station::new(size.concurrency, size.queue_limit, Discipline::Lifo),
        };
        Replica { station, open: 0, fault: None, is_ejected: false, stalled: Vec::new() }
    }

    pub(super) fn is_hung(&self) -> bool {
        self.fault.is_some_and(FaultKind::hangs)
    }
}

/// An item in a queue component.
pub(super) struct Item {
    pub(super) came: Time,
    pub(super) rng: Rng,
    pub(super) route: u8,
    pub(super) span: SpanId,
}

struct TokenBucket {
    limit: RateLimit,
    tokens: f64,
    refilled: Time,
}

/// Replicas are ordered by shard, followed by any faulty twins and then by those that the autoscaler added.
pub(super) struct ComponentState {
    pub(super) replicas: Vec<Replica>,
    /// The replicas in service in each shard.
    pub(super) replicas_per_shard: usize,
    pub(super) target: Target,
    load_balancing: LoadBalancing,
    turns: Vec<usize>,
    bucket: Option<TokenBucket>,
    pub(super) is_cache: bool,
    pub(super) cache: Cache,
    /// The requests whose miss has been filled, so that their next attempt is a hit. It is never iterated over.
    filled: HashSet<u64>,
    /// A queue's items, oldest first.
    pub(super) backlog: VecDeque<Item>,
    /// A cache's in-flight fetches, or a queue's in-flight items.
    pub(super) in_flight: usize,
    /// A queue's failed items that have not returned to it yet.
    pub(super) redelivering: usize,
    /// The requests admitted so far.
    pub(super) admitted: f64,
    /// Busy workers, their integral over this slice and over the earlier ones, and when that was last updated.
    in_use: f64,
    slice_worker_seconds: f64,
    earlier_worker_seconds: f64,
    counted: Time,
}

impl ComponentState {
    pub(super) fn new(plan: &Plan<'_>, p: usize) -> ComponentState {
        let (component, size, by) = (&plan.system.components[p], &plan.scale.sizes[p], plan.scale.by);
        let target = Target::of(plan, p);
        let bucket = |RateLimit { per_s, burst }| {
            let burst = (burst / by).max(burst.min(MIN_BURST));
            TokenBucket { limit: RateLimit { per_s: per_s / by, burst }, tokens: burst, refilled: Time::ZERO }
        };
        ComponentState {
            replicas: (0..target.replicas()).map(|_| Replica::new(plan, p)).collect(),
            target,
            replicas_per_shard: size.replicas_per_shard,
            // Consumers pull items when they have a free worker.
            load_balancing: if plan.system.is_consumer(p) {
                LoadBalancing::LeastConnections
            } else {
                component.load_balancing
            },
            turns: vec![0; size.shards],
            bucket: component.rate_limit.map(bucket),
            is_cache: matches!(component.kind, Kind::Cache { .. }),
            cache: match component.kind {
                Kind::Cache { hit_rate, working_set, .. } => Cache::warm(hit_rate, working_set / by),
                Kind::Service | Kind::Queue(_) | Kind::Store | Kind::ThirdParty => Cache::warm(0.0, 0.0),
            },
            filled: HashSet::new(),
            backlog: VecDeque::new(),
            in_flight: 0,
            redelivering: 0,
            admitted: 0.0,
            in_use: 0.0,
            slice_worker_seconds: 0.0,
            earlier_worker_seconds: 0.0,
            counted: Time::ZERO,
        }
    }

    /// Whether a cache holds this request's key.
    pub(super) fn is_cached(&self, rng: Rng) -> bool {
        rng.per_request().of(0).of(1).unit() < self.cache.hit_rate() || self.filled.contains(&rng.request_id())
    }

    /// Stores this request's key in a cache. Fetching the same key again does not warm the cache any further.
    pub(super) fn fill(&mut self, rng: Rng) {
        if self.filled.insert(rng.request_id()) && rng.per_request().of(0).of(2).unit() < self.cache.fills() {
            self.cache.fill();
        }
    }

    pub(super) fn empty_bucket(&mut self) {
        if let Some(bucket) = &mut self.bucket {
            bucket.tokens = 0.0;
        }
    }

    /// Whether the rate limit lets a request through.
    pub(super) fn admit(&mut self, now: Time) -> bool {
        if let Some(TokenBucket { limit, tokens, refilled }) = &mut self.bucket {
            *tokens = limit.burst.min(*tokens + limit.per_s * (now - *refilled).as_secs());
            *refilled = now;
            if *tokens < 1.0 {
                return false;
            }
            *tokens -= 1.0;
        }
        self.admitted += 1.0;
        true
    }

    /// Picks the replica for a request and advances the round robin.
    pub(super) fn route(
        &mut self,
        shard: Shard,
        index_in_shard: Option<usize>,
        last: Option<usize>,
        rng: Rng,
    ) -> usize {
        let chosen = self.choose(shard, index_in_shard, last, rng);
        if index_in_shard.is_none() && self.load_balancing != LoadBalancing::Random {
            self.turns[shard.index as usize] = chosen % self.replicas_per_shard + 1;
        }
        self.target.resolve(chosen, shard.is_exposed)
    }

    /// The faulty twin, if any, that an unexposed request would have reached had it been exposed.
    pub(super) fn filler_for(
        &self,
        shard: Shard,
        index_in_shard: Option<usize>,
        last: Option<usize>,
        rng: Rng,
    ) -> Option<usize> {
        if shard.is_exposed {
            return None;
        }
        let chosen = self.choose(Shard { is_exposed: true, ..shard }, index_in_shard, last, rng);
        Some(self.target.resolve(chosen, true)).filter(|twin| *twin != self.target.resolve(chosen, false))
    }

    /// Applies the load-balancing policy. If possible, avoids replicas known to be down and the one tried `last`.
    fn choose(&self, shard: Shard, index_in_shard: Option<usize>, last: Option<usize>, rng: Rng) -> usize {
        let (first, replicas_per_shard) = (shard.index as usize * self.replicas_per_shard, self.replicas_per_shard);
        let resolve = |m: usize| self.target.resolve(m, shard.is_exposed);
        let is_ejected = |m: usize| self.replicas[resolve(m)].is_ejected;
        // The other cache nodes take over the keys of a node that is known to be down.
        if self.is_cache && is_ejected(first) {
            let mut others = (0..COMPARED).map(|i| rng.of(i).below(self.target.originals()));
            return others.find(|m| !is_ejected(*m)).unwrap_or(first);
        }
        if index_in_shard.is_some() || replicas_per_shard == 1 {
            return first + index_in_shard.unwrap_or(0);
        }
        let is_fit = |m: &usize| !is_ejected(*m) && Some(resolve(*m)) != last;
        let mut drawn = (0..COMPARED).map(|i| first + rng.of(i).below(replicas_per_shard));
        let turn = self.turns[shard.index as usize];
        let mut in_turn = (0..replicas_per_shard)
            .map(|i| first + (turn + i) % replicas_per_shard)
            .filter(is_fit);
        let chosen = match self.load_balancing {
            LoadBalancing::Random => drawn.find(is_fit),
            LoadBalancing::RoundRobin => in_turn.next(),
            LoadBalancing::LeastConnections => in_turn.take(COMPARED).min_by_key(|m| self.replicas[resolve(*m)].open),
        };
        chosen
            .or_else(|| (first..first + replicas_per_shard).find(|m| !is_ejected(*m)))
            .unwrap_or(first)
    }

    /// Adjusts the number of busy workers.
    pub(super) fn hold(&mut self, more: f64, now: Time) {
        self.slice_worker_seconds += self.in_use * (now - self.counted).as_secs();
        (self.in_use, self.counted) = (self.in_use + more, now);
    }

    /// The worker-seconds used since the run began.
    pub(super) fn worker_seconds(&self, now: Time) -> f64 {
        self.earlier_worker_seconds + self.slice_worker_seconds + self.in_use * (now - self.counted).as_secs()
    }

    /// The requests that are waiting for a worker, and a queue's items.
    pub(super) fn waiting(&self) -> f64 {
        let waiting = |replicas: &[Replica]| {
            replicas
                .iter()
                .map(|m| m.station.waiting() + m.stalled.len())
                .sum::<usize>() as f64
        };
        let (originals, others) = self.replicas.split_at(self.target.originals());
        let (twins, added) = others.split_at(self.target.twins());
        waiting(originals) + waiting(added) + self.target.exposure * waiting(twins) + self.backlog.len() as f64
    }

    pub(super) fn measure(&mut self, sample: &mut Metrics, now: Time) {
        self.hold(0.0, now);
        sample.worker_seconds = std::mem::take(&mut self.slice_worker_seconds);
        self.earlier_worker_seconds += sample.worker_seconds;
        sample.waiting = self.waiting();
        sample.redelivering = self.redelivering as f64;
        sample.missing_entries = self.cache.lacks;
        sample.oldest = self.backlog.front().map_or(0.0, |item| (now - item.came).as_secs());
    }
}
