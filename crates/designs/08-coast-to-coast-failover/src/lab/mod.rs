//! The lab, which compares a timeout policy with waiting for an operator, on the same writes and faults.

use crate::comparison::Pair;
use crate::knobs::{self, KNOBS};
use crate::overview::{ANSWERS, OVERVIEW};
use crate::parameters::Parameters;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};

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
