//! Outside the catalogue: keeps a rate limit on a tenant that once flooded.
//! Rejected by: contains_and_forgives_a_tenant
//! Must say: after 1 flood from tenant

use designs::tenant_isolation::{Answer, Policy, Request, Route, TENANT_IDS, Time, ms, secs};

pub struct Router {
    rejected: Vec<u32>,
    full_at: Vec<Time>,
}

impl Policy for Router {
    fn route(&mut self, request: &Request) -> Route {
        let (first, second) = (request.first, request.second);
        let use_first = !second.up || (first.up && first.in_flight <= second.in_flight);
        let worker = if use_first { first } else { second };
        let (tenant, now) = (request.tenant, request.now);
        if worker.tenant_in_flight >= 5 {
            self.rejected[tenant] += 1;
        }
        if !worker.up || worker.in_flight >= 50 || worker.tenant_in_flight >= 5 {
            return Route::Reject;
        }
        if self.rejected[tenant] > 1_000 {
            let full_at = self.full_at[tenant].max(now) + ms(16);
            if full_at > now + secs(1) {
                return Route::Reject;
            }
            self.full_at[tenant] = full_at;
        }
        if use_first { Route::First } else { Route::Second }
    }
}

pub fn answer() -> Answer {
    Box::new(Router { rejected: vec![0; TENANT_IDS], full_at: vec![secs(0); TENANT_IDS] })
}
