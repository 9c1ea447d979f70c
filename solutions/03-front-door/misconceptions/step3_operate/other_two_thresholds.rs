//! Outside the catalogue: ejects a server at 40% errors, but its guard counts only those at 50%.
//! Rejected by: copes_with_any_shared_error_rate
//! Must say: while every server failed 4

use designs::front_door::{Answer, Fleet, Server, Weights};

#[derive(Default)]
pub struct Scorer {}

impl Weights for Scorer {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        if fleet.failing > fleet.servers / 5.0 {
            return 1.0;
        }
        if server.errors > 0.4 * (server.errors + server.answers) {
            return 0.0;
        }
        fleet.mean_time.as_ms() / server.mean_time.as_ms()
    }
}

pub fn answer() -> Answer {
    Box::new(Scorer::default())
}
