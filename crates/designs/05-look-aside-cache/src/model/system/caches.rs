//! The cache nodes, and the web servers that check them before querying the database.

use super::database::DATABASE;
use super::journal::{Entry, Step};
use super::measure::{SLICE, Slice, Totals};
use super::{Msg, Popularity, System};
use crate::model::policy::{Observation, OnError, OnMiss, Policy};
use design_kit::journal;
use sim::parts::{Arrivals, InFlight, Key, slice_at};
use sim::{Cx, Health, Id, Node, NodeView, Stream, Time, ms, secs};

/// One key's pending work.
#[derive(Clone, Debug, Default)]
struct KeyState {
    /// When the latest unanswered query was sent.
    last_query_at: Option<Time>,
    /// The number of queries in flight.
    queries: u32,
    /// The arrival times of the requests that are waiting for a result.
    waiting: Vec<Time>,
}

/// Timer kinds. A timeout also carries its query's key.
const ARRIVAL: u16 = 0;
const CHANGE: u16 = 1;
const COLD_RESTART: u16 = 2;
const END: u16 = 3;
const TIMEOUT: u16 = 4;
const SINGLE_CHANGE: u16 = 5;

/// How many of the most popular keys change.
const HOT_KEYS: usize = 10;

/// A response counts as stale if its entry expired longer ago than this.
pub(crate) const STALE_THRESHOLD: Time = secs(10);
/// The latency of a cache hit.
const HIT_LATENCY: Time = ms(1);

#[inline(always)]
fn record(key: usize, now: Time, step: impl FnOnce() -> Step) {
    journal::record(now, || Entry { key, step: step() });
}

/// Cache nodes and web servers.
pub struct Caches {
    system: System,
    policy: Box<dyn Policy>,
    arrivals: Arrivals,
    arrival_rng: Stream,
    /// Picks each request's key.
    key_rng: Stream,
    /// Picks when the next hot key changes, and which one.
    change_rng: Stream,
    popularity: Popularity,
    /// When each key's entry expires, or `None` if it has no entry. A hit reads nothing else, so keeping this apart from
    /// `keys` saves CPU cache misses.
    fresh_until: Vec<Option<Time>>,
    keys: Vec<KeyState>,
    /// The index of the key that each query is for.
    queries: InFlight<u32>,
    /// The measurements so far.
    pub(super) totals: Totals,
    /// Results that arrived after their timeout, and were not stored.
    pub(crate) discarded: u64,
}

