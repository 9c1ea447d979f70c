//! Outside the catalogue: has a good policy, but claims a crossover point where there is none.
//! Rejected by: the_claim_holds

use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    fn decide(&mut self, seen: &Observation) -> Action {
        if seen.waited < ms(20) {
            return Action::AskAgain(ms(20) - seen.waited);
        }
        if seen.hedges_last_second * 100 < seen.requests_last_second * 6 {
            return Action::Hedge;
        }
        Action::AskAgain(ms(20))
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Workers,
        expects: [
            Expect::LatencyP99(ms(45), ms(85)),
            Expect::ExtraRequests(percent(3.5), percent(6)),
        ],
        reverses_when: (Quantity::StormFactor, 1.2),
    }
}

pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
