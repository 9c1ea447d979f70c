//! Illustrates a failure with the story of one shard or one node, or with a chart of the fleet.

mod chart;
mod story;

pub(crate) use story::lost_shard;

use super::{LOST_SHARDS, Measured, REPAIRS, REPLACEMENTS};
use crate::model::system::journal::{Decision, Entry};
use crate::model::system::{Fault, hours, in_minutes};
use design_kit::example::{Call, Draft, Event, FailedRun};
use design_kit::format::counted;
use figures::number;
use sim::Time;

pub(crate) type Journal = [(Time, Entry)];

pub(super) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let journal = run.entries(|_, _: &Entry| true)?;
    if *run.unmet == LOST_SHARDS {
        lost_shard(
            run.evidence.scenario.system.incident == Some(Fault::BadUpdate),
            &journal,
        )
    } else if *run.unmet == REPLACEMENTS || *run.unmet == REPAIRS {
        story::costly_node(run, &journal)
    } else {
        chart::of(run, &journal)
    }
}

pub(crate) fn decisions(journal: &Journal) -> impl DoubleEndedIterator<Item = (Time, &Decision)> {
    journal.iter().filter_map(|(at, entry)| match entry {
        Entry::Decided(decision) => Some((*at, decision)),
        _ => None,
    })
}

fn format_minutes(time: Time) -> String {
    number(in_minutes(time).ceil(), 0, "min")
}

/// Quotes a call to `decide`. It leaves out only `state`, which is always `Failing`.
pub(crate) fn quote(at: Time, Decision { node, action, .. }: &Decision) -> Event {
    let since_repair = match node.since_repair.as_ns() / hours(24).as_ns() {
        0 => format_minutes(node.since_repair),
        days => counted(days, "day"),
    };
    let call = Call::new("decide")
        .input("number", node.number)
        .input("in_state", format_minutes(node.in_state))
        .input("reboots", node.reboots)
        .input("replacements", node.replacements)
        .input("since_repair", since_repair)
        .input("other_replicas", node.other_replicas);
    Event::decision(at, call.returns(format!("{action:?}")))
}
