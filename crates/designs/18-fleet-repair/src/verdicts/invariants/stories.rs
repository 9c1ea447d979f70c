//! Tells how a policy failed a generated case.

use super::{Case, Harm, Run};
use crate::model::policy::Action;
use crate::model::system::journal::Entry;
use crate::model::system::{Fault, Incident, NEEDED};
use crate::verdicts::trial::example::{Journal, decisions, lost_shard, quote};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, list};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;

const CONTROLLER: &str = "Controller";
const FLEET: &str = "Fleet";
/// A longer history is counted, and not listed.
const MAX_LISTED: usize = 5;

pub(super) fn tell(harm: &Harm, run: &Run, case: &Case, journal: &Journal) -> Option<Counterexample> {
    let (incident, earlier) = run.incidents.split_last()?;
    // The sentence names the incidents, because the story of a shard has no rows for them.
    let observed = |what: String| {
        let when = match incident.end() {
            _ if run.now < incident.start => "between incidents".into(),
            _ if !incident.fault.ends_by_itself() => {
                format!("{} after {}", duration(run.now - incident.start), name(incident))
            }
            end if run.now < end => format!("{} into {}", duration(run.now - incident.start), name(incident)),
            end => format!("{} after the end of {}", duration(run.now - end), name(incident)),
        };
        match earlier {
            [] => format!("{when}, {what}"),
            _ if earlier.len() > MAX_LISTED => {
                format!(
                    "{when}, {what}; the fleet had earlier recovered from {} incidents",
                    earlier.len()
                )
            }
            _ => format!(
                "{when}, {what}; the fleet had earlier recovered from {}",
                list(earlier.iter().map(name))
            ),
        }
    };

    let mut story = Story::new([CONTROLLER, FLEET]);
    if !case.has_data {
        story.push(Event::new(Time::ZERO, "in this case, the fleet holds no data").on(FLEET));
    }
    let listed = if earlier.len() > MAX_LISTED {
        let unlisted = earlier.len() - 1;
        let text = format!("the first of {unlisted} incidents in a row begins");
        story.push(
            Event::fault(earlier[0].start, text)
                .on(FLEET)
                .then("the fleet recovers from each"),
        );
        &earlier[unlisted..]
    } else {
        earlier
    };
    for incident in listed {
        story.push(onset(incident).then("the fleet recovers"));
    }
    story.push(onset(incident));
    let (violation, draft) = match harm {
        Harm::ErasedLastReplica => (
            Violation {
                observed: observed("your policy erased the last replica of a shard".into()),
                wanted: "no shard may be lost, however long a fault lasts",
                ask: "however long a node has been failing, where will its replacement get its shards from?",
            },
            lost_shard(incident.fault == Fault::BadUpdate, journal)?,
        ),
        Harm::Outage(serving) => {
            let taken_down = add_outage(&mut story, incident.start, journal);
            let left = format!("{serving} of the nodes are serving, and the load needs {NEEDED}");
            story.push(Event::failure(run.now, left).on(FLEET));
            (
                Violation {
                    observed: observed(format!(
                        "your policy had taken down {}, and the fleet was down to {serving}",
                        counted(taken_down, "serving node")
                    )),
                    wanted: "repairs must not take the fleet below 150 serving nodes, however long they keep failing",
                    ask: "no repair had worked since the update, so what let your policy start another?",
                },
                Draft::story("Repairs took down nodes that were serving", story),
            )
        }
        Harm::LeftDown(nodes) => {
            add_recovery(&mut story, run, incident, nodes, journal);
            let down = counted(nodes.len() as u64, "node");
            story.push(Event::failure(run.now, format!("the run ends with {down} still down")).on(FLEET));
            (
                Violation {
                    observed: observed(format!("your policy had yet to restore {down}")),
                    wanted: "hung and dead nodes must be restored promptly, however many there are and whatever came \
                             before",
                    ask: "which condition held your policy back, and what would have had to happen for it to change?",
                },
                Draft::story("Nodes stayed down for too long", story),
            )
        }
    };
    Some(Counterexample::new(violation, draft))
}

fn victims(incident: &Incident) -> String {
    counted(
        incident.size,
        if incident.fault.affects_racks() { "rack" } else { "node" },
    )
}

