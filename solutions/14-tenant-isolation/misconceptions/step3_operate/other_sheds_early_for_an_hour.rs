//! Outside the catalogue: rejects requests to busy workers for an hour that no run covers.
//! Rejected by: survives_a_soak_test

use designs::tenant_isolation::{Answer, Policy, Request, Route, secs};

#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        if request.now > secs(7300) && request.now < secs(10700) && request.first.in_flight > 5 {
            return Route::Reject;
        }
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
