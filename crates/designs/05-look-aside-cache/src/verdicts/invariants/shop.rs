//! The web servers and the database of a made-up case, which handle one miss at a time.
//!
//! Compared with the simulator, this model:
//!
//! - Has no cache, and so no hits, expiry or key popularity. The caller supplies each miss, with the state of its key.
//! - Doesn't track requests that wait for another's query, so it can't tell whether they succeed.
//! - Takes a fixed [`QUERY_TIME`] per query, and replaces the workers with a minimum interval between results.
//! - Reports a timeout to the policy, but ignores its decision, so the query isn't retried and no entry is deleted.
//! - Finishes each miss in an outage before it starts the next, and doesn't count those queries as in flight.
//!
//! The `coarse_model` test compares the peak number of queries in flight after a cold restart in the two models.

use super::{FULL_TRAFFIC_INTERVAL, FULL_TRAFFIC_MISSES, USUAL_INTERVAL};
use crate::model::policy::{Answer, Observation, OnError, OnMiss};
use crate::verdicts::trial::example::moments::call;
use design_kit::example::Event;
use sim::{Time, ms, secs};
use std::collections::VecDeque;

pub(super) const WEB: &str = "web servers";
pub(super) const DATABASE: &str = "database";
pub(super) const QUERY_TIME: Time = ms(100);
/// The time between results when all ten of the database's workers are busy.
const RESULT_INTERVAL: Time = ms(10);
/// A database that is down returns an error after one round trip.
const ERROR_TIME: Time = ms(1);
pub(super) const TIMEOUT: Time = secs(1);

/// A key that has no fresh entry.
#[derive(Clone, Copy)]
pub(super) struct Key {
    /// When its latest unanswered query was sent.
    pub(super) queried: Option<Time>,
    pub(super) has_copy: bool,
}

/// A request's miss and, if any of its queries failed, the last error.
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
        vec![miss.message(WEB, DATABASE), error.message(DATABASE, WEB).then(outcome)]
    }
}

pub(super) struct Shop {
    policy: Answer,
    pub(super) now: Time,
    /// Each query in flight: when it ends, and its key if it ends in a timeout.
    in_flight: VecDeque<(Time, Option<Key>)>,
    /// When the database will finish its last query, even if that has timed out.
    busy_until: Time,
}

impl Shop {
    pub(super) fn new(policy: Answer) -> Shop {
        Shop { policy, now: Time::ZERO, in_flight: VecDeque::new(), busy_until: Time::ZERO }
    }

    pub(super) fn queries(&self) -> u32 {
        self.in_flight.len() as u32
    }

    /// Lets time pass. A query that times out can't be retried, because its request has timed out too.
    pub(super) fn wait(&mut self, period: Time) {
        let until = self.now + period;
        while let Some(&(end, timed_out)) = self.in_flight.front().filter(|(end, _)| *end <= until) {
            self.in_flight.pop_front();
            self.now = end;
            if let Some(key) = timed_out {
                self.policy.on_error(&self.observation(key));
            }
        }
        self.now = until;
    }

    /// Runs in steady state, with a miss on an expired key after each interval, and lets the last queries end.
    pub(super) fn run_healthy(&mut self, period: Time, interval: Time) {
        let end = self.now + period;
        while self.now + TIMEOUT < end {
            self.miss(Key { queried: None, has_copy: true });
            self.wait(interval);
        }
        self.wait(end.max(self.busy_until) - self.now);
    }

    /// Handles a miss while the database is up.
    pub(super) fn miss(&mut self, key: Key) -> Request {
        let request = self.decide(key);
        if request.action == OnMiss::Fetch {
            self.busy_until = (self.now + QUERY_TIME).max(self.busy_until + RESULT_INTERVAL);
            let timeout = self.now + TIMEOUT;
            let timed_out = (self.busy_until > timeout).then_some(Key { queried: Some(self.now), ..key });
            self.in_flight.push_back((self.busy_until.min(timeout), timed_out));
        }
        request
    }

    /// Handles a miss while the database is down, and also returns whether the request succeeded.
    pub(super) fn miss_in_outage(&mut self, key: &mut Key, outage_end: Time) -> (Request, bool) {
        let mut request = self.decide(*key);
        if request.action != OnMiss::Fetch {
            let succeeded = request.action == OnMiss::ServeStale && key.has_copy;
            return (request, succeeded);
        }
        while self.now < request.at + TIMEOUT {
            if self.now >= outage_end {
                return (request, true);
            }
            key.queried = Some(self.now);
            self.now += ERROR_TIME;
            let seen = self.observation(*key);
            let action = self.policy.on_error(&seen);
            request.error = Some((self.now, seen, action));
            key.has_copy &= action != OnError::Delete;
            if action != OnError::Retry {
                return (request, action == OnError::ServeStale && key.has_copy);
            }
        }
        (request, false)
    }

    fn decide(&mut self, key: Key) -> Request {
        let seen = self.observation(key);
        Request { at: self.now, seen, action: self.policy.on_miss(&seen), error: None }
    }

    fn observation(&self, Key { queried, has_copy }: Key) -> Observation {
        Observation { queries: self.queries(), asked: queried.map_or(Time::MAX, |at| self.now - at), has_copy }
    }
}

/// The most queries in flight in the second after a cold restart, for comparison with the simulator. The traffic is
/// that of `flood`, which stops as soon as the limit is exceeded.
pub fn peak_after_cold_restart(policy: Answer, at: Time) -> u32 {
    let mut shop = Shop::new(policy);
    shop.run_healthy(at, USUAL_INTERVAL);
    let mut peak = 0;
    for _ in 0..FULL_TRAFFIC_MISSES {
        shop.wait(FULL_TRAFFIC_INTERVAL);
        shop.miss(Key { queried: None, has_copy: false });
        peak = peak.max(shop.queries());
    }
    peak
}
