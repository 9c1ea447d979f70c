//! Load-balancing policies, and the interface for the weights that learners write.

use sim::{Stream, Time};

/// A load balancer's statistics for one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Successful requests.
    pub answers: u32,
    /// Failed requests: errors and timeouts.
    pub errors: u32,
    /// Total latency of these requests.
    pub time: Time,
}

sim::merge!(Counts { answers, errors, time });

/// What a load balancer can see when it picks a server.
pub struct View<'a> {
    /// Time since the run began.
    pub now: Time,
    /// Its in-flight requests to each server.
    pub in_flight: &'a [u32],
    /// Recent statistics for each server. Updated before every choice only if the policy needs them.
    pub counts: &'a [Counts],
    /// Whether a server's health check is green.
    pub check: &'a dyn Fn(usize) -> bool,
}

/// Where a request goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// To this server, counted from 0.
    Server(usize),
    /// To no server: the request fails.
    Reject,
}

/// A load-balancing policy. Each load balancer has its own instance.
pub trait Policy {
    /// Picks the server for a request.
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice;

    /// Called periodically, so that a weighted policy can update its weights.
    fn refresh(&mut self, view: &View) {
        let _ = view;
    }

    /// Whether the statistics must be updated before every choice.
    fn needs_counts(&self) -> bool {
        false
    }
}

/// One server's current state, and its statistics for the last 10 s.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Server {
    /// The server's index, starting at 0.
    pub number: usize,
    /// Whether its health check is green.
    pub check_ok: bool,
    /// Requests in flight: sent to this server and not yet completed.
    pub open: f64,
    /// Successful requests.
    pub answers: f64,
    /// Failed requests: errors and timeouts.
    pub errors: f64,
    /// Mean latency, including errors and timeouts. For a server with no responses, this is the fleet's mean.
    pub mean_time: Time,
}

/// Statistics for all servers together, for the same 10 s.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fleet {
    /// The number of servers.
    pub servers: f64,
    /// The number of servers that failed at least half of their completed requests.
    pub failing: f64,
    /// Successful requests.
    pub answers: f64,
    /// Failed requests.
    pub errors: f64,
    /// Mean latency, including errors and timeouts.
    pub mean_time: Time,
}

/// A learner's weighting function.
pub type Answer = Box<dyn Weights>;

/// Assigns a weight to each server.
pub trait Weights {
    /// Returns one server's weight, which must be finite and at least 0. Requests are distributed in proportion to the
    /// weights, which are capped at one million.
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64;
}
