//! The lab, which compares a timeout policy with waiting for an operator, on the same writes and faults.

pub(crate) mod comparison;
pub mod experiments;
pub mod facts;
pub mod format;
mod knobs;
mod overview;
pub(crate) mod parameters;
pub(crate) mod sampling;

use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use parameters::Parameters;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Wait or promote",
    setup: "The network between the coasts fails. One policy promotes the West using the timeouts you choose, and the \
            other waits for an operator. The fault starts 10 s into the run, and the run ends 30 s after the fault \
            does. Both policies get the same writes and the same faults.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::PROMOTION_TIMEOUT.name,
        down: knobs::FREEZE_TIMEOUT.name,
        result: "stranded_chosen",
    },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let parameters = Parameters::from_knobs(values);
    let policy = parameters.policy();
    Pair::beside_waiting(&parameters.setup(seed), "your timeouts", &|| Box::new(policy), seed).into_lab_run()
}
