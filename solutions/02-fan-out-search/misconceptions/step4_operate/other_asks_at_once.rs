//! Outside the catalogue: returns AskAgain with no delay until it runs out of calls.
//! Rejected by: cuts_the_tail_of_an_ordinary_day

use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    fn decide(&mut self, _: &Observation) -> Action {
        Action::AskAgain(ms(0))
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Workers,
        expects: [
            Expect::LatencyP99(ms(45), ms(85)),
            Expect::ExtraRequests(percent(3.5), percent(6)),
        ],
        reverses_when: (Quantity::StormFactor, 3.2),
    }
}

pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
