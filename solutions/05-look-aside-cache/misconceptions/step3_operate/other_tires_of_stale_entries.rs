//! Outside the catalogue: stops serving stale entries after 50,000 errors.
//! Rejected by: survives_a_day_long_outage
//! Must say: into a database outage of

use designs::look_aside_cache::{Answer, Observation, OnError, OnMiss, Policy, secs};

#[derive(Default)]
pub struct Reader {
    errors: u32,
}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked > secs(1) && seen.queries < 40 {
            OnMiss::Fetch
        } else if seen.has_copy {
            OnMiss::ServeStale
        } else {
            OnMiss::Wait
        }
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        self.errors += 1;
        if self.errors > 50_000 {
            return OnError::GiveUp;
        }
        OnError::ServeStale
    }
}

pub fn answer() -> Answer {
    Box::new(Reader::default())
}
