//! Another way: use no counters. Hedge only when nearly all of the query's other leaves have
//! responded, so that each query hedges only its last few requests.

use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    fn decide(&mut self, seen: &Observation) -> Action {
        // If many leaves are outstanding, the slowness is not specific to this leaf.
        if seen.waited < ms(20) || seen.still_waiting * 100 > seen.leaves * 5 {
            return Action::AskAgain(ms(8));
        }
        Action::Hedge
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Workers,
        expects: [
            Expect::LatencyP99(ms(45), ms(85)),
            Expect::ExtraRequests(percent(1.8), percent(3.5)),
        ],
        reverses_when: (Quantity::StormFactor, 3.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
