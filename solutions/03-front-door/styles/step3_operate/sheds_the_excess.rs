//! Another way: when many servers fail, fill the healthy ones to 85% utilisation, and shed the rest
//! of the load on the failing ones. More requests succeed, but they queue for longer.

use designs::front_door::{Answer, Fleet, Server, Weights};

/// The load, as a share of the whole fleet's capacity.
const LOAD: f64 = 0.6;
const TARGET_UTILISATION: f64 = 0.85;

#[derive(Default)]
pub struct Scorer {}

impl Weights for Scorer {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        let is_failing = server.errors > server.answers;
        if fleet.failing <= fleet.servers / 5.0 {
            return if is_failing {
                0.02
            } else {
                fleet.mean_time.as_ms() / server.mean_time.as_ms()
            };
        }
        let healthy = fleet.servers - fleet.failing;
        // The failing servers always keep some traffic, so that we notice when they recover.
        let healthy_share = (TARGET_UTILISATION * healthy / (LOAD * fleet.servers)).min(0.98);
        if is_failing {
            (1.0 - healthy_share) / fleet.failing
        } else {
            healthy_share / healthy.max(1.0)
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Scorer::default())
}
