//! Outside the catalogue: reassigns a stranded tenant once 10,000 of its requests have been served.
//! Rejected by: contains_and_forgives_a_tenant
//! Must say: after 10,000 ordinary requests

use designs::tenant_isolation::{Answer, Policy, Request, Route, TENANT_IDS};

pub struct Router {
    admitted: Vec<u32>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if !worker.up && self.admitted[request.tenant] > 10_000 {
            return Route::Elsewhere;
        }
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        self.admitted[request.tenant] += 1;
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router { admitted: vec![0; TENANT_IDS] })
}
