//! Outside the catalogue: waits for a query that is up to 2 s old, even if it has failed and there is a stale entry.
//! Rejected by: survives_a_day_long_outage
//! Must say: at the end of a database outage of

use designs::look_aside_cache::{Answer, Observation, OnError, OnMiss, Policy, secs};

pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked < secs(2) {
            return OnMiss::Wait;
        }
        if seen.queries < 50 {
            OnMiss::Fetch
        } else {
            OnMiss::ServeStale
        }
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        OnError::ServeStale
    }
}

pub fn answer() -> Answer {
    Box::new(Reader {})
}