impl Caches {
    /// Creates a warm cache, in which each entry is fresh with its steady-state probability.
    pub(super) fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> Caches {
        let popularity = Popularity::new(system.keys);
        let mut rng = Stream::new(seed, u64::MAX - 2);
        let lifetime = system.ttl.as_secs();
        let initial_expiry = |k: u32| {
            // An entry is refilled by the first request after it expires, and is then fresh for one TTL.
            let key_rate = system.rate / f64::from(k) / popularity.total;
            let [presence, ttl_left] = [rng.unit(), rng.unit()];
            let fresh = presence < key_rate * lifetime / (1.0 + key_rate * lifetime);
            // Expired entries stay in the cache.
            Some(if fresh { system.ttl.scale(ttl_left) } else { Time::ZERO })
        };
        Caches {
            fresh_until: (1..=system.keys).map(initial_expiry).collect(),
            keys: vec![KeyState::default(); system.keys as usize],
            popularity,
            policy,
            arrivals: Arrivals::Steady { per_s: system.rate, until: system.end },
            arrival_rng: Stream::new(seed, u64::MAX),
            key_rng: Stream::new(seed, u64::MAX - 1),
            change_rng: Stream::new(seed, u64::MAX - 3),
            queries: InFlight::default(),
            totals: Totals { runs: 1, ..Totals::default() },
            discarded: 0,
            system: system.clone(),
        }
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.totals.slices, SLICE, at)
    }

    fn is_fresh(&self, index: usize, now: Time) -> bool {
        self.fresh_until[index].is_some_and(|until| now < until)
    }

    /// Makes a key's entry stale, if there is one.
    fn invalidate(&mut self, index: usize, now: Time) {
        self.fresh_until[index] = self.fresh_until[index].map(|until| until.min(now));
    }

    /// The node that stores a key.
    fn node(&self, index: usize) -> u32 {
        index as u32 % self.system.nodes
    }

    /// For each node, the share of its requests that would find a fresh entry.
    pub(crate) fn hit_rates(&self, now: Time) -> Vec<f64> {
        let mut nodes = vec![(0.0, 0.0); self.system.nodes as usize];
        for index in 0..self.keys.len() {
            let (hits, requests) = &mut nodes[self.node(index) as usize];
            let popularity = 1.0 / (index + 1) as f64;
            *hits += popularity * f64::from(self.is_fresh(index, now));
            *requests += popularity;
        }
        nodes.into_iter().map(|(hits, requests)| hits / requests).collect()
    }

    /// The requests that are waiting for a result, and haven't timed out.
    pub(crate) fn waiting_requests(&self, now: Time) -> u64 {
        let arrivals = self.keys.iter().flat_map(|state| &state.waiting);
        arrivals.filter(|at| now - **at <= self.system.timeout).count() as u64
    }

    pub(crate) fn queries_in_flight(&self) -> u64 {
        self.queries.len() as u64
    }

    fn observation(&self, index: usize, now: Time) -> Observation {
        let state = &self.keys[index];
        Observation {
            queries: self.queries.len() as u32,
            asked: state.last_query_at.map_or(Time::MAX, |since| now - since),
            has_copy: self.fresh_until[index].is_some(),
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let index = self.popularity.key_at(self.key_rng.unit());
        self.slice(now).requests += 1;
        if self.is_fresh(index, now) {
            return self.serve(now, HIT_LATENCY);
        }
        self.slice(now).missed += 1;
        let observation = self.observation(index, now);
        let action = self.policy.on_miss(&observation);
        record(index, now, || Step::Missed {
            observation,
            action,
            in_flight: self.keys[index].queries,
        });
        match action {
            OnMiss::Fetch => {
                self.keys[index].waiting.push(now);
                self.fetch(index, cx);
            }
            OnMiss::Wait => {
                self.slice(now).waited_without_query += u64::from(self.keys[index].queries == 0);
                self.keys[index].waiting.push(now);
            }
            OnMiss::ServeStale | OnMiss::Reject if self.fresh_until[index].is_none() => {
                self.slice(now).rejected += 1;
            }
            OnMiss::ServeStale => self.serve_stale(index, now, HIT_LATENCY),
            OnMiss::Reject => {
                self.slice(now).failed_with_entry += 1;
                self.slice(now).rejected_with_entry += 1;
            }
        }
    }

    /// Records a successful request.
    fn serve(&mut self, arrived_at: Time, latency: Time) {
        self.slice(arrived_at).succeeded += 1;
        if (self.system.measured_period.0..self.system.measured_period.1).contains(&arrived_at) {
            self.totals.latencies.record(latency);
        }
    }

    /// Records a request that was served an expired entry.
    fn serve_stale(&mut self, index: usize, arrived_at: Time, latency: Time) {
        let too_stale = self.fresh_until[index].is_some_and(|until| arrived_at - until > STALE_THRESHOLD);
        record(index, arrived_at + latency, || {
            let expired_at = self.fresh_until[index].unwrap_or(arrived_at);
            Step::Served { arrived_at, stale_for: arrived_at - expired_at }
        });
        self.slice(arrived_at).stale += u64::from(too_stale);
        self.serve(arrived_at, latency);
    }

    /// Removes a key's waiting requests, and returns the arrival time and wait of each one that has not timed out.
    fn take_waiting(&mut self, index: usize, now: Time) -> Vec<(Time, Time)> {
        let waiting = std::mem::take(&mut self.keys[index].waiting).into_iter();
        waiting
            .map(|arrived_at| (arrived_at, now - arrived_at))
            .filter(|(_, waited)| *waited <= self.system.timeout)
            .collect()
    }

    fn fetch(&mut self, index: usize, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let state = &mut self.keys[index];
        state.last_query_at = Some(now);
        state.queries += 1;
        let in_flight = state.queries;
        self.totals.peak_in_flight_per_key = self.totals.peak_in_flight_per_key.max(in_flight);
        self.slice(now).queries += 1;
        self.slice(now).duplicates += u64::from(in_flight > 1);
        let key = self.queries.open(index as u32);
        self.totals.peak_in_flight = self.totals.peak_in_flight.max(self.queries.len());
        cx.set_timer(self.system.timeout, key.tag(TIMEOUT));
        cx.send(DATABASE, Msg::Query(key, index as u32));
    }

    /// Closes a query and returns its key's index, or `None` if it was already closed.
    fn close_query(&mut self, query: Key) -> Option<usize> {
        let index = self.queries.close(query)? as usize;
        self.keys[index].queries -= 1;
        Some(index)
    }

    /// Sets the timer for the next change to any one hot key.
    fn schedule_single_change(&mut self, after: Time, cx: &mut Cx<Msg>) {
        let mean = Time::from_ms_f64(1e3 / self.system.change_rate / HOT_KEYS as f64);
        cx.set_timer(after + self.change_rng.exponential(mean), Key::NONE.tag(SINGLE_CHANGE));
    }

    fn failed(&mut self, index: usize, is_timeout: bool, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let observation = self.observation(index, now);
        let action = self.policy.on_error(&observation);
        record(index, now, || Step::Failed { observation, action, is_timeout });
        match action {
            // The requests keep waiting if another query for the key is in flight.
            OnError::GiveUp if self.keys[index].queries > 0 => {}
            OnError::GiveUp => {
                let waiting = self.take_waiting(index, now);
                if self.fresh_until[index].is_some() {
                    self.slice(now).failed_with_entry += waiting.len() as u64;
                }
            }
            OnError::ServeStale => {
                let waiting = self.take_waiting(index, now);
                if self.fresh_until[index].is_some() {
                    waiting
                        .into_iter()
                        .for_each(|(arrived_at, waited)| self.serve_stale(index, arrived_at, waited));
                }
            }
            OnError::Delete => {
                let had_entry = self.fresh_until[index].take().is_some();
                self.slice(now).deleted += u64::from(had_entry);
                self.keys[index].waiting.clear();
            }
            OnError::Retry => {
                let timeout = self.system.timeout;
                self.keys[index]
                    .waiting
                    .retain(|arrived_at| now - *arrived_at < timeout);
                if !self.keys[index].waiting.is_empty() {
                    self.slice(now).retries += 1;
                    self.fetch(index, cx);
                }
            }
        }
    }
}

