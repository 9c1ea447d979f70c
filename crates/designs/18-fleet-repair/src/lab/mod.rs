//! The lab, in which two controllers face the same faults in the same fleet.

pub(crate) mod comparison;
pub mod facts;
mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::policy::Answer;
use crate::model::rules::Rules;
use crate::model::system::{Outcome, System, SystemRun, hours, minutes};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{BuiltIn, KNOBS};
use overview::{ANSWERS, OVERVIEW};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "One fleet, two controllers",
    setup: "Two repair controllers face the same faults in a fleet of 200 nodes, of which the load needs 150. Every \
            minute, each decides what to do with the nodes that fail their health checks. Nobody intervenes.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::AFFECTED_NODES.name, down: knobs::RATE_LIMIT.name, result: "lost_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let sides = [values.get(&knobs::POLICY), values.get(&knobs::COMPARED_WITH)]
        .map(|built_in| (knobs::POLICY.option(built_in).label, policy(built_in, values)));
    Pair::new(sides, &system(values), seed).into_lab_run()
}

pub(crate) fn system(values: &KnobValues) -> System {
    System {
        incident: values.get(&knobs::INCIDENT),
        nodes: values.get(&knobs::AFFECTED_NODES) as usize,
        racks: values.get(&knobs::AFFECTED_RACKS) as usize,
        spread_over: minutes(values.get(&knobs::SPREAD) as u64),
        partition_lasts: minutes(values.get(&knobs::PARTITION_DURATION) as u64),
        works_for: minutes(values.get(&knobs::WORKS_FOR) as u64),
        shards: values.get(&knobs::SHARDS) as usize,
        transients: values.get(&knobs::TRANSIENTS) as u64,
        length: hours(values.get(&knobs::RUN_LENGTH) as u64),
    }
}

pub(crate) fn policy(built_in: BuiltIn, values: &KnobValues) -> Answer {
    rules(built_in, values).controller()
}

pub(crate) fn rules(built_in: BuiltIn, values: &KnobValues) -> Rules {
    let limit = |value: f64| (value > 0.0).then_some(value.round() as usize);
    let unguarded = Rules { grace: minutes(values.get(&knobs::GRACE) as u64), ..Rules::UNGUARDED };
    let proposal = Rules {
        per_hour: limit(60.0 * values.get(&knobs::RATE_LIMIT)),
        max_concurrent: limit(values.get(&knobs::CONCURRENCY_LIMIT)),
        stop_above: limit(values.get(&knobs::THRESHOLD)),
        counts_repairing: values.get(&knobs::COUNTS_REPAIRING),
        ..unguarded
    };
    match built_in {
        BuiltIn::Proposal => proposal,
        BuiltIn::Unguarded => unguarded,
        BuiltIn::Off => Rules { max_concurrent: Some(0), ..unguarded },
        BuiltIn::RebootFirst => Rules { escalates: true, ..proposal },
        BuiltIn::Budgeted => Rules {
            escalates: true,
            budget: limit(values.get(&knobs::BUDGET)),
            probation: minutes(values.get(&knobs::PROBATION) as u64),
            ..unguarded
        },
    }
}

/// The system for lab settings such as `fault=dead racks=3`.
pub fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}

/// The first controller for lab settings such as `rate=off at_once=10`.
pub fn policy_with(settings: &str) -> Answer {
    let values = &KNOBS.parse(settings);
    policy(values.get(&knobs::POLICY), values)
}

/// Runs the first controller with lab settings.
pub fn run(settings: &str, seed: u64) -> Outcome {
    SystemRun::new(&system_with(settings), policy_with(settings), seed)
        .finish()
        .outcome()
        .clone()
}
