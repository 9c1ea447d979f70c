//! The web servers and the database of a made-up case: a model that is cheap enough to run for a day.
//!
//! Compared with the simulator, this model:
//!
//! - Has no TTL or cache nodes. The caller expires keys, and usually supplies only the misses, evenly spaced.
//! - Takes a fixed [`QUERY_TIME`] per query, and replaces the workers with a minimum interval between results.
//! - Decides how a query ends when it is sent, so the database must be idle when an outage starts.
//!
//! The `coarse_model` test compares the two models' failed requests in an outage, and their peak number of queries in
//! flight after a cold restart.

use crate::model::policy::{Answer, Observation, OnError, OnMiss};
use crate::model::system::{Popularity, System, ratio};
use crate::verdicts::trial::example::moments::call;
use design_kit::example::Event;
use sim::parts::place;
use sim::{Stream, Time, ms, secs, us};
use std::collections::VecDeque;

pub(super) const WEB: &str = "web servers";
pub(super) const DATABASE: &str = "database";
pub(super) const QUERY_TIME: Time = ms(100);
/// The time between results when all ten of the database's workers are busy.
const RESULT_INTERVAL: Time = ms(10);
/// A database that is down returns an error after one round trip.
const ERROR_TIME: Time = ms(1);
const TIMEOUT: Time = secs(1);
/// The time between misses in steady state.
pub(super) const USUAL_INTERVAL: Time = ms(30);
/// The time between requests at full traffic.
pub(super) const FULL_INTERVAL: Time = us(500);
/// The keys below this index are the caller's. The shop's own traffic leaves them alone.
pub(super) const RESERVED_KEYS: usize = 32;
/// Steady state takes turns over this many keys, so that each one's query has ended before its next miss.
const HEALTHY_KEYS: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Entry {
    Missing,
    Stale,
    Fresh,
}

/// A key's cache entry and pending work.
#[derive(Default)]
struct Key {
    /// `None` until the key is refreshed or deleted.
    entry: Option<Entry>,
    /// When its latest unanswered query was sent.
    queried: Option<Time>,
    /// The oldest is first.
    waiting: VecDeque<Request>,
}

/// A request's miss, and the last error that it saw while it was the oldest to be waiting for its key.
#[derive(Clone, Copy)]
pub(super) struct Request {
    at: Time,
    seen: Observation,
    pub(super) action: OnMiss,
    error: Option<(Time, Observation, OnError)>,
}

impl Request {
    pub(super) fn events(&self, outcome: &str) -> Vec<Event> {
        let on_miss = call("on_miss", &self.seen).returns(format_args!("{:?}", self.action));
        let miss = Event::decision(self.at, on_miss).on(WEB);
        let Some((at, seen, action)) = self.error else {
            return vec![miss.then(outcome)];
        };
        let error = Event::decision(at, call("on_error", &seen).returns(format_args!("{action:?}"))).on(WEB);
        let is_sender = self.action == OnMiss::Fetch;
        let miss = if is_sender { miss.message(WEB, DATABASE) } else { miss };
        vec![miss, error.message(DATABASE, WEB).then(outcome)]
    }
}

/// How the requests that missed have ended.
#[derive(Default)]
pub(super) struct Outcomes {
    pub(super) ended: u64,
    pub(super) failed: u64,
    /// A recent request that failed, and whether it timed out.
    pub(super) example: Option<(Request, bool)>,
}

impl Outcomes {
    fn fail(&mut self, request: Request, has_timed_out: bool) {
        self.ended += 1;
        self.failed += 1;
        self.example = Some((request, has_timed_out));
    }
}

struct Query {
    ends: Time,
    key: usize,
    succeeds: bool,
}

pub(super) struct Shop {
    policy: Answer,
    pub(super) now: Time,
    popularity: Popularity,
    random: Stream,
    keys: Vec<Key>,
    /// What the cache holds for a key that hasn't been refreshed or deleted since it expired.
    expired: Entry,
    /// The first to end is first.
    in_flight: VecDeque<Query>,
    /// When each request that had to wait times out, and its key.
    deadlines: VecDeque<(Time, usize)>,
    /// When the database will finish its last query, even if that has timed out.
    busy_until: Time,
    /// The database returns errors until then.
    pub(super) down_until: Time,
    pub(super) outcomes: Outcomes,
}

impl Shop {
    pub(super) fn new(policy: Answer) -> Shop {
        Shop {
            policy,
            now: Time::ZERO,
            popularity: Popularity::new(System::default().keys),
            random: Stream::new(1, 1),
            keys: Vec::new(),
            expired: Entry::Stale,
            in_flight: VecDeque::new(),
            deadlines: VecDeque::new(),
            busy_until: Time::ZERO,
            down_until: Time::ZERO,
            outcomes: Outcomes::default(),
        }
    }

    pub(super) fn queries(&self) -> u32 {
        self.in_flight.len() as u32
    }

    pub(super) fn entry(&self, key: usize) -> Entry {
        self.keys.get(key).and_then(|key| key.entry).unwrap_or(self.expired)
    }

    /// Lets the queries in flight end, and then leaves every key with this kind of entry, and no history.
    pub(super) fn expire_all(&mut self, entry: Entry) {
        while let Some(last) = self.in_flight.back() {
            self.wait(last.ends - self.now);
        }
        self.keys.clear();
        self.expired = entry;
    }

    /// Handles a miss on a key that has no history.
    pub(super) fn first_miss(&mut self, key: usize) -> Request {
        let state = place(&mut self.keys, key);
        (state.entry, state.queried) = (None, None);
        state.waiting.clear();
        self.miss(key)
    }

