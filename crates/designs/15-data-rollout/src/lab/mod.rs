//! The lab, which rolls out the same change to the same fleet with two plans.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod recording;
pub(crate) mod sampling;

use crate::model::policy::Answer;
use crate::model::rules::{AlwaysAdvance, Staged};
use crate::model::system::{Fault, Outcome, System, SystemRun, hours, minutes};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use judge::percent;
use knobs::{BuiltInPlan, FaultType, KNOBS};
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, secs};

fn from_hours(value: f64) -> Time {
    Time::from_ms_f64(value * 3_600_000.0)
}

fn from_minutes(value: f64) -> Time {
    Time::from_ms_f64(value * 60_000.0)
}

/// The change's fault, if it has one.
fn fault(values: &KnobValues) -> Option<Fault> {
    let (after, fails) = (
        from_hours(values.get(&knobs::FAULT_DELAY)),
        values.get(&knobs::FAULT_ERROR_RATE) / 100.0,
    );
    let base = Fault { after: Time::ZERO, ramp: Time::ZERO, fails, crashes: false, region: None };
    match values.get(&knobs::FAULT) {
        FaultType::None => None,
        FaultType::Crash => Some(Fault { fails: 1.0, crashes: true, ..base }),
        FaultType::Leak => Some(Fault { after, ramp: from_minutes(30.0), ..base }),
        FaultType::Regional => Some(Fault { fails: 0.05, region: Some(4), ..base }),
        FaultType::Errors => {
            // The knob numbers regions from 1, and uses 0 for all of them.
            let region = (values.get(&knobs::AFFECTED_REGION) as usize).checked_sub(1);
            Some(Fault { after, region, ..base })
        }
    }
}

/// The system for a set of knob values, with one plan's stages.
pub(crate) fn system(plan: BuiltInPlan, values: &KnobValues) -> System {
    let first = values.get(&knobs::FIRST_STAGE) / 100.0;
    let second = (values.get(&knobs::SECOND_STAGE) / 100.0).max(first);
    let third = (values.get(&knobs::THIRD_STAGE) / 100.0).max(second);
    System {
        stages: match plan {
            BuiltInPlan::AllAtOnce => Vec::new(),
            BuiltInPlan::ShortCanary => vec![first],
            BuiltInPlan::Timed | BuiltInPlan::ReadGated => vec![first, second, third],
        },
        fault: fault(values),
        fault_variants: Vec::new(),
        read_from: from_hours(values.get(&knobs::FIRST_READ)),
        reads: values.get(&knobs::READS_PER_MACHINE),
        spike_interval: from_hours(values.get(&knobs::SPIKE_INTERVAL)),
        unrelated_restart_interval: from_hours(values.get(&knobs::UNRELATED_RESTART_INTERVAL)),
        rollback_time: from_minutes(values.get(&knobs::ROLLBACK_TIME)),
        repairs_per_hour: values.get(&knobs::REPAIR_RATE) as u32,
        paging_threshold: values.get(&knobs::PAGING_THRESHOLD) / 100.0,
        on_call_response_time: from_minutes(values.get(&knobs::ON_CALL_RESPONSE_TIME)),
        kill_switch_coverage: values.get(&knobs::KILL_SWITCH_COVERAGE) / 100.0,
        restart_interval: secs(values.get(&knobs::RESTART_INTERVAL) as u64),
        jitter: values.get(&knobs::RESTART_JITTER) / 100.0,
        load_timeout: secs(values.get(&knobs::LOAD_TIMEOUT) as u64),
        store_concurrency: values.get(&knobs::STORE_CONCURRENCY) as usize,
        end: hours(values.get(&knobs::RUN_LENGTH) as u64),
        machines: 2_000,
        check_interval: minutes(5),
        sample_size: 600.0,
        errors: 0.005,
        mean_load_time: secs(4),
    }
}

impl Default for System {
    fn default() -> Self {
        system_with("fault=none")
    }
}

/// The policy of a plan.
fn policy(plan: BuiltInPlan, values: &KnobValues) -> Answer {
    let margin = percent(values.get(&knobs::ROLLBACK_MARGIN));
    let timed = Staged { bake: from_hours(values.get(&knobs::BAKE_TIME)), margin, by_region: false, reads: 0 };
    match plan {
        BuiltInPlan::AllAtOnce => Box::new(AlwaysAdvance),
        BuiltInPlan::ShortCanary => Box::new(Staged { bake: from_minutes(10.0), ..timed }),
        BuiltInPlan::Timed => Box::new(timed),
        BuiltInPlan::ReadGated => Box::new(Staged { by_region: true, reads: 20, ..timed }),
    }
}

/// The system for lab settings such as `fault=crash`, with the second plan's stages.
pub(crate) fn system_with(settings: &str) -> System {
    let values = &KNOBS.parse(settings);
    system(values.get(&knobs::COMPARED_WITH), values)
}

/// Runs the first plan with lab settings such as `plan=by-reads`.
pub(crate) fn run(settings: &str, seed: u64) -> Outcome {
    let values = &KNOBS.parse(settings);
    start_plan(values.get(&knobs::PLAN), values, seed)
        .finish()
        .outcome()
        .clone()
}

pub(crate) fn start_plan(plan: BuiltInPlan, values: &KnobValues, seed: u64) -> SystemRun {
    SystemRun::new(&system(plan, values), policy(plan, values), seed)
}

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "One change, two plans",
    setup: "Two plans roll out the same data change to the same fleet of 2,000 machines in five regions. Every five \
            minutes, each plan decides whether to advance, hold or stop. The on-call engineer is paged if enough \
            requests fail.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::BAKE_TIME.name, down: knobs::FAULT_DELAY.name, result: "harm_other" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let sides = [values.get(&knobs::PLAN), values.get(&knobs::COMPARED_WITH)]
        .map(|plan| (knobs::PLAN.option(plan).label, start_plan(plan, values, seed)));
    Pair::new(sides, system(BuiltInPlan::AllAtOnce, values)).into_lab_run()
}
