//! The lab: two cache-miss policies handle the same requests while some cache nodes restart cold.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::system::{FAULT_START, System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use sim::{ms, secs};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Cold cache nodes",
    setup: "Users request 20,000 keys, some far more often than others. The web servers check a 20-node cache first \
            and query the database on a miss. After 10 s, some of the nodes restart cold. Both policies handle the \
            same requests.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::COLD_NODES.name,
        down: knobs::DATABASE_CONCURRENCY.name,
        result: "served_chosen",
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

pub(crate) fn system(values: &KnobValues) -> System {
    let end = secs(values.get(&knobs::RUN_LENGTH) as u64);
    System {
        rate: values.get(&knobs::REQUEST_RATE),
        keys: values.get(&knobs::KEYS) as u32,
        nodes: values.get(&knobs::CACHE_NODES) as u32,
        cold_nodes: values.get(&knobs::COLD_NODES) as u32,
        ttl: secs(values.get(&knobs::TTL) as u64),
        concurrency: values.get(&knobs::DATABASE_CONCURRENCY) as usize,
        timeout: ms(values.get(&knobs::TIMEOUT) as u64),
        stores_late_results: values.get(&knobs::CACHE_LATE_RESULTS),
        change_rate: values.get(&knobs::HOT_KEY_UPDATES),
        outage: secs(values.get(&knobs::OUTAGE_DURATION) as u64),
        measured_period: (FAULT_START, end),
        end,
        ..System::default()
    }
}

/// The system for lab settings such as `emptied=0`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}
