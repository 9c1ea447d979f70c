//! The lab: two cache-miss policies handle the same requests while some cache nodes restart cold.

use crate::comparison::Pair;
use crate::knobs::{self, KNOBS};
use crate::overview::{ANSWERS, OVERVIEW};
use crate::system::{FAULT_START, System, SystemRun};
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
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
        values: values.get(&knobs::KEYS) as u32,
        nodes: values.get(&knobs::CACHE_NODES) as u32,
        emptied: values.get(&knobs::COLD_NODES) as u32,
        lifetime: secs(values.get(&knobs::TTL) as u64),
        slots: values.get(&knobs::DATABASE_CONCURRENCY) as usize,
        patience: ms(values.get(&knobs::TIMEOUT) as u64),
        late_stored: values.get(&knobs::CACHE_LATE_RESULTS),
        changes: values.get(&knobs::HOT_KEY_UPDATES),
        away: secs(values.get(&knobs::OUTAGE_DURATION) as u64),
        judged: (FAULT_START, end),
        end,
        ..System::default()
    }
}

/// The system for lab settings such as `emptied=0`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}