impl Node for Caches {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.end + self.system.timeout, Key::NONE.tag(END));
        self.arrivals
            .schedule(&mut self.arrival_rng, Key::NONE.tag(ARRIVAL), cx);
        if self.system.cold_nodes > 0 {
            cx.set_timer(self.system.fault_start, Key::NONE.tag(COLD_RESTART));
        }
        if self.system.change_rate > 0.0 && self.system.independent_changes {
            self.schedule_single_change(self.system.fault_start, cx);
        } else if self.system.change_rate > 0.0 {
            cx.set_timer(self.system.fault_start, Key::NONE.tag(CHANGE));
        }
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Response(query, index) => {
                let (in_time, index) = (self.close_query(query).is_some(), index as usize);
                if in_time || self.system.stores_late_results {
                    self.fresh_until[index] = Some(cx.now() + self.system.ttl);
                    self.keys[index].last_query_at = None;
                    record(index, cx.now(), || Step::Filled);
                    for (arrived_at, waited) in self.take_waiting(index, cx.now()) {
                        record(index, cx.now(), || Step::Served { arrived_at, stale_for: Time::ZERO });
                        self.serve(arrived_at, waited);
                    }
                } else {
                    self.discarded += 1;
                }
            }
            Msg::Error(query) => {
                if let Some(index) = self.close_query(query) {
                    self.failed(index, false, cx);
                }
            }
            Msg::Query(..) => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match Key::of(tag) {
            (TIMEOUT, query) => {
                if let Some(index) = self.close_query(query) {
                    self.slice(cx.now()).timeouts += 1;
                    self.failed(index, true, cx);
                }
            }
            (COLD_RESTART, _) => {
                for index in 0..self.keys.len() {
                    if self.node(index) + self.system.cold_nodes >= self.system.nodes {
                        self.fresh_until[index] = None;
                    }
                }
            }
            (CHANGE, _) => {
                for index in 0..HOT_KEYS.min(self.keys.len()) {
                    self.invalidate(index, cx.now());
                }
                cx.set_timer(Time::from_ms_f64(1e3 / self.system.change_rate), tag);
            }
            (SINGLE_CHANGE, _) => {
                let index = self.change_rng.below(0, HOT_KEYS.min(self.keys.len()) as u64);
                self.invalidate(index as usize, cx.now());
                record(index as usize, cx.now(), || Step::Changed);
                self.schedule_single_change(Time::ZERO, cx);
            }
            (END, _) => cx.stop(),
            _ => {
                self.arrive(cx);
                self.arrivals.schedule(&mut self.arrival_rng, tag, cx);
            }
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Error(_))
    }

    /// Shows each cache node with its number of fresh entries.
    fn look(&self, now: Time) -> NodeView {
        let mut members = vec![(0, Health::Well); self.system.nodes as usize];
        for index in (0..self.keys.len()).filter(|&index| self.is_fresh(index, now)) {
            members[self.node(index) as usize].0 += 1;
        }
        NodeView { kind: "cache", doing: "cached", members, ..NodeView::of::<Caches>() }
    }
}
