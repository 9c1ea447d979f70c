//! Outside the catalogue: rejects requests once a third of the workers that it sees are down.
//! Rejected by: survives_a_soak_test

use designs::tenant_isolation::{Answer, Policy, Request, Route};

#[derive(Default)]
pub struct Router {
    share_down: f64,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        self.share_down = 0.999 * self.share_down + if first.up { 0.0 } else { 0.001 };
        if self.share_down > 0.33 {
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
