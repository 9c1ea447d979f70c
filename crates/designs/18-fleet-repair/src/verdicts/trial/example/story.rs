//! The stories of a lost shard, and of a node that had needless repairs.

use super::{Journal, decisions, format_minutes, quote};
use crate::model::policy::Action;
use crate::model::system::journal::{Decision, Entry};
use crate::model::system::{Fault, hours};
use crate::verdicts::trial::run::is_untouched;
use crate::verdicts::trial::{Measured, REPAIRS};
use design_kit::example::{Draft, Event, FailedRun, Story, duration};
use design_kit::format::{counted, list};
use sim::Time;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A node's story quotes this many repairs and sums up the rest, which may be too irregular to fold.
const QUOTED_REPAIRS: usize = 3;
const CONTROLLER: &str = "Controller";

/// Follows the three disks of the first shard to be lost. `cannot_boot` is true during a bad update.
pub(crate) fn lost_shard(cannot_boot: bool, journal: &Journal) -> Option<Draft> {
    let mut losses = journal.iter().filter_map(|(at, entry)| match entry {
        Entry::Lost(shard) => Some((*at, *shard)),
        _ => None,
    });
    let (lost_at, shard) = losses.next()?;
    // A replica can be erased and rebuilt several times, and only the last erasure matters.
    let mut erasures = Vec::new();
    for (at, entry) in journal {
        if let Entry::Erased { node, shards } = entry
            && shards.contains(&shard)
        {
            erasures.retain(|(_, earlier)| earlier != node);
            erasures.push((*at, *node));
        }
    }

    let nodes = || erasures.iter().map(|&(_, node)| node);
    let mut story = Story::new(nodes().map(lane));
    story.push(Event::new(
        Time::ZERO,
        format!("nodes {} hold the replicas of shard {shard}", list(nodes())),
    ));
    for &(at, node) in &erasures {
        let replaced = decisions(journal).find(|(when, decision)| *when == at && decision.node.number == node);
        match replaced.filter(|(_, decision)| decision.cause.fault != Fault::Dead) {
            Some((_, decision)) => {
                if cannot_boot && decision.node.reboots > 0 {
                    add_failed_boot(&mut story, journal, node, at)?;
                } else {
                    story.push(fault(at, decision));
                }
                story.push(
                    quote(at, decision)
                        .on(&lane(node))
                        .then("its disk was intact, and is now erased"),
                );
            }
            None => story.push(Event::fault(at, format!("node {node} dies, with its disk")).on(&lane(node))),
        }
        let (ended, result) = match end_of_repair(journal, node, at).filter(|(ended, _)| *ended < lost_at) {
            Some((ended, true)) => (
                ended,
                "passes its check, but has no serving node to copy the shard from",
            ),
            Some((ended, false)) if cannot_boot => (ended, "doesn't boot, so it can't copy the shard"),
            _ => continue,
        };
        story.push(Event::new(ended, format!("the new node {node} {result}")).on(&lane(node)));
    }
    story.push(Event::failure(lost_at, format!("shard {shard} has no replica left")).on(&lane(nodes().next_back()?)));
    Some(Draft::story(format!("Shard {shard} was lost"), story).among(1 + losses.count(), "shards"))
}

/// After a bad update, a rebooted node is hung because of that reboot, so its story starts with the alarm before it.
fn add_failed_boot(story: &mut Story, journal: &Journal, node: usize, before: Time) -> Option<()> {
    let (at, reboot) = decisions(journal)
        .rfind(|(at, decision)| *at < before && decision.node.number == node && is_untouched(&decision.node))?;
    let (ended, _) = end_of_repair(journal, node, at)?;
    story.push(fault(at, reboot));
    story.push(Event::new(at, format!("your policy reboots node {node}")).on(&lane(node)));
    story.push(
        Event::new(
            ended,
            format!("node {node} doesn't boot after your reboot, because of the update"),
        )
        .on(&lane(node)),
    );
    Some(())
}

