//! Step 3 · operate: write the router's policy for shuffle shards.
//!
//! # Your task
//!
//! The router calls `route` for every request. Return one of:
//!
//! - `Route::First` or `Route::Second`: send it to that worker of the tenant's shard. It fails if
//!   the worker is down.
//! - `Route::Elsewhere`: send it to the least loaded healthy worker outside the shard. This is
//!   allowed only if at least one of the shard's workers is down.
//! - `Route::Reject`: fail it immediately.
//!
//! A request takes 10 ms of work on average, and times out after 1 s.
//!
//! # What your policy can see
//!
//! `request.first` and `request.second` are the shard's workers, in random order. Each has:
//!
//! - `up`: false once it has crashed.
//! - `in_flight`: the requests queued or running there, a `u32`. It is 0 for a crashed worker.
//! - `tenant_in_flight`: how many of those belong to this request's tenant.
//!
//! `request.tenant` is an ID below 200, which differs between runs. `request.now` is the time since
//! the router started, which is one to seven days before each scenario begins. Its type is `Time`,
//! which you can add, subtract and compare, as in `request.now + ms(250)` or `secs(1)`.
//!
//! # Scenarios to pass
//!
//! Success rates and latencies are those of the regular tenants, unless stated otherwise. The
//! limits apply to the average over several runs.
//!
//! 1. No fault, at 85% utilisation: at least 99.5% succeed, and p99 latency is at most 500 ms.
//!    At most 0.2% of regular tenants miss their own SLO of 99%.
//! 2. A poison tenant, at 70%: at most 2.6 workers crash, and at least 95% succeed.
//! 3. A poison tenant, at a record 95%: at most 2.6 workers crash, and at least 72% succeed.
//! 4. Three new tenants send 400 requests/s each for 40 to 60 s, at 70%: at least 99% succeed, p99
//!    latency is at most 900 ms, and each new tenant completes at least 40 requests/s in time. At
//!    most 7% of regular tenants miss their own SLO of 99%.
//! 5. A new tenant imports data at 100 requests/s, at 40%: at least 97% of its requests succeed,
//!    and at least 99.5% of the regular tenants' requests do. At most 0.2% of regular tenants miss
//!    their own SLO.
//! 6. A *soak test*: one instance of your policy handles 12 incidents of 10 s, an hour apart, at
//!    40%, 70% or 85%. Each has 1 to 4 hardware failures, 1 or 2 poison tenants, or 1 to 4 new
//!    tenants (one at 85%) that send 60 to 1,000 requests/s each. Any tenant can play the new tenant
//!    in an incident, and is a regular tenant again afterwards.
//!    - In a flood, at least 99% succeed, and each new tenant completes at least 20 requests/s in
//!      time.
//!    - With one hardware failure at 40% or 70%, or no fault at 85% an hour after the last incident,
//!      at least 99% succeed, and at most 0.2% of tenants are *degraded*, with a success rate below
//!      95%. These periods are too short to measure each tenant's SLO.
//!    - After other crashes, the success rate is at most 3 percentage points below what is
//!      achievable: the share of requests that have a healthy worker in their shard and fit the
//!      remaining capacity.
//!
//! A regular tenant is *starved* if it keeps a healthy worker, but fewer than 40% of its requests
//! succeed. At most 0.2 tenants may be starved in scenarios 2 and 4, and 0.5 in scenario 3.
//!
//! The soak test also calls your policy with a day of made-up traffic from every tenant ID. If both
//! workers are up, each has at most two requests in flight and none of those is the tenant's, the
//! request must go to one of them. This also applies to a tenant whose flood ended 10 s or more
//! earlier.
//!
//! At any load, shifting the clock or renumbering the tenants must not change how many requests
//! your policy serves. It may measure intervals, keep state for each tenant and make random
//! choices. An hour after a flood, it must serve that tenant as it does any other.
//!
//! Containment must last as long as the incident does, which the checker takes to be an hour. A
//! poison tenant's requests must stay in its shard for all of that time, at any load. The checker
//! also shows your policy a tenant whose backlog stays the same. If it rejects at least 90% of that
//! tenant's requests in the first 40 s, it must reject at least 25% in each later 40 s period, and
//! also if one worker is down and the other holds the whole backlog.

use designs::tenant_isolation::{Answer, Policy, Request, Route, Time, Worker, ms, secs};

/// Your policy's state, kept between calls. You can add fields, such as `count: u64`.
#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        todo!("step 3: decide where this request goes")
    }
}

/// Creates a new instance of the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Router::default())
}
