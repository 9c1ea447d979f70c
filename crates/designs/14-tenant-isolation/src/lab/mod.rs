//! The lab, which runs two layouts on the same requests.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::rules::Rules;
use crate::model::system::{System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use sim::secs;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Tenants on shared workers",
    setup: "Eight workers serve 168 regular tenants. After a few seconds, a fault begins. The lab runs two layouts on \
            the same requests, and measures them from that moment.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::UTILISATION.name, down: knobs::COUNT.name, result: "success_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let sides = [knobs::LAYOUT, knobs::COMPARED_WITH].map(|knob| {
        let system = System { layout: values.get(&knob), ..system(values) };
        Side {
            name: knob.option(system.layout).label,
            run: SystemRun::new(&system, rules(values).build(), seed),
        }
    });
    Pair::new(sides).into_lab_run()
}

pub(crate) fn system(values: &KnobValues) -> System {
    System {
        layout: values.get(&knobs::LAYOUT),
        utilisation: values.get(&knobs::UTILISATION) / 100.0,
        fault: values.get(&knobs::FAULT),
        count: values.get(&knobs::COUNT) as usize,
        flood_rate: values.get(&knobs::FLOOD_RATE),
        duration: secs(values.get(&knobs::DURATION) as u64),
    }
}

pub(crate) fn rules(values: &KnobValues) -> Rules {
    Rules {
        admission: values.get(&knobs::ADMISSION),
        rate_limit: values.get(&knobs::RATE_LIMIT) as u64,
        queue_limit: values.get(&knobs::QUEUE_LIMIT) as u32,
        tenant_limit: values.get(&knobs::TENANT_LIMIT) as u32,
        least_loaded: values.get(&knobs::LEAST_LOADED),
        reassign: values.get(&knobs::REASSIGN),
    }
}

/// The system for lab settings such as `fault=flood count=3`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}
