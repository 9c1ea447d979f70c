//! The lab, which runs two retry policies on the same requests and the same fault.

mod attempts;
pub(crate) mod comparison;
pub mod contention;
pub mod experiments;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod recording;
pub(crate) mod sampling;

use crate::model::system::{Slowdown, System, SystemRun};
use comparison::{Pair, Period};
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{KNOBS, UNBOUNDED_QUEUE};
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, ms, secs};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Retry policies",
    setup: "Compare two retry policies on ten processes that call a dependency. By default, it has capacity for 500 \
            attempts/s. A stall or slowdown begins 10 s into the run. Both policies get the same requests, with the \
            same service times.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::REQUEST_RATE.name,
        down: knobs::FAULT_DURATION.name,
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
        Side {
            name: knob.option(policy).label,
            run: SystemRun::new(&system, &mut || policy.build(values), seed),
        }
    });
    let period = Period {
        from: system.slowdown.map_or(secs(5), |fault| fault.from),
        all_facts: true,
        caption: "From the start of the fault to the end of the run".into(),
        success_label: "Success rate from the start of the fault to the end of the run",
    };
    Pair::new(sides, system, period).into_lab_run()
}

pub(crate) fn system(values: &KnobValues) -> System {
    let seconds = |value: f64| Time::from_ms_f64(value * 1_000.0);
    let (lasting, speed) = (
        seconds(values.get(&knobs::FAULT_DURATION)),
        values.get(&knobs::CAPACITY_LEFT) / 100.0,
    );
    let defaults = System::default();
    let own_queues = values.get(&knobs::ONE_QUEUE_PER_SHARD);
    let queues = if own_queues { defaults.shards as usize } else { 1 };
    System {
        workers: (values.get(&knobs::WORKERS) as usize).next_multiple_of(queues),
        processes: values.get(&knobs::PROCESSES) as u32,
        rate: values.get(&knobs::REQUEST_RATE),
        timeout: Time::from_ms_f64(values.get(&knobs::TIMEOUT)),
        calls: values.get(&knobs::UPSTREAM_CALLS) as u32,
        user_deadline: seconds(values.get(&knobs::USER_DEADLINE)),
        service_time: Time::from_ms_f64(values.get(&knobs::SERVICE_TIME)),
        queue: match values.get(&knobs::QUEUE_SIZE) {
            UNBOUNDED_QUEUE.. => usize::MAX,
            bound => bound as usize,
        },
        is_lifo: values.get(&knobs::LIFO_QUEUE),
        cancels_queued: values.get(&knobs::CANCEL_ON_TIMEOUT),
        own_queues,
        network: Time::from_ms_f64(values.get(&knobs::NETWORK_LATENCY)),
        lost: values.get(&knobs::LOST_ATTEMPTS) / 100.0,
        failing: values.get(&knobs::ERROR_RATE) / 100.0,
        dead_shard: values.get(&knobs::ONE_SHARD_DOWN),
        slowdown: (lasting > ms(0) && speed < 1.0).then_some(Slowdown { lasting, speed, ..Slowdown::STALL }),
        end: secs(values.get(&knobs::RUN_DURATION) as u64),
        ..defaults
    }
}

/// The system for lab settings such as `failing=20`, measured from second `from` until the run ends at second `to`.
/// Scenarios use it so that the lab can reproduce them.
pub(crate) fn system_with(settings: &str, (from, to): (u64, u64)) -> System {
    System { measured_period: (secs(from), secs(to)), end: secs(to), ..system(&KNOBS.parse(settings)) }
}
