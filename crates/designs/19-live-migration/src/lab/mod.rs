//! The lab, in which two runbooks migrate the same database.

pub(crate) mod comparison;
pub mod facts;
mod knobs;
mod overview;

use crate::model::policy::{Side, Step};
use crate::model::rules;
use crate::model::system::{self, Command, Outcome, Script, System, hours, minutes};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{BuiltIn, KNOBS};
use overview::{ANSWERS, OVERVIEW};
use sim::secs;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "One database, two runbooks",
    setup: "Two runbooks move the same 360 million rows to a new database, while 60 servers keep writing. Nothing in \
            this model is random, so the seed has no effect.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::WRITE_RATE.name, down: knobs::APPLY_RATE.name, result: "cost_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, _seed: u64) -> Box<dyn LabRun> {
    let sides = [values.get(&knobs::POLICY), values.get(&knobs::COMPARED_WITH)]
        .map(|built_in| (knobs::POLICY.option(built_in).label, script(built_in, values)));
    Pair::new(sides, &system(values)).into_lab_run()
}

fn system(values: &KnobValues) -> System {
    let rollback_after = values.get(&knobs::ROLLBACK_AFTER) as u64;
    System {
        write_rate: values.get(&knobs::WRITE_RATE),
        copy_rate: values.get(&knobs::COPY_RATE),
        apply_rate: values.get(&knobs::APPLY_RATE),
        second_write_fails: values.get(&knobs::SECOND_WRITE_FAILS) / 1e6,
        fault: values.get(&knobs::FAULT),
        fault_duration: secs(values.get(&knobs::FAULT_DURATION) as u64),
        rollback_after: (rollback_after > 0).then(|| minutes(rollback_after)),
        import_rate: values.get(&knobs::IMPORT_RATE),
        import_throttled: values.get(&knobs::THROTTLED),
    }
}

fn script(built_in: BuiltIn, values: &KnobValues) -> Script {
    let timeout = secs(values.get(&knobs::TIMEOUT) as u64);
    let mut script = match built_in {
        BuiltIn::DnsChange => rules::dns_change().into(),
        BuiltIn::Offline => rules::offline_copy().into(),
        BuiltIn::DualWrites => rules::dual_writes(values.get(&knobs::REPAIR_PASSES) as usize),
        BuiltIn::Pause => rules::short_pause(timeout).into(),
        BuiltIn::Proxy => rules::pause_with_proxy(timeout).into(),
    };
    let is_enabled = |command: &Command| match command {
        Command::Step(Step::Disconnect(_)) => values.get(&knobs::DISCONNECTS),
        Command::Step(Step::ReplicateFrom(Side::Target)) => values.get(&knobs::REVERSES),
        _ => true,
    };
    script.cutover.retain(is_enabled);
    script.rollback.retain(is_enabled);
    Script { keep_old: hours(values.get(&knobs::KEEP_OLD) as u64), ..script }
}

/// The system for lab settings such as `fault=stall writes=1200`.
pub fn system_with(settings: &str) -> System {
    system(&KNOBS.parse(settings))
}

/// The first runbook for lab settings such as `policy=pause timeout=30`.
pub fn script_with(settings: &str) -> Script {
    let values = &KNOBS.parse(settings);
    script(values.get(&knobs::POLICY), values)
}

/// Runs the first runbook with lab settings.
pub fn run(settings: &str) -> Outcome {
    system::run(&system_with(settings), script_with(settings))
}
