//! The lab, which runs two evacuation policies after the same loss.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::plane::Plane;
use crate::model::system::{System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use design_kit::units::mins;
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};

pub(crate) fn system(values: &KnobValues) -> System {
    System {
        regions: values.get(&knobs::REGIONS),
        utilisation: values.get(&knobs::UTILISATION) / 100.0,
        cold_cache_load: values.get(&knobs::COLD_CACHE_LOAD),
        decision_time: mins(values.get(&knobs::DECISION_TIME) as u64),
        launch_time: mins(values.get(&knobs::LAUNCH_TIME) as u64),
        attempts: values.get(&knobs::ATTEMPTS_PER_USER),
        sheds_load: values.get(&knobs::LOAD_SHEDDING),
        growth: values.get(&knobs::TRAFFIC_GROWTH) / 100.0,
        plane: Plane {
            stops: values.get(&knobs::STOPPED_SERVICE),
            minutes: values.get(&knobs::OUTAGE_DURATION) as u32,
            break_glass_key: values.get(&knobs::BREAK_GLASS_KEY),
        },
        ..System::default()
    }
}

/// The system for lab settings such as `usual=80`.
pub(crate) fn system_with(knobs: &str) -> System {
    system(&KNOBS.parse(knobs))
}

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Evacuating a region",
    setup: "One region is lost. Its users can be moved to the surviving regions, which can also launch new machines. \
            The lab compares two policies on the same traffic.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::UTILISATION.name, down: knobs::REGIONS.name, result: "lost_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let system = system(values);
    let sides = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        let rule = policy.build(&system, values.get(&knobs::STEP_SIZE));
        (knob.option(policy).label, SystemRun::new(&system, Box::new(rule), seed))
    });
    Pair::new(sides).into_lab_run()
}
