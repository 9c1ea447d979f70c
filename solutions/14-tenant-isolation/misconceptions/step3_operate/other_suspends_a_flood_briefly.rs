//! Outside the catalogue: blocks a tenant for ten minutes once it has flooded for ten.
//! Rejected by: contains_and_forgives_a_tenant
//! Must say: served none of the tenant's requests

use designs::tenant_isolation::{Answer, Policy, Request, Route, TENANT_IDS, Time, secs};

pub struct Router {
    flooding_since: Vec<Time>,
    last_limited: Vec<Time>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        let tenant = request.tenant;
        if worker.tenant_in_flight >= 5 {
            if request.now > self.last_limited[tenant] + secs(300) {
                self.flooding_since[tenant] = request.now;
            }
            self.last_limited[tenant] = request.now;
        }
        let is_long_flood = self.last_limited[tenant] > self.flooding_since[tenant] + secs(600);
        if is_long_flood && request.now < self.last_limited[tenant] + secs(600) {
            return Route::Reject;
        }
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router { flooding_since: vec![secs(0); TENANT_IDS], last_limited: vec![secs(0); TENANT_IDS] })
}
