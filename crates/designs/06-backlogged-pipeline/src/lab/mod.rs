//! The lab: two policies for choosing the next message handle the same messages after a worker outage.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod parameters;
pub(crate) mod recording;
pub(crate) mod sampling;

use crate::model::system::{System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use parameters::system;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Draining a backlog",
    setup: "Shops enqueue 5 messages/s, and six workers each send 1 message/s. At minute 10, the workers go down for \
            30 minutes. Both policies handle the same messages.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::OUTAGE_DURATION.name,
        down: knobs::NOTIFICATION_TTL.name,
        result: "in_time_chosen",
    },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let system = system(values);
    let sides = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        Side { name: knob.option(policy).label, run: SystemRun::new(&system, policy.build(values), seed) }
    });
    Pair::new(sides, system).into_lab_run()
}

/// The system for lab settings such as `outage=0`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}