fn name(incident: &Incident) -> String {
    let kind = match incident.fault {
        Fault::Hung | Fault::Transient => "a hang of",
        Fault::Dead => "the loss of",
        Fault::Partitioned => "a partition of",
        Fault::FalseAlarm => "a false alarm on",
        Fault::BadUpdate => "a bad update to",
    };
    format!("{kind} {}", victims(incident))
}

fn onset(incident: &Incident) -> Event {
    let (victims, lasts) = (victims(incident), duration(incident.lasts));
    let s = if incident.size == 1 { "s" } else { "" };
    let over = match incident.spread_over {
        Time::ZERO => String::new(),
        period => format!(" within {}", duration(period)),
    };
    let text = match incident.fault {
        Fault::Hung | Fault::Transient => format!("{victims} hang{s}{over}"),
        Fault::Dead => format!("{victims} die{s}{over}"),
        Fault::Partitioned => format!("a partition cuts off {victims} for {lasts}"),
        Fault::FalseAlarm => format!("{victims} raise{s} false alarms for {lasts}"),
        Fault::BadUpdate => {
            format!("a bad update raises false alarms on {victims}{over}, and no node can boot for {lasts}")
        }
    };
    Event::fault(incident.start, text).on(FLEET)
}

/// Adds the repairs of serving nodes since `start`, and returns how many there were.
fn add_outage(story: &mut Story, start: Time, journal: &Journal) -> u64 {
    let taken_down = Vec::from_iter(
        decisions(journal)
            .filter(|(at, decision)| *at >= start && decision.is_serving && decision.action != Action::Wait),
    );
    // Four calls, evenly spread, show whether the repairs came in waves or in a trickle.
    let mut quoted = Vec::from_iter((0..4).map(|step| step * (taken_down.len() - 1) / 3));
    quoted.dedup();
    for index in quoted {
        let (at, decision) = taken_down[index];
        let so_far = format!("this makes {} taken down", counted(index as u64 + 1, "serving node"));
        story.push(
            quote(at, decision)
                .on(CONTROLLER)
                .message(CONTROLLER, FLEET)
                .then(&so_far),
        );
    }
    for (at, entry) in journal {
        if let Entry::RepairEnded { node, passes: false } = entry
            && *at > start
        {
            story.push(Event::new(*at, format!("the first repair fails: node {node} doesn't boot")).on(FLEET));
            break;
        }
    }
    taken_down.len() as u64
}

/// Adds the end of the incident, and the last calls for one of the `nodes` that stayed down.
fn add_recovery(story: &mut Story, run: &Run, incident: &Incident, nodes: &[usize], journal: &Journal) {
    if incident.fault == Fault::BadUpdate {
        let mut event = Event::new(incident.end(), "the update is rolled back, so nodes can boot again");
        if run.fixed_by_operator > 0 {
            let fixed = counted(run.fixed_by_operator, "node");
            event = event.then(&format!(
                "an operator goes on to fix {fixed} whose replacement failed or is unsafe"
            ));
        }
        story.push(event.on(FLEET));
    } else if incident.fault.ends_by_itself() {
        story.push(Event::new(incident.end(), "the fault ends").on(FLEET));
    }
    let wait = decisions(journal).find(|(at, decision)| {
        *at == run.now && decision.action == Action::Wait && nodes.contains(&decision.node.number)
    });
    // If that node has had no repair, the latest of any node shows whether the policy had stopped altogether.
    let repaired = wait
        .map(|(_, decision)| decision.node)
        .filter(|node| node.reboots + node.replacements > 0);
    let repair = decisions(journal).rfind(|(_, decision)| {
        decision.action != Action::Wait && repaired.is_none_or(|node| node.number == decision.node.number)
    });
    if let Some((at, decision)) = repair {
        let whose = if repaired.is_some() { "the node's" } else { "the" };
        story.push(
            quote(at, decision)
                .on(CONTROLLER)
                .then(&format!("this is {whose} last repair")),
        );
    }
    if let Some((at, decision)) = wait {
        if !decision.cause.in_incident {
            story.push(Event::fault(decision.cause.from, format!("node {} hangs", decision.node.number)).on(FLEET));
        }
        story.push(quote(at, decision).on(CONTROLLER));
    }
}
