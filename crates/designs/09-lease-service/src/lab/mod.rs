//! The lab, which runs two policies through the same incidents.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;

use crate::model::system::{System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{KNOBS, RANDOM_START};
use overview::{ANSWERS, OVERVIEW};
use sim::Time;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Lease failover",
    setup: "One of two workers holds a lease, sends orders and writes a list. Then a fault occurs. The lab runs both \
            policies on the same 1,000 incidents, and shows the timeline of one incident.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::FAULT_DURATION.name,
        down: knobs::LEASE_DURATION.name,
        result: "spoilt_chosen",
    },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let (system, deadline) = (system(values), seconds(values.get(&knobs::DEADLINE)));
    let sides = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        Side {
            name: knob.option(policy).label,
            run: SystemRun::new(&system, &|| policy.build(deadline), seed),
        }
    });
    Pair::new(sides).into_lab_run()
}

pub(crate) fn system(values: &KnobValues) -> System {
    let fault_start = values.get(&knobs::FAULT_START);
    System {
        lease_duration: seconds(values.get(&knobs::LEASE_DURATION)),
        check_to_write: seconds(values.get(&knobs::CHECK_TO_WRITE) / 1e3),
        preparation_time: seconds(values.get(&knobs::PREPARATION_TIME)),
        fault: values.get(&knobs::FAULT),
        fault_duration: seconds(values.get(&knobs::FAULT_DURATION)),
        is_heavy_tailed: values.get(&knobs::DURATIONS_VARY),
        delay: seconds(values.get(&knobs::MESSAGE_DELAY)),
        fault_start: (fault_start > RANDOM_START).then(|| seconds(fault_start)),
        clock_drift: values.get(&knobs::CLOCK_DRIFT) / 100.0,
        clock_skew: seconds(values.get(&knobs::CLOCK_SKEW)),
        clock_stops: values.get(&knobs::CLOCK_STOPS),
        incidents: values.get(&knobs::INCIDENTS) as usize,
        ..System::default()
    }
}

/// The system for lab settings such as `fault=crash incidents=50`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}

/// Converts seconds to a time, rounded to the millisecond.
pub(crate) fn seconds(value: f64) -> Time {
    Time::from_ms_f64((1e3 * value).round())
}
