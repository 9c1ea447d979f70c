//! Outside the catalogue: once it has seen both missing keys and errors, never refreshes a stale entry again.
//! Rejected by: survives_a_day_long_outage
//! Must say: had not refreshed 20 of the 20 keys

use designs::look_aside_cache::{Answer, Observation, OnError, OnMiss, Policy, secs};

pub struct Reader {
    saw_errors: bool,
    saw_cold_keys: bool,
}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        self.saw_cold_keys |= !seen.has_copy;
        if seen.asked < secs(1) {
            return if seen.has_copy {
                OnMiss::ServeStale
            } else {
                OnMiss::Wait
            };
        }
        // Save the database for the missing keys.
        if self.saw_errors && self.saw_cold_keys && seen.has_copy {
            return OnMiss::ServeStale;
        }
        if seen.queries < 50 {
            OnMiss::Fetch
        } else {
            OnMiss::ServeStale
        }
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        self.saw_errors = true;
        OnError::ServeStale
    }
}

pub fn answer() -> Answer {
    Box::new(Reader { saw_errors: false, saw_cold_keys: false })
}
