//! The wording that the scenarios and the made-up rollouts share.

use crate::model::policy::{Group, Next, Observation};
use crate::model::system::System;
use design_kit::example::{Call, Event};
use design_kit::format::{grouped, percentage};
use figures::number;

pub(crate) const ROLLOUT: &str = "rollout";
pub(crate) const FLEET: &str = "fleet";

/// Formats an amount of harm.
pub(crate) fn format_harm(fleet_minutes: f64) -> String {
    format!("{fleet_minutes:.2} fleet-minutes")
}

/// The machines that have the change in a stage.
pub(crate) fn machines(system: &System, stage: usize) -> String {
    let count = number(system.reach(stage) as f64, 0, "machines");
    if stage < system.stages.len() {
        count
    } else {
        format!("all {count}")
    }
}

/// Quotes a call, which follows `holds` calls that aren't shown. `is_good` says whether the change has no fault.
pub(crate) fn decision(seen: &Observation, next: Next, holds: usize, system: &System, is_good: bool) -> Event {
    let group = |Group { machines, down, errors }: Group| {
        format!(
            "{{ machines: {machines}, down: {down}, errors: {} }}",
            percentage(errors)
        )
    };
    let regions = |field: fn(Group) -> String| format!("[{}]", seen.regions.map(field).join(", "));
    let call = Call::new("next")
        .input("stage", seen.stage)
        .input("share", seen.share)
        .time("in_stage", seen.in_stage)
        .time("since_start", seen.since_start)
        .input("reads", seen.reads)
        .input("changed", group(seen.changed))
        .input("unchanged", group(seen.unchanged))
        .input("regions[..].machines", regions(|region| region.machines.to_string()))
        .input("regions[..].down", regions(|region| region.down.to_string()))
        .input("regions[..].errors", regions(|region| percentage(region.errors)))
        .returns(format_args!("{next:?}"));
    let mut event = Event::decision(seen.since_start, call).on(ROLLOUT);
    event = match holds {
        0 => event,
        1 => event.then("this follows one Hold"),
        _ => event.then(&format!("this follows {} Holds", grouped(holds as u64))),
    };
    let stage = seen.stage as usize;
    let effect = match next {
        Next::Hold => return event,
        Next::Advance if stage < system.stages.len() => format!("the change goes to {}", machines(system, stage)),
        Next::Advance => format!("the change goes to {}, and the calls end", machines(system, stage)),
        Next::Rollback => "a rollback begins".into(),
        Next::UseLastGood => "the kill switch is activated".into(),
    };
    if next != Next::Advance && is_good && seen.changed.down > 0 {
        event = event.then("every machine that is down is restarting for an unrelated reason");
    }
    event.then(&effect).message(ROLLOUT, FLEET)
}
