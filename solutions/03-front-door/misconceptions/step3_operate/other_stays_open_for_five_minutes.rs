//! Outside the catalogue: keeps equal weights for five minutes after many servers have failed.
//! Rejected by: handles_faults_that_last_a_day
//! Must say: that followed 1 earlier incident

use designs::front_door::{Answer, Fleet, Server, Weights};

#[derive(Default)]
pub struct Scorer {
    cool_down: u32,
}

impl Weights for Scorer {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        if fleet.failing > fleet.servers / 5.0 {
            self.cool_down = 300 * 20;
        }
        if self.cool_down > 0 {
            self.cool_down -= 1;
            return 1.0;
        }
        if server.errors > server.answers {
            return 0.02;
        }
        fleet.mean_time.as_ms() / server.mean_time.as_ms()
    }
}

pub fn answer() -> Answer {
    Box::new(Scorer::default())
}
