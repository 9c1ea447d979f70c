//! Charts lost capacity or a slow recovery, below the repairs that explain it.

use super::{Journal, decisions, format_minutes, quote};
use crate::model::policy::Action;
use crate::model::system::journal::{Decision, Entry};
use crate::model::system::{Fault, Minute, NEEDED, NODES, RACK_SIZE, System, in_minutes, minutes};
use crate::verdicts::trial::run::is_untouched;
use crate::verdicts::trial::{LONG_WAIT, Measured, ONE_REPLICA, PEAK_DOWN, RECOVERY_TIME, Run, THRESHOLD};
use design_kit::example::{Draft, Event, FailedRun, Story};
use design_kit::format::counted;
use figures::{About, TimeSeries, number};
use std::cmp::Reverse;

pub(super) fn of(failed: &FailedRun<'_, Measured>, journal: &Journal) -> Option<Draft> {
    let run = failed.evidence.runs.first()?;
    if *failed.unmet == PEAK_DOWN {
        lost_capacity(failed, run, journal)
    } else {
        slow_recovery(failed, run, journal)
    }
}

fn lost_capacity(failed: &FailedRun<'_, Measured>, run: &Run, journal: &Journal) -> Option<Draft> {
    let system = &failed.evidence.scenario.system;
    let peak = run.outcome.peak_down();
    let peak_at = minutes(run.outcome.minutes.iter().position(|minute| minute.down() == peak)? as u64);
    let taken_down: Vec<_> = decisions(journal)
        .filter(|(at, decision)| *at <= peak_at && decision.is_serving && decision.action != Action::Wait)
        .collect();
    let &(last_at, last) = taken_down.last()?;
    let busiest = taken_down
        .chunk_by(|a, b| a.0 == b.0)
        .min_by_key(|minute| Reverse(minute.len()))?;
    let first_failure = journal.iter().find_map(|(at, entry)| match entry {
        Entry::RepairEnded { node, passes: false } if *at >= system.start() => Some((*at, *node)),
        _ => None,
    });

    let mut moments = opening(system);
    let burst = counted(busiest.len() as u64, "serving node");
    moments.push(Event::new(
        busiest[0].0,
        format!("the policy starts to repair {burst} in one minute"),
    ));
    let mut consequence = format!(
        "this makes {} taken down",
        counted(taken_down.len() as u64, "serving node")
    );
    let earlier = taken_down.len() - busiest.len();
    if busiest[0].0 == last_at && earlier > 0 {
        consequence += &format!(" (including {earlier} before this minute)");
    }
    if let Some((failed_at, node)) = first_failure.filter(|(at, _)| *at <= peak_at) {
        moments.push(Event::new(
            failed_at,
            format!("the first repair fails: node {node} doesn't boot"),
        ));
        if failed_at <= last_at {
            consequence += &format!(
                ", {} of them since that failure",
                taken_down.iter().filter(|(at, _)| *at >= failed_at).count()
            );
        }
    }
    moments.push(quote(last_at, last).then(&consequence));
    // A node with a transient fault would have come back, so once it is repaired, it too is the policy's doing.
    let mut is_unresolved = [false; NODES];
    for (_, entry) in journal.iter().take_while(|(at, _)| *at <= peak_at) {
        match entry {
            Entry::Decided(decision) => is_unresolved[decision.node.number] |= decision.action != Action::Wait,
            Entry::RepairEnded { node, passes } => is_unresolved[*node] = !passes,
            _ => {}
        }
    }
    let ending = format!(
        "{peak} nodes are down, of which {} haven't come back from the policy's repairs; the limit is {}",
        is_unresolved.iter().filter(|is| **is).count(),
        failed.limit
    );
    moments.push(Event::failure(peak_at, ending));

    let draft = Draft::chart("Repairs took down nodes that were serving", moments, |about| {
        capacity(about, run, system)
    });
    Some(draft.cause(|about| {
        TimeSeries::new(about, "repairs so far", "")
            .line("started", points(run, |minute| minute.reboots + minute.replacements))
            .line("failed", points(run, |minute| minute.failed_repairs))
    }))
}

