//! Outside the catalogue: drops its tenant limit 65 s into a flood, and keeps a short queue limit.
//! Rejected by: survives_a_soak_test

use designs::tenant_isolation::{Answer, Policy, Request, Route, Time, secs};

#[derive(Default)]
pub struct Router {
    flood_began: Time,
    last_flooded: Time,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if worker.tenant_in_flight >= 5 {
            if request.now > self.last_flooded + secs(30) {
                self.flood_began = request.now;
            }
            self.last_flooded = request.now;
            if request.now < self.flood_began + secs(65) {
                return Route::Reject;
            }
        }
        if !worker.up || worker.in_flight >= 35 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
