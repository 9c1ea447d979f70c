//! Step 3 · operate: keep one bad tenant from taking the others down.
//!
//! Each tenant has a shard of two workers, which it shares with other tenants. A request takes
//! about 10 ms of work and times out after 1 s. The starter is the router in production today.
//! Run it to see what goes wrong, then fix it.
//!
//! Your router must keep the regular tenants served, as far as the healthy workers in their shards
//! have the capacity:
//!
//! - at the daily peak, and when a worker fails;
//! - when a *poison* tenant crashes every worker that it reaches, even at record load;
//! - when a few tenants flood their shards. They should still get some service every minute.
//!
//! It must also let a tenant import for several minutes while there is spare capacity. Any tenant
//! can misbehave, for an hour or more, and must be served normally again within an hour of
//! stopping, or within 10 s after a first flood of up to a minute.
//!
//! In the longest test, a tenant sends 40,000 ordinary requests, then poison, then a five-minute
//! flood. Incidents of up to 30 hours are tested with a sample of their requests.

use designs::tenant_isolation::{Answer, Policy, Request, Route, Time, Worker, ms, secs};

/// State kept between calls, if you need any. For one value per tenant, add `counts: Vec<u32>`
/// here, and `counts: vec![0; 200]` in `answer`.
pub struct Router {}

impl Policy for Router {
    /// Returns `First`, `Second`, `Reject`, or `Elsewhere` (a worker outside the shard, allowed
    /// only if one of the shard's is down).
    ///
    /// `request.first` and `request.second` each have `up`, `in_flight` (requests queued or
    /// running there) and `tenant_in_flight` (how many of those are this tenant's).
    /// `request.tenant` is an ID below 200, and `request.now` is the time since the router started.
    fn route(&mut self, request: &Request) -> Route {
        if request.first.up {
            Route::First
        } else if request.second.up {
            Route::Second
        } else {
            Route::Elsewhere
        }
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Router {})
}