/// Follows the fault that got the most repairs beyond those that it needed.
pub(super) fn costly_node(run: &FailedRun<'_, Measured>, journal: &Journal) -> Option<Draft> {
    let (measured, counts_reboots) = (run.evidence.runs.first()?, *run.unmet == REPAIRS);
    let (noun, total) = if counts_reboots {
        ("repair", measured.repairs())
    } else {
        ("replacement", measured.replacements())
    };
    let cost = |repairs: &[(Time, &Decision)]| {
        repairs
            .iter()
            .filter(|(_, decision)| counts_reboots || decision.action == Action::Replace)
            .count()
    };
    let mut by_fault: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at, decision) in decisions(journal).filter(|(_, decision)| decision.action != Action::Wait) {
        by_fault
            .entry((decision.cause.from, decision.node.number))
            .or_default()
            .push((at, decision));
    }
    let (&(_, node), repairs) = by_fault.iter().min_by_key(|(_, repairs)| {
        let cause = repairs[0].1.cause;
        let needed =
            usize::from(cause.fault == Fault::Dead) + usize::from(counts_reboots && cause.fault != Fault::Transient);
        (Reverse(cost(repairs).saturating_sub(needed)), cause.until - cause.from)
    })?;

    let mut story = Story::new([CONTROLLER.into(), lane(node)]);
    story.push(fault(repairs[0].0, repairs[0].1));
    let (quoted, rest) = repairs.split_at(repairs.len().min(QUOTED_REPAIRS));
    for &(at, decision) in quoted {
        story.push(quote(at, decision).on(CONTROLLER).message(CONTROLLER, &lane(node)));
        if let Some((ended, passes)) = end_of_repair(journal, node, at) {
            let result = if passes { "passes" } else { "still fails" };
            story.push(
                Event::new(ended, format!("the repair ends, and node {node} {result} its check")).on(&lane(node)),
            );
        }
    }
    if let Some(&(at, _)) = rest.last().filter(|_| cost(rest) > 0) {
        let more = counted(cost(rest) as u64, &format!("more {noun}"));
        story.push(Event::new(at, format!("by now, the policy has started {more} of this node")).on(CONTROLLER));
    }
    let ending = format!(
        "this run has had {}; the limit is {}",
        counted(total.into(), noun),
        run.limit
    );
    story.push(Event::failure(run.evidence.scenario.system.end(), ending).on(CONTROLLER));
    let cause = match repairs[0].1.cause.fault {
        Fault::Transient | Fault::Partitioned => "a fault that would have cleared by itself",
        Fault::Hung => "a hang that needed only a reboot",
        Fault::Dead => "a fault that needed only one replacement",
        Fault::FalseAlarm | Fault::BadUpdate => "a false alarm",
    };
    let draft = Draft::story(
        format!("Node {node} had {} for {cause}", counted(cost(repairs) as u64, noun)),
        story,
    );
    // The worksheet asks for these totals, for a controller that only replaces.
    Some(if measured.reboots() == 0 {
        draft.spoiler()
    } else {
        draft
    })
}

fn lane(node: usize) -> String {
    format!("Node {node}")
}

/// The fault behind the alarm that a decision responds to.
fn fault(decided_at: Time, Decision { node, cause, .. }: &Decision) -> Event {
    let lasts = || match cause.until - cause.from {
        long if long >= hours(24) => duration(long),
        short => format_minutes(short),
    };
    let what = match cause.fault {
        Fault::Transient => &format!("has a transient fault, which clears by itself within {}", lasts()),
        Fault::Partitioned => &format!("becomes unreachable, in a partition that lasts {}", lasts()),
        Fault::Hung => "hangs",
        Fault::Dead => "dies, with its disk",
        Fault::BadUpdate => "gets a false alarm from the update, which doesn't stop it serving",
        Fault::FalseAlarm => "gets a false alarm, which doesn't stop it serving",
    };
    let event = Event::fault(cause.from, format!("node {} {what}", node.number)).on(&lane(node.number));
    if decided_at - node.in_state < cause.from {
        event.then("it was already failing, from an earlier fault")
    } else {
        event
    }
}

/// When a node's next repair ends, and whether it then passes its check.
fn end_of_repair(journal: &Journal, number: usize, after: Time) -> Option<(Time, bool)> {
    journal.iter().find_map(|(at, entry)| match *entry {
        Entry::RepairEnded { node, passes } if node == number && *at > after => Some((*at, passes)),
        _ => None,
    })
}
