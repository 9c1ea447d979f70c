//! The built-in policies, which the lab runs and the checker compares answers with.

use crate::model::policy::{Action, Policy, Replica};
use sim::Stream;

/// The imbalance that the brief's cache-aware policy allows, in requests.
pub const ALLOWED_IMBALANCE: u32 = 32;
/// The queue length at which the built-in admission control rejects a request.
pub const QUEUE_LIMIT: u32 = 2;

/// How a built-in router picks a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// The replica with the fewest requests in flight.
    LeastConnections,
    /// Rendezvous hashing by tenant, so that losing a replica moves only its own tenants.
    TenantHash,
    /// The least loaded replica with the prefix, unless it is more than this many requests above the minimum.
    CacheAware(u32),
}

/// A placement, with optional admission control.
#[derive(Clone, Copy, Debug)]
pub struct Routing {
    /// How to pick a replica.
    pub placement: Placement,
    /// Rejects a request if that replica already has this many queued.
    pub queue_limit: Option<u32>,
}

impl Routing {
    /// The brief's first policy.
    pub const LEAST_CONNECTIONS: Routing = Routing { placement: Placement::LeastConnections, queue_limit: None };
    /// The brief's second policy.
    pub const TENANT_HASH: Routing = Routing { placement: Placement::TenantHash, queue_limit: None };
    /// The brief's third policy.
    pub const CACHE_AWARE: Routing = Routing { placement: Placement::CacheAware(ALLOWED_IMBALANCE), queue_limit: None };
    /// The third policy with admission control.
    pub const WITH_QUEUE_LIMIT: Routing = Routing { queue_limit: Some(QUEUE_LIMIT), ..Routing::CACHE_AWARE };
}

impl Policy for Routing {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        let replicas = replicas.iter();
        let chosen = match self.placement {
            Placement::LeastConnections => replicas.min_by_key(|r| r.in_flight),
            Placement::TenantHash => replicas.max_by_key(|r| Stream::new(tenant as u64, r.id as u64).below(0, 1 << 62)),
            Placement::CacheAware(imbalance) => {
                replicas.min_by_key(|r| (r.in_flight + if r.has_prefix { 0 } else { imbalance }, !r.has_prefix))
            }
        };
        let admitted = chosen.filter(|r| self.queue_limit.is_none_or(|limit| r.queued < limit));
        admitted.map_or(Action::Reject, |r| Action::Send(r.id))
    }
}

/// The replica with no queue that a request could go to, without a spill that would do more harm than good.
pub(crate) fn headroom(replicas: &[Replica]) -> Option<&Replica> {
    let action = Routing { queue_limit: Some(1), ..Routing::CACHE_AWARE }.route(0, replicas);
    replicas.iter().find(|replica| action == Action::Send(replica.id))
}