    /// Runs in steady state, with a miss on an expired key after each interval, and lets the last queries end.
    pub(super) fn run_healthy(&mut self, period: Time) {
        let (end, mut misses) = (self.now + period, 0);
        self.expire_all(Entry::Stale);
        while self.now + TIMEOUT < end {
            self.first_miss(RESERVED_KEYS + misses % HEALTHY_KEYS);
            self.wait(USUAL_INTERVAL);
            misses += 1;
        }
        self.wait(end.max(self.busy_until) - self.now);
    }

    /// Handles the next request of the simulator's workload, and returns it if it missed.
    pub(super) fn request_at_full_traffic(&mut self) -> Option<Request> {
        self.wait(FULL_INTERVAL);
        let key = RESERVED_KEYS + self.popularity.key_at(self.random.unit());
        (self.entry(key) != Entry::Fresh).then(|| self.miss(key))
    }

    /// Runs the rest of an outage at full traffic, and returns the share of `outcomes` that failed, or 0 if it has none.
    pub(super) fn run_until_database_recovers(&mut self) -> f64 {
        while self.now < self.down_until {
            self.request_at_full_traffic();
        }
        ratio(self.outcomes.failed, self.outcomes.ended.max(1))
    }

    pub(super) fn miss(&mut self, key: usize) -> Request {
        let seen = self.observation(key);
        let request = Request { at: self.now, seen, action: self.policy.on_miss(&seen), error: None };
        match request.action {
            OnMiss::Fetch | OnMiss::Wait => {
                self.keys[key].waiting.push_back(request);
                self.deadlines.push_back((self.now + TIMEOUT, key));
            }
            OnMiss::ServeStale if seen.has_copy => self.outcomes.ended += 1,
            OnMiss::ServeStale | OnMiss::Reject => self.outcomes.fail(request, false),
        }
        if request.action == OnMiss::Fetch {
            self.fetch(key);
        }
        request
    }

    /// Lets time pass, in which queries end and waiting requests time out.
    pub(super) fn wait(&mut self, period: Time) {
        let until = self.now + period;
        while let Some(query) = self.in_flight.pop_front_if(|query| query.ends <= until) {
            self.advance_to(query.ends);
            self.finish(&query);
        }
        self.advance_to(until);
    }

    fn advance_to(&mut self, now: Time) {
        self.now = now;
        while let Some((_, key)) = self.deadlines.pop_front_if(|(deadline, _)| *deadline < now) {
            let waiting = &mut place(&mut self.keys, key).waiting;
            if let Some(request) = waiting.pop_front_if(|request| request.at + TIMEOUT < now) {
                self.outcomes.fail(request, true);
            }
        }
    }

    fn fetch(&mut self, key: usize) {
        self.keys[key].queried = Some(self.now);
        let (ends, succeeds) = if self.now < self.down_until {
            (self.now + ERROR_TIME, false)
        } else {
            self.busy_until = (self.now + QUERY_TIME).max(self.busy_until + RESULT_INTERVAL);
            let timeout = self.now + TIMEOUT;
            (self.busy_until.min(timeout), self.busy_until <= timeout)
        };
        self.in_flight.push_back(Query { ends, key, succeeds });
    }

    fn finish(&mut self, &Query { key, succeeds, .. }: &Query) {
        if succeeds {
            let state = place(&mut self.keys, key);
            (state.entry, state.queried) = (Some(Entry::Fresh), None);
            return self.serve_waiting(key);
        }
        let seen = self.observation(key);
        let action = self.policy.on_error(&seen);
        let state = &mut self.keys[key];
        if action == OnError::Delete {
            state.entry = Some(Entry::Missing);
        }
        let Some(oldest) = state.waiting.front_mut() else {
            return;
        };
        oldest.error = Some((self.now, seen, action));
        match action {
            OnError::ServeStale if seen.has_copy => self.serve_waiting(key),
            OnError::Retry if self.now < state.waiting[state.waiting.len() - 1].at + TIMEOUT => self.fetch(key),
            OnError::Retry => {}
            // The requests keep waiting if another query for the key is in flight.
            OnError::GiveUp if self.in_flight.iter().any(|query| query.key == key) => {}
            // The oldest comes last, because it makes the best example.
            OnError::GiveUp | OnError::ServeStale | OnError::Delete => {
                while let Some(request) = state.waiting.pop_back() {
                    self.outcomes.fail(request, false);
                }
            }
        }
    }

    fn serve_waiting(&mut self, key: usize) {
        let waiting = &mut self.keys[key].waiting;
        self.outcomes.ended += waiting.len() as u64;
        waiting.clear();
    }

    fn observation(&mut self, key: usize) -> Observation {
        let asked = place(&mut self.keys, key).queried.map_or(Time::MAX, |at| self.now - at);
        Observation { queries: self.queries(), asked, has_copy: self.entry(key) != Entry::Missing }
    }
}

/// The most queries in flight in the second after a cold restart, for comparison with the simulator.
pub fn peak_after_cold_restart(policy: Answer) -> u32 {
    let mut shop = Shop::new(policy);
    shop.expire_all(Entry::Missing);
    let mut peak = 0;
    while shop.now < secs(1) {
        shop.request_at_full_traffic();
        peak = peak.max(shop.queries());
    }
    peak
}

/// The share of requests that fail in an outage in which every entry is stale, for comparison with the simulator.
pub fn failure_rate_in_outage(policy: Answer, lasting: Time) -> f64 {
    let mut shop = Shop::new(policy);
    shop.down_until = lasting;
    shop.run_until_database_recovers()
}
