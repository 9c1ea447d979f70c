//! Outside the catalogue: keeps restricting a tenant that once flooded.
//! Rejected by: survives_a_soak_test

use designs::tenant_isolation::{Answer, Policy, Request, Route};

#[derive(Default)]
pub struct Router {
    flooded: Vec<usize>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if self.flooded.contains(&request.tenant) {
            if worker.tenant_in_flight == 0 && worker.in_flight > 2 && first.up && second.up {
                return Route::Reject;
            }
        } else if first.tenant_in_flight >= 5 && second.tenant_in_flight >= 5 {
            self.flooded.push(request.tenant);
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
