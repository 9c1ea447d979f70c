//! Private items that the tests in `crates/designs/tests` need.

use crate::model::sizing::{Choice, Fault, Proposal};
use crate::model::system::Scenario;
use crate::verdicts::attack::{self, Card};
use design_kit::lab::{KnobValues, LabSettings};
use design_kit::replay::Replay;

pub use crate::lab::knobs::FAULT;
pub use crate::model::system::measure::MAX_FRESH_LAG;

/// The scenario that the lab's knobs describe.
pub fn lab_scenario(values: &KnobValues, proposal: Proposal) -> Scenario {
    crate::lab::scenario(values, proposal)
}

/// The lab settings for a fault and a choice.
pub fn settings_for(fault: Fault, choice: &Choice) -> LabSettings {
    crate::lab::settings_for(fault, &[], choice)
}

/// The simulated mean number of scans that a region outage strands.
pub fn stranded() -> f64 {
    crate::lab::facts::stranded()
}

/// One proposal's results under a card.
#[derive(Clone, Copy, Debug)]
pub struct Results(attack::Results);

impl Results {
    /// Whether the proposal met every part of the SLO.
    pub fn meets_slo(&self) -> bool {
        self.0.meets_slo()
    }

    /// The read success rate in the worst window, from 0 to 1.
    pub fn read_success(&self) -> f64 {
        self.0.read_success
    }

    /// Seconds from the end of the fault until the views catch up.
    pub fn catch_up(&self) -> f64 {
        self.0.catch_up
    }
}

/// Runs both proposals under a card, pooling several seeds.
pub fn measure(card: &Card) -> [Results; 2] {
    attack::measure(card).map(Results)
}

/// The card with its load multiplied by `factor`.
pub fn scaled(card: &Card, factor: f64) -> Card {
    attack::scaled(card, factor)
}

/// Both proposals under a card.
pub fn scenarios(card: &Card) -> [Scenario; 2] {
    attack::scenarios(card)
}

/// One run of both proposals under a card.
pub fn replay(card: &Card, seed: u64) -> Replay {
    attack::replay(card, seed)
}

/// Checks that a card is within the attack step's bounds.
pub fn validate(card: &Card) -> Result<(), String> {
    attack::validate(card)
}
