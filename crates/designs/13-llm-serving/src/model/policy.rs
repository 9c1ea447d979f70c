//! The policy trait and its inputs. Learners read this file, so it must not contain a solution to any step.

/// The router's decision about a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Send the request to the replica with this [`Replica::id`].
    Send(usize),
    /// Fail the request immediately.
    Reject,
}

/// What the router knows about a live replica when a request arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The replica's number, which doesn't change when other replicas go down.
    pub id: usize,
    /// Its unfinished requests, whether running or queued.
    pub in_flight: u32,
    /// How many of those are waiting, either for memory or for the current step to end.
    pub queued: u32,
    /// Whether this request's prefix is in the replica's KV cache.
    pub has_prefix: bool,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// A routing policy. A single instance decides on all requests, one at a time.
pub trait Policy {
    /// Called once for each request. `replicas` lists the live replicas in order of id, and is never empty.
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action;
}
