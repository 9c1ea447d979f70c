//! Outside the catalogue: ejects servers at 25% errors, some seconds before its guard counts them.
//! Rejected by: keeps_serving_when_half_the_fleet_fails
//! Must say: your policy overloaded some healthy servers

use designs::front_door::{Answer, Fleet, Server, Weights};

#[derive(Default)]
pub struct Scorer {}

impl Weights for Scorer {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        if fleet.failing > fleet.servers / 5.0 {
            return 1.0;
        }
        if server.errors > 0.25 * (server.errors + server.answers) {
            return 0.0;
        }
        fleet.mean_time.as_ms() / server.mean_time.as_ms()
    }
}

pub fn answer() -> Answer {
    Box::new(Scorer::default())
}
