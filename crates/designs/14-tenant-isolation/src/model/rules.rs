//! The built-in routing policies.

use crate::model::policy::{Answer, Policy, Request, Route, TENANT_IDS};
use sim::{Time, secs};

/// Which limits the router enforces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    All,
    RateLimit,
    QueueLimit,
    QueueAndTenantLimits,
}

/// The settings of a built-in policy.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rules {
    pub(crate) admission: Admission,
    /// Requests/s per tenant, with a burst of one second's worth.
    pub(crate) rate_limit: u64,
    /// Requests in flight per worker.
    pub(crate) queue_limit: u32,
    /// Requests in flight per tenant and worker.
    pub(crate) tenant_limit: u32,
    pub(crate) least_loaded: bool,
    /// Whether a tenant with no healthy worker may use one outside its shard.
    pub(crate) reassign: bool,
}

impl Rules {
    /// The brief's router, which enforces none of the limits.
    pub const BRIEF: Rules = Rules {
        admission: Admission::All,
        rate_limit: 20,
        queue_limit: 50,
        tenant_limit: 5,
        least_loaded: false,
        reassign: false,
    };

    /// Creates a policy with these settings.
    pub fn build(self) -> Answer {
        Box::new(BuiltIn { rules: self, bucket_full_at: vec![Time::ZERO; TENANT_IDS] })
    }
}

struct BuiltIn {
    rules: Rules,
    /// When each tenant's token bucket will have refilled.
    bucket_full_at: Vec<Time>,
}

impl BuiltIn {
    fn take_token(&mut self, request: &Request) -> bool {
        let full_at = self.bucket_full_at[request.tenant].max(request.now) + secs(1) / self.rules.rate_limit;
        let available = full_at <= request.now + secs(1);
        if available {
            self.bucket_full_at[request.tenant] = full_at;
        }
        available
    }
}

impl Policy for BuiltIn {
    fn route(&mut self, request: &Request) -> Route {
        let (rules, first, second) = (self.rules, request.first, request.second);
        let prefers_second = !first.up || (rules.least_loaded && second.in_flight < first.in_flight);
        let (route, worker) = if second.up && prefers_second {
            (Route::Second, second)
        } else {
            (Route::First, first)
        };
        let has_space = worker.in_flight < rules.queue_limit;
        let admitted = match rules.admission {
            Admission::All => true,
            Admission::RateLimit => self.take_token(request),
            Admission::QueueLimit => has_space,
            Admission::QueueAndTenantLimits => has_space && worker.tenant_in_flight < rules.tenant_limit,
        };
        match (admitted, worker.up) {
            (true, true) => route,
            (true, false) if rules.reassign => Route::Elsewhere,
            _ => Route::Reject,
        }
    }
}
