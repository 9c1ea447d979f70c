//! Believes: if each leaf is fast for 99% of requests, then 99% of queries are fast.
//! Seen in: SLOs that cover only individual servers. Dean and Barroso 2013 open with the counterexample.
//! Rejected by: cuts_the_tail_of_an_ordinary_day
//! Must hear: how many of the 100 leaves have to be fast for a query to be fast?

use designs::fan_out_search::{Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    fn decide(&mut self, _seen: &Observation) -> Action {
        Action::Wait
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
