//! The lab, which runs two load-balancing policies on the same requests while some servers are faulty.

pub(crate) mod comparison;
pub mod experiments;
pub mod facts;
mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::policy::Policy;
use crate::model::rules::{AtRandom, CappedEjection, LeastConnections, LoadShedding, PowerOfChoices, RoundRobin, Ties};
use crate::model::system::{Fault, System, SystemRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{BuiltInPolicy, FaultType, KNOBS, NEVER};
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, ms, secs, us};

/// The system for a set of knob values.
pub(crate) fn system(values: &KnobValues) -> System {
    let usual = Fault { servers: values.get(&knobs::BROKEN_SERVERS) as u32, ..Fault::FAST };
    let fails = values.get(&knobs::FAULT_ERROR_RATE) / 100.0;
    let fault = match values.get(&knobs::FAULT) {
        FaultType::None => None,
        FaultType::FailsFast => {
            Some(Fault { fails, takes: Time::from_ms_f64(values.get(&knobs::ERROR_LATENCY)), ..usual })
        }
        FaultType::Slow => Some(Fault { fails: 0.0, slowdown: values.get(&knobs::SLOWDOWN), ..usual }),
        FaultType::Hangs => Some(Fault { fails, hangs: true, ..usual }),
    };
    let lasting = match values.get(&knobs::FAULT_DURATION) {
        NEVER.. => Time::MAX,
        seconds => secs(seconds as u64),
    };
    let end = secs(values.get(&knobs::RUN_LENGTH) as u64);
    System {
        servers: values.get(&knobs::SERVERS) as u32,
        workers: values.get(&knobs::WORKERS) as usize,
        service_time: Time::from_ms_f64(values.get(&knobs::MEAN_SERVICE_TIME)),
        load: values.get(&knobs::LOAD) / 100.0,
        balancers: values.get(&knobs::LOAD_BALANCERS) as u32,
        count_refresh: Time::from_ms_f64(values.get(&knobs::COUNT_REFRESH_INTERVAL)),
        timeout: ms(values.get(&knobs::TIMEOUT) as u64),
        errors: values.get(&knobs::BACKGROUND_ERROR_RATE) / 100.0,
        faults: fault.map(|f| Fault { lasting, ..f }).into_iter().collect(),
        measured_period: (secs(5), end),
        end,
        refresh: secs(1),
        window: secs(10),
        network: us(500),
        fails_health_check: false,
    }
}

impl Default for System {
    fn default() -> Self {
        System { measured_period: (Time::ZERO, Time::MAX), ..system_with("fault=none") }
    }
}

/// The system for lab settings such as `fault=slow broken=8`.
pub(crate) fn system_with(knobs: &str) -> System {
    system(&KNOBS.parse(knobs))
}

pub(crate) fn policy(which: BuiltInPolicy, values: &KnobValues) -> Box<dyn Policy> {
    match which {
        BuiltInPolicy::RoundRobin => Box::new(RoundRobin::default()),
        BuiltInPolicy::Random => Box::new(AtRandom),
        BuiltInPolicy::LeastConnections => Box::new(LeastConnections::new(Ties::Random)),
        BuiltInPolicy::LeastConnectionsInOrder => Box::new(LeastConnections::new(Ties::First)),
        BuiltInPolicy::PowerOfChoices => Box::new(PowerOfChoices { choices: values.get(&knobs::SAMPLE_SIZE) as u32 }),
        BuiltInPolicy::ErrorCounting => Box::new(LeastConnections { ties: Ties::Random, count_errors: true }),
        BuiltInPolicy::CappedEjection => {
            Box::new(CappedEjection { max_ejected: values.get(&knobs::EJECTION_CAP) as u32 })
        }
        BuiltInPolicy::LoadShedding => {
            Box::new(LoadShedding { max_in_flight: values.get(&knobs::CONCURRENCY_LIMIT) as u32 })
        }
    }
}

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Which server gets the next request?",
    setup: "A load balancer sends each request to one of twenty servers, which have eight workers each. Some servers \
            can develop a fault 5 s into the run. Two policies are compared on the same requests, with the same \
            service times.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::LOAD.name, down: knobs::COUNT_REFRESH_INTERVAL.name, result: "share_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let system = system(values);
    let sides = [values.get(&knobs::POLICY), values.get(&knobs::COMPARED_WITH)].map(|which| {
        let run = SystemRun::new(&system, &mut || policy(which, values), seed);
        (which.name(values.get(&knobs::SAMPLE_SIZE)), run)
    });
    Pair::new(sides, system).into_lab_run()
}
