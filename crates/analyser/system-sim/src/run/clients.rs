//! What callers keep for each call: retry tokens, deadlines, and each replica's connection pool and circuit breaker.

use super::breaker::Breaker;
use super::scale::workers;
use super::{HORIZON, Plan};
use crate::description::{Call, time};
use sim::parts::Key;
use sim::{Discipline, Station, Time};
use std::collections::VecDeque;

/// One call's state, and the values that every request needs.
pub(super) struct CallState {
    /// The call whose retry tokens and clients this one uses: itself, unless it is a route's version of another.
    pub(super) link: usize,
    /// The parallel requests of one round, and how many must succeed.
    pub(super) width: (u32, u32),
    pub(super) timeout: Option<Time>,
    /// The attempts, by deadline, including some that have ended. One timer serves them all, since most never time out.
    pub(super) deadlines: VecDeque<(Time, Key)>,
    pub(super) has_timer: bool,
    pub(super) retry_tokens: f64,
    /// Whether it has a connection pool or a circuit breaker.
    pub(super) has_clients: bool,
    /// By calling replica: an index into the run's clients.
    pub(super) clients: Vec<Option<u32>>,
}

impl CallState {
    pub(super) fn new(plan: &Plan<'_>, c: usize) -> CallState {
        let (calls, call) = (&plan.system.calls, &plan.system.calls[c]);
        let is_base = |other: &Call| other.route.is_none() && (other.from, other.to) == (call.from, call.to);
        let (sent, needed) = call.width(&plan.system.components[call.to]);
        let link = call.route.and_then(|_| calls.iter().position(is_base)).unwrap_or(c);
        CallState {
            link,
            has_clients: calls[link].pool.is_some() || calls[link].breaker.is_some(),
            width: (sent as u32, needed as u32),
            timeout: (call.timeout < HORIZON).then(|| time(call.timeout)),
            deadlines: VecDeque::new(),
            has_timer: false,
            retry_tokens: f64::INFINITY,
            clients: Vec::new(),
        }
    }
}

/// One replica's client for one callee.
pub(super) struct Client {
    pub(super) pool: Option<Pool>,
    pub(super) breaker: Option<Breaker>,
}

pub(super) struct Pool {
    /// Queues the requests that wait for a connection, including some that have given up.
    pub(super) connections: Station<Key>,
    /// Connections are rounded up like workers, and idle in the same way; see [`Size::rest`](super::scale::Size::rest).
    pub(super) rest: f64,
}

impl Client {
    pub(super) fn new(plan: &Plan<'_>, call: &Call) -> Client {
        let fraction = call.from.map_or(1.0, |from| plan.scale.sizes[from].fraction);
        let pool = call.pool.map(|pool| {
            let (size, rest) = workers(pool.size * fraction);
            let waiting = if pool.timeout > 0.0 { usize::MAX } else { 0 };
            Pool { connections: Station::new(size, waiting, Discipline::Fifo), rest }
        });
        Client { pool, breaker: call.breaker.map(|settings| Breaker::new(settings, fraction)) }
    }
}
