//! The numbers that the design's pages quote by key.

use crate::lab::{self, LAB};
use crate::model::policy::{Action, Observation, Policy};
use crate::model::rules::HedgeAfter;
use crate::model::system::{Cell, CellRun};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use judge::percent;
use sim::ms;

/// Hedging with a budget, except that a request that finds the budget used up is not reconsidered.
struct AskOnce(HedgeAfter);

impl Policy for AskOnce {
    fn decide(&mut self, observation: &Observation) -> Action {
        match self.0.decide(observation) {
            Action::AskAgain(_) if observation.waited >= self.0.after => Action::Wait,
            other => other,
        }
    }
}

/// The percentage of complete responses in the lab's storm, if the budget is checked only once per request.
fn storm_complete_ask_once() -> f64 {
    let storm = lab::cell_with("storm_factor=5", &lab::STORM_PHASES);
    let rule = AskOnce(HedgeAfter { after: ms(20), budget: percent(6.0) });
    let run = CellRun::new(&storm, Box::new(rule), SEED).finish();
    100.0 * run.totals()[2].complete_share()
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let meeting_slowest = 100.0 * (1.0 - libm::pow(0.99, 100.0));
    let leaf_mean = Cell::default().leaf_times().mean().as_ms();
    let mut all = answers();
    all.extend([
        Fact::new(
            "share_meeting_slowest_percent",
            "Queries with at least one leaf response above the leaf's p99",
            meeting_slowest,
            "%",
            0,
        ),
        Fact::new(
            "storm_complete_ask_once",
            "Complete responses in the storm, if the budget is checked only once per request",
            storm_complete_ask_once(),
            "%",
            1,
        ),
        Fact::new(
            "leaf_mean",
            "Mean processing time of a leaf request",
            leaf_mean,
            "ms",
            1,
        ),
    ]);
    all
}
