//! The policy that decides where the router sends each request.

use sim::Time;

/// Every tenant ID is below this number.
pub const TENANT_IDS: usize = 200;

/// What the router knows about one worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Worker {
    /// False once the worker has crashed.
    pub up: bool,
    /// Requests that are queued or running there, from all tenants. It is 0 for a crashed worker.
    pub in_flight: u32,
    /// How many of those belong to this request's tenant.
    pub tenant_in_flight: u32,
}

/// A request, and the two workers in its tenant's shard, in random order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The tenant's ID, which differs from run to run.
    pub tenant: usize,
    /// The time since the router started, which may be days before the scenario begins.
    pub now: Time,
    /// One worker in the shard.
    pub first: Worker,
    /// The other worker in the shard.
    pub second: Worker,
}

/// Where a request goes. It fails if it is sent to a crashed worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// To `request.first`.
    First,
    /// To `request.second`.
    Second,
    /// To the least loaded healthy worker outside the shard, if there is one. Not allowed while both workers are up.
    Elsewhere,
    /// Nowhere: the request fails immediately.
    Reject,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// The router's policy. One instance sees every request.
pub trait Policy {
    /// Decides where a request goes.
    fn route(&mut self, request: &Request) -> Route;
}
