//! Outside the catalogue: stops hedging for good once its budget has declined 200,000 requests.
//! Rejected by: is_back_to_normal_after_many_storms
//! Must say: earlier storms, your policy hedged no requests

use designs::fan_out_search::{Action, Answer, Observation, Policy, ms};

#[derive(Default)]
pub struct Hedger {
    declined: u32,
}

impl Policy for Hedger {
    fn decide(&mut self, seen: &Observation) -> Action {
        if self.declined >= 200_000 {
            return Action::Wait;
        }
        if seen.waited < ms(22) {
            return Action::AskAgain(ms(22) - seen.waited);
        }
        if seen.hedges_last_second * 100 < seen.requests_last_second * 7 {
            return Action::Hedge;
        }
        self.declined += 1;
        Action::Wait
    }
}

pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
