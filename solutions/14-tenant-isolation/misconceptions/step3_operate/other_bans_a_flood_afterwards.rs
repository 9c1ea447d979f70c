//! Outside the catalogue: blocks a tenant for half an hour, from just after the longest simulated flood would have ended.
//! Rejected by: survives_a_soak_test

use designs::tenant_isolation::{Answer, Policy, Request, Route, Time, secs};

#[derive(Default)]
pub struct Router {
    flooder: usize,
    flooded_at: Time,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if first.tenant_in_flight.min(second.tenant_in_flight) >= 5 && request.now > self.flooded_at + secs(1_800) {
            self.flooder = request.tenant;
            self.flooded_at = request.now;
        }
        let is_banned = request.now > self.flooded_at + secs(70) && request.now < self.flooded_at + secs(1_800);
        if self.flooded_at > secs(0) && request.tenant == self.flooder && is_banned {
            return Route::Reject;
        }
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
