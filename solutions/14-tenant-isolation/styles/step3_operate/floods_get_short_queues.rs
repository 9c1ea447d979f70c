//! Another way: a tenant that exceeds 150 requests/s may use only a worker that is nearly idle.

use designs::tenant_isolation::{Answer, Policy, Request, Route, Time, secs};

/// The requests/s that drain from each tenant's leaky bucket.
const RATE: f64 = 150.0;
/// A tenant is flooding while its bucket holds more requests than this.
const BURST: f64 = 20.0;

pub struct Router {
    levels: Vec<f64>,
    last_seen: Vec<Time>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let tenant = request.tenant;
        let drained = (request.now - self.last_seen[tenant]).as_secs() * RATE;
        // The cap lets the bucket empty within a second of the flood's end.
        self.levels[tenant] = (self.levels[tenant] - drained).clamp(0.0, 3.0 * BURST) + 1.0;
        self.last_seen[tenant] = request.now;
        let queue_limit = if self.levels[tenant] > BURST { 2 } else { 50 };

        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        if !worker.up || worker.in_flight >= queue_limit || worker.tenant_in_flight >= 8 {
            return Route::Reject;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router { levels: vec![0.0; 200], last_seen: vec![secs(0); 200] })
}
