//! The lab, which compares two routing policies on the same requests.

pub(crate) mod comparison;
pub(crate) mod experiments;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::policy::Answer;
use crate::model::setup::Setup;
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Two routing policies",
    setup: "Two routers handle the same requests, each with its own fleet of replicas. Any fault begins after a \
            two-minute warm-up, and the results cover the requests that arrive in the next five minutes. A request is \
            on time if it completes and its first token comes within 2 s.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::REQUEST_RATE.name, down: knobs::PREFIX.name, result: "on_time_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

/// The lab's fleet and workload for a set of knob values.
pub(crate) fn setup(values: &KnobValues) -> Setup {
    let mut setup = knobs::setup(values);
    if setup.crashed > 0 {
        // The charts also show the five minutes after the replicas return.
        setup.tail = setup.cold_start;
    }
    setup
}

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let policies = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        (knob.option(policy).label, Box::new(policy.build(values)) as Answer)
    });
    Pair::new(policies, setup(values), seed).into_lab_run()
}
