//! Outside the catalogue: blocks a tenant that has sent over 200 requests/s for two minutes, until it slows down.
//! Rejected by: contains_and_forgives_a_tenant
//! Must say: served none of the tenant's requests

use designs::tenant_isolation::{Answer, Policy, Request, Route, TENANT_IDS, Time, secs};

pub struct Router {
    second_began: Vec<Time>,
    requests: Vec<u32>,
    noisy_seconds: Vec<u32>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        let tenant = request.tenant;
        if request.now >= self.second_began[tenant] + secs(1) {
            let was_noisy = self.requests[tenant] > 200;
            self.noisy_seconds[tenant] = if was_noisy { self.noisy_seconds[tenant] + 1 } else { 0 };
            self.second_began[tenant] = request.now;
            self.requests[tenant] = 0;
        }
        self.requests[tenant] += 1;
        if self.noisy_seconds[tenant] >= 120 {
            return Route::Reject;
        }
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router {
        second_began: vec![secs(0); TENANT_IDS],
        requests: vec![0; TENANT_IDS],
        noisy_seconds: vec![0; TENANT_IDS],
    })
}