fn slow_recovery(failed: &FailedRun<'_, Measured>, run: &Run, journal: &Journal) -> Option<Draft> {
    let (system, limit) = (&failed.evidence.scenario.system, failed.limit);
    let deadline = (*failed.unmet == RECOVERY_TIME).then(|| system.start() + minutes(limit as u64));
    let mut moments = opening(system);

    if let Some(call) = delaying_call(failed, run, journal) {
        moments.push(call);
    }

    let status_at = deadline.unwrap_or(system.end() - minutes(1));
    let status = run.outcome.minutes.get(in_minutes(status_at) as usize)?;
    let text = format!(
        "the policy has started {} and {} so far, with {} in progress and {} waiting",
        counted(status.reboots.into(), "reboot"),
        counted(status.replacements.into(), "replacement"),
        status.repairing,
        counted(waiting(status).into(), "failing node"),
    );
    moments.push(Event::new(status_at, text));
    moments.push(match (deadline, run.outcome.recovery) {
        (None, _) => {
            let downtime = number(run.outcome.downtime(), 1, "node-hours");
            Event::failure(
                system.end(),
                format!("the run ends after {downtime} of downtime; the limit is {limit}"),
            )
        }
        (_, Some(took)) => {
            let text = format!(
                "the last node is back after {}; the limit is {limit} min",
                format_minutes(took)
            );
            Event::failure(system.start() + took, text)
        }
        (_, None) => {
            let down = run.stranded.len();
            Event::failure(
                system.end(),
                format!(
                    "the run ends with {down} of the incident's nodes still down; recovery was due within {limit} min"
                ),
            )
        }
    });

    let draft = Draft::chart("Nodes stayed down for too long", moments, |about| {
        let chart = capacity(about, run, system);
        match deadline {
            Some(at) => chart.deadline(in_minutes(at), "limit: all back"),
            None => chart,
        }
    });
    Some(draft.cause(|about| {
        TimeSeries::new(about, "unhealthy nodes", "")
            .line("waiting", points(run, waiting))
            .line("being repaired", points(run, |minute| minute.repairing))
    }))
}

/// The decision that best shows why nodes stayed down.
fn delaying_call(failed: &FailedRun<'_, Measured>, run: &Run, journal: &Journal) -> Option<Event> {
    // Recovery waits only for the incident's victims, and above all for those that never came back.
    let relevant = || {
        decisions(journal).filter(|(_, decision)| {
            *failed.unmet != RECOVERY_TIME
                || (decision.cause.in_incident && (run.stranded.is_empty() || run.is_stranded(&decision.node)))
        })
    };
    let has_threshold = failed.misconception == Some(THRESHOLD);
    let is_stuck = run.left_after_reboot() > 0 && !has_threshold;
    let waits = relevant().filter(|(_, decision)| decision.action == Action::Wait);
    let longest = waits.max_by_key(|(at, Decision { node, cause, .. })| {
        // Waiting can be right when `other_replicas` is 0, so such a call would point at a sound check.
        let shows_mistake = match failed.misconception {
            Some(ONE_REPLICA) => node.other_replicas == 1,
            _ => node.other_replicas > 0,
        };
        // Untouched nodes have always waited longest, but they may only be queueing behind a node that is stuck.
        let blocks_others = is_stuck && !is_untouched(node);
        (
            shows_mistake && node.in_state >= LONG_WAIT,
            blocks_others,
            node.in_state.min(*at - cause.from),
        )
    });
    // A node in a reboot loop never waits long.
    let most_rebooted = relevant()
        .filter(|(_, decision)| decision.action == Action::Reboot && decision.node.reboots > 2)
        .max_by_key(|(_, decision)| decision.node.reboots);
    let (at, decision) = most_rebooted.filter(|_| !is_stuck && !has_threshold).or(longest)?;

    let down_for = decision.node.in_state.max(at - decision.cause.from);
    let mut consequence = format!("this node has been down for {}", format_minutes(down_for));
    if at - down_for < failed.evidence.scenario.system.start() {
        consequence += ", since an everyday fault before the incident";
    }
    if has_threshold {
        let failing = waiting(run.outcome.minutes.get(in_minutes(at) as usize)?);
        consequence += &format!("; {failing} nodes are failing");
        // When most of the fleet hangs, there is no node with other replicas to quote.
        if decision.node.other_replicas < 2 {
            consequence += ", and the policy would wait even if `other_replicas` were 2";
        }
    }
    Some(quote(at, decision).then(&consequence))
}

fn opening(system: &System) -> Story {
    let text = match system.incident {
        Some(Fault::Dead) => format!("{} nodes die, in {} racks", system.racks * RACK_SIZE, system.racks),
        Some(Fault::Hung) => format!("{} nodes hang, with their disks intact", system.nodes),
        Some(Fault::BadUpdate) => format!(
            "{} nodes fail their checks but keep serving, and no node can boot",
            system.nodes
        ),
        _ => return Story::default(),
    };
    let mut moments = Story::default();
    moments.push(Event::fault(system.start(), text));
    moments
}

fn capacity(about: About, run: &Run, system: &System) -> TimeSeries {
    let chart = TimeSeries::new(about, "nodes", "")
        .minutes("time (min)")
        .line("serving", points(run, |minute| minute.serving))
        .line("passing checks", points(run, |minute| minute.passing))
        .range(0.0, 1.05 * NODES as f64)
        .limit("needed", NEEDED.into());
    match system.incident {
        Some(_) => chart.mark(in_minutes(system.start()), "incident"),
        None => chart,
    }
}

/// The failing nodes that have no repair in progress.
fn waiting(minute: &Minute) -> u32 {
    NODES as u32 - minute.passing - minute.repairing
}

fn points(run: &Run, value: fn(&Minute) -> u32) -> impl Iterator<Item = (f64, f64)> {
    (0..)
        .map(f64::from)
        .zip(run.outcome.minutes.iter().map(move |minute| value(minute).into()))
}
