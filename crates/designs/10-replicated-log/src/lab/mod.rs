//! The lab, which runs two acknowledgement policies under the same fault schedule.

pub(crate) mod comparison;
pub mod facts;
mod knobs;
mod overview;

use crate::model::policy::Settings;
use crate::model::system::{System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, LabSettings, MapAxes};
use knobs::{AckPolicy, KNOBS};
use overview::{ANSWERS, OVERVIEW};
use sim::{ms, secs};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "What an acknowledgement guarantees",
    setup: "A producer writes 100 records/s to a log replicated on three brokers, and then something fails. Both \
            policies handle the same records and the same faults.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::DELIVERY_TIMEOUT.name, down: knobs::POLICY.name, result: "refused_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let sides = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        Side { name: knob.option(policy).label, run: SystemRun::new(&system(values, policy), None, seed) }
    });
    Pair::new(sides).into_lab_run()
}

fn system(values: &KnobValues, policy: AckPolicy) -> System {
    System {
        settings: Settings {
            replicas: values.get(&knobs::REPLICAS) as u32,
            acks: policy.acks(),
            min_in_sync: policy.min_in_sync(),
            flush: values.get(&knobs::FLUSH),
            election: values.get(&knobs::ELECTION),
            idempotent: values.get(&knobs::IDEMPOTENT),
        },
        faults: values.get(&knobs::SCHEDULE).faults().into(),
        rate: values.get(&knobs::WRITE_RATE),
        delivery_timeout: secs(values.get(&knobs::DELIVERY_TIMEOUT) as u64),
        crash_detection: secs(values.get(&knobs::CRASH_DETECTION) as u64),
        max_replica_lag: secs(values.get(&knobs::MAX_REPLICA_LAG) as u64),
        replication_latency: ms(values.get(&knobs::REPLICATION_LATENCY) as u64),
        ..System::default()
    }
}

/// The system for lab settings such as `schedule=power`. It uses the second side's policy, whose default is the
/// recommended one.
pub(crate) fn system_with(settings: &str) -> System {
    let values = KNOBS.parse(settings);
    system(&values, values.get(&knobs::COMPARED_WITH))
}

/// The lab settings that give the first side a log's settings.
pub(crate) fn lab_arguments(settings: Settings) -> String {
    LabSettings::new(&KNOBS)
        .choose(&knobs::POLICY, AckPolicy::closest_to(settings))
        .set(&knobs::REPLICAS, settings.replicas.into())
        .switch(&knobs::FLUSH, settings.flush)
        .choose(&knobs::ELECTION, settings.election)
        .switch(&knobs::IDEMPOTENT, settings.idempotent)
        .arguments
}
