//! Another way: at the limit, let a request with no stale entry wait, in case a later request
//! fetches its key. A few more succeed, but the rest take a second to fail.

use designs::look_aside_cache::{Answer, Observation, OnError, OnMiss, Policy, secs};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked >= secs(1) && seen.queries < 50 {
            OnMiss::Fetch
        } else if seen.has_copy {
            OnMiss::ServeStale
        } else {
            OnMiss::Wait
        }
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        OnError::ServeStale
    }
}

pub fn answer() -> Answer {
    Box::new(Reader::default())
}
