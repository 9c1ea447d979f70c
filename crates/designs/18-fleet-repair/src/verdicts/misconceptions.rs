//! The misconceptions that a failed operate step can demonstrate. Each has a stored wrong answer of the same name.
//!
//! What a probe found is worded as a hypothetical, because it didn't happen in the judged runs.

use crate::model::system::{Fault, RACK_SIZE, in_minutes, minutes};
use crate::verdicts::trial::{
    DOWNTIME, Evidence, LONG_WAIT, LOST_SHARDS, ONE_REPLICA, PEAK_DOWN, RECOVERY_TIME, REPAIRS, REPLACEMENTS, Run,
    THRESHOLD,
};
use design_kit::trial::{Misconception, Objective};
use sim::Time;

/// A policy that starts at most this many first repairs in a minute is pacing them.
const TRICKLE: u32 = 10;
/// With this many repairs in progress, a slow recovery has some other cause.
const FEW_AT_ONCE: u32 = 20;

fn has(e: &Evidence, fault: Fault) -> bool {
    e.scenario.system.incident == Some(fault)
}

fn erased_last_replica(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == LOST_SHARDS && e.ever(|run| run.erased_last_replica)
}

fn left_nodes_down(unmet: &Objective) -> bool {
    *unmet == RECOVERY_TIME || *unmet == DOWNTIME
}

/// Whether the policy left the incident's victims alone. An everyday fault in the same minute can pass for one.
fn ignored_incident(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == RECOVERY_TIME
        && e.usually(|run| run.decisions.responses.is_empty())
        && e.always(|run| run.decisions.responses.len() <= 1)
}

/// Whether a wait that a probe found is too short to explain why a run ended without that repair.
fn ends_within_run(e: &Evidence, wait: Option<Time>) -> bool {
    wait.is_some_and(|wait| wait + minutes(10) < e.scenario.system.length)
}

/// Whether every run reached the same count, as it does under a cap.
fn is_capped(e: &Evidence, count: fn(&Run) -> u32) -> bool {
    e.always(|run| f64::from(count(run)) == e.mean(count))
}

fn took_all_down(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == PEAK_DOWN && e.mean(|run| run.outcome.peak_down()) > 0.9 * e.scenario.system.nodes as f64
}

/// Allows for the few victims that were already failing, and so had their turn earlier.
fn took_all_down_at_once(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == PEAK_DOWN && e.mean(burst) > 0.97 * e.scenario.system.nodes as f64
}

fn is_reboot_loop(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == REPAIRS && e.usually(|run| 2 * run.decisions.rebooted_again > run.repairs())
}

fn burst(run: &Run) -> u32 {
    run.decisions.largest_burst
}

fn kept_going(e: &Evidence) -> String {
    let total = e.count("node", |run| run.decisions.first_repairs);
    format!("no node could boot after the update, but your policy carried on until it had tried to repair {total}")
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "waiting_proves_death",
        signature: |e, unmet| {
            erased_last_replica(e, unmet) && e.probes.lone_replacement.is_some_and(|wait| wait >= LONG_WAIT)
        },
        assumes: "a node that has been failing for long enough has no data left to lose",
        instead: |_| {
            "your policy delayed its replacements, but still erased an intact disk that held a shard's last replica"
                .into()
        },
        ask: "however long a node has been failing, where will its replacement get its shards from?",
    },
    Misconception {
        key: "replicas_are_elsewhere",
        signature: erased_last_replica,
        assumes: "a failing node's data can always be rebuilt from other nodes",
        instead: |_| {
            "two of a shard's disks were already gone and had not been rebuilt, and your policy replaced the node \
             that held the third"
                .into()
        },
        ask: "where will the new node get its shards from?",
    },
    Misconception {
        key: "faults_clear_by_themselves",
        signature: |e, unmet| {
            left_nodes_down(unmet) && e.probes.lone_grace.is_none() && e.always(|run| run.repairs() == 0)
        },
        assumes: "every fault clears by itself",
        instead: |e| {
            let left = e.count("node", Run::left_untouched);
            format!("an average run ended with {left} still waiting for a repair, and nobody else intervenes")
        },
        ask: "under what conditions does your policy return anything but `Wait`, and do they ever hold?",
    },
    // This comes before the choice of repair, which makes no difference while a threshold stops them all.
    Misconception {
        key: THRESHOLD,
        signature: |e, unmet| {
            ignored_incident(e, unmet) && !e.probes.responds_without_data && ends_within_run(e, e.probes.lone_grace)
        },
        assumes: "when many nodes fail their checks at once, the checks must be wrong",
        instead: |e| {
            let place = if e.probes.responds_when_scattered {
                " in the same rack"
            } else {
                ""
            };
            format!(
                "the nodes really were down, but your policy held back because so many were failing{place}, and an \
                 average run ended with {} untouched; if only one node were failing, your policy would start a repair",
                e.count("node", Run::left_untouched)
            )
        },
        ask: "true and false alarms look the same, so how could your policy find out whether repairs would help?",
    },
    Misconception {
        key: "replacement_is_the_repair",
        signature: |e, unmet| {
            let never_reboots = !e.probes.reboots_lone_node && e.always(|run| run.reboots() == 0);
            let acts_promptly = e.probes.lone_grace.is_some_and(|grace| grace <= LONG_WAIT);
            let replaces_first = e.usually(|run| 2 * run.decisions.replaced_first > run.replacements());
            (*unmet == RECOVERY_TIME && has(e, Fault::Hung) && never_reboots && acts_promptly)
                || (*unmet == REPLACEMENTS && replaces_first)
        },
        assumes: "only new hardware can fix a failing node",
        instead: |e| {
            if has(e, Fault::Hung) {
                let action = if ignored_incident(e, &RECOVERY_TIME.objective) {
                    "it held back because their shards were short of healthy replicas"
                } else {
                    "takes about 30 minutes"
                };
                return format!(
                    "the hung nodes had working hardware and intact disks, but your policy's only repair was a \
                     replacement, which {action}"
                );
            }
            let replaced = e.count("node", |run| run.decisions.replaced_first);
            let deaths = if has(e, Fault::FalseAlarm) {
                "none had died"
            } else {
                "only four die in a day"
            };
            format!("in an average run, replacement was the first thing tried on {replaced}; {deaths}")
        },
        ask: "what is the cheapest way to find out whether a node needs new hardware?",
    },
    Misconception {
        key: "reboot_fixes_everything",
        signature: |e, unmet| {
            let has_deaths = has(e, Fault::Dead) || e.scenario.system.incident.is_none();
            let only_reboots =
                e.probes.lone_replacement.is_none() && e.always(|run| run.replacements() == 0 && run.reboots() > 0);
            has_deaths && only_reboots && (left_nodes_down(unmet) || is_reboot_loop(e, unmet))
        },
        assumes: "a reboot fixes every fault",
        instead: |e| {
            let reboots = e.count("reboot", Run::reboots);
            format!("your policy started {reboots} in an average run, and the nodes with dead hardware stayed down")
        },
        ask: "what does it mean if a node still fails its check after a reboot?",
    },
    Misconception {
        key: "every_alarm_needs_a_repair",
        signature: |e, unmet| *unmet == REPAIRS && e.usually(|run| 2 * run.decisions.early_repairs > run.repairs()),
        assumes: "a node that fails a check won't recover by itself",
        instead: |e| {
            let early = e.count("repair", |run| run.decisions.early_repairs);
            format!(
                "in an average run, {early} began within two minutes of the alarm; most of those faults were transient"
            )
        },
        ask: "how long does a transient fault last, compared with a repair?",
    },
    Misconception {
        key: "next_replacement_will_work",
        signature: |e, unmet| {
            *unmet == REPLACEMENTS && e.usually(|run| 2 * run.decisions.replaced_again > run.replacements())
        },
        assumes: "a node that still fails its check after a replacement needs another one",
        instead: |e| {
            let again = e.count("replacement", |run| run.decisions.replaced_again);
            format!("in an average run, {again} discarded a new machine that had never passed the check")
        },
        ask: "if a new machine fails the same check, where is the fault likely to be?",
    },
    Misconception {
        key: "reboots_are_free",
        signature: |e, unmet| has(e, Fault::FalseAlarm) && is_reboot_loop(e, unmet),
        assumes: "rebooting a failing node again costs nothing",
        instead: |e| {
            format!(
                "in an average run, {} went to nodes that a reboot had already failed to fix; a node with a false \
                 alarm serves users, except while it is being repaired",
                e.count("reboot", |run| run.decisions.rebooted_again)
            )
        },
        ask: "if the last reboot changed nothing, how soon is another worth trying?",
    },
    Misconception {
        key: "reboots_risk_data",
        signature: |e, unmet| {
            let is_blocked = |run: &Run| run.left_waiting(|node| node.other_replicas == 2) == 0;
            ignored_incident(e, unmet) && has(e, Fault::Hung) && e.probes.repairs_without_data && e.usually(is_blocked)
        },
        assumes: "every kind of repair in this model puts a node's data at risk",
        instead: |e| {
            format!(
                "an average run ended with {} untouched, each sharing a shard with other hung nodes; your policy would \
                 reboot hung nodes if their shards' other replicas were healthy",
                e.count("node", Run::left_untouched)
            )
        },
        ask: "in this model, what does each action do to a node's disk?",
    },
    Misconception {
        key: ONE_REPLICA,
        signature: |e, unmet| {
            let is_blocked = |run: &Run| {
                run.decisions.replaced_degraded == 0 && run.left_waiting(|node| node.other_replicas == 1) > 0
            };
            *unmet == RECOVERY_TIME && has(e, Fault::Dead) && e.probes.repairs_without_data && e.always(is_blocked)
        },
        assumes: "waiting protects a shard that has only one healthy replica",
        instead: |e| {
            format!(
                "an average run ended with {} waiting; your policy would replace them if `other_replicas` were 2, \
                 but they share shards, which stayed one failure away from being lost",
                e.count("dead node", |run| run.left_waiting(|node| node.other_replicas == 1))
            )
        },
        ask: "how many replicas does a new node need to copy a shard from?",
    },
    Misconception {
        key: "stuck_repairs_will_clear",
        signature: |e, unmet| {
            // A policy that restored many of the nodes left the others for some other reason.
            let dead = e.scenario.system.racks * RACK_SIZE;
            let is_stuck = |run: &Run| {
                run.has_abandoned_nodes()
                    && run.left_after_reboot() > 0
                    && 10 * run.stranded.len() >= 9 * dead
                    && run.stranded.iter().all(|node| node.replacements == 0)
            };
            *unmet == RECOVERY_TIME
                && has(e, Fault::Dead)
                && ends_within_run(e, e.probes.lone_replacement)
                && e.always(is_stuck)
        },
        assumes: "nodes that a reboot didn't fix will come back if it waits",
        instead: |e| {
            format!(
                "your policy stopped repairing the dead nodes, and an average run ended with {} rebooted but never \
                 replaced; if only one node were failing, your policy would replace it",
                e.count("node", Run::left_after_reboot)
            )
        },
        ask: "what must happen before your policy acts again, and can that happen while it waits?",
    },
    Misconception {
        key: "repairs_count_for_ever",
        signature: |e, unmet| {
            let stopped_after_successes = |run: &Run| {
                // A policy that never reboots can also be stuck behind a hung node that has a last replica.
                let all_worked = run.reboots() > 0 && run.left_waiting(|_| true) == run.left_untouched();
                run.has_stalled() && all_worked && run.left_untouched() > 0
            };
            let has_cap = is_capped(e, |run| run.decisions.first_repairs) || is_capped(e, Run::repairs);
            left_nodes_down(unmet) && !ignored_incident(e, unmet) && has_cap && e.usually(stopped_after_successes)
        },
        assumes: "even a repair that worked is a reason not to start another",
        instead: |e| {
            format!(
                "in an average run, your policy repaired {} and then stopped, although they came back, leaving {} untouched",
                e.count("node", |run| run.decisions.first_repairs),
                e.count("node", Run::left_untouched)
            )
        },
        ask: "what does your policy count, and when does that count go down?",
    },
    Misconception {
        key: "caution_is_free",
        signature: |e, unmet| {
            let mostly_queued = |run: &Run| {
                let took = run.outcome.recovery.unwrap_or(e.scenario.system.length);
                let queued = match run.decisions.responses[..] {
                    [first, .., last] => last - first,
                    _ => Time::ZERO,
                };
                run.peak_repairing() < FEW_AT_ONCE && queued * 2 > took
            };
            // One stuck run fails the test, even if the others queued and were on time.
            *unmet == RECOVERY_TIME && e.always(Run::was_recovering) && e.usually(mostly_queued)
        },
        assumes: "only a few nodes will ever need repair at the same time",
        instead: |e| {
            format!(
                "in an average run, your policy had at most {} in progress, and the longest wait for a first \
                 repair was {:.0} min",
                e.describe_concurrency(&e.scenario.system),
                e.mean(|run| in_minutes(run.decisions.longest_wait))
            )
        },
        ask: "at this pace, how many rounds of repairs does the incident need, and how long is each round?",
    },
    Misconception {
        key: "count_stays_current",
        signature: |e, unmet| took_all_down_at_once(e, unmet) && e.probes.limits_gradual_alarms,
        assumes: "what it saw at the start of a minute stays true through that minute's decisions",
        instead: |e| {
            format!(
                "your policy started repairs on {} in a single minute; it would hold some back if the same alarms arrived over \
                 several minutes",
                e.count("node", burst)
            )
        },
        ask: "`observe` runs once a minute, so what does the 100th call to `decide` know about the 99 before it?",
    },
    Misconception {
        key: "failing_means_down",
        signature: took_all_down_at_once,
        assumes: "a node that fails its check is already down, so a repair can't make things worse",
        instead: |e| {
            let nodes = e.count("node", burst);
            format!(
                "your policy started repairs on {nodes} in a single minute; their alarms hadn't stopped them serving, \
                 but none could boot again"
            )
        },
        ask: "how much of the fleet should depend on one health check being right?",
    },
    Misconception {
        key: "slow_is_safe",
        signature: |e, unmet| took_all_down(e, unmet) && e.usually(|run| burst(run) <= TRICKLE),
        assumes: "repairs are safe as long as they start slowly",
        instead: |e| {
            format!(
                "in an average run, your policy started repairs on at most {} a minute; {}",
                e.count("node", burst),
                kept_going(e)
            )
        },
        ask: "what would make an engineer who was doing these repairs by hand stop?",
    },
    Misconception {
        key: "finished_means_fixed",
        signature: |e, unmet| {
            took_all_down(e, unmet) && 2.0 * e.mean(Run::peak_repairing) <= e.scenario.system.nodes as f64
        },
        assumes: "a repair that has finished has worked",
        instead: |e| {
            let at_once = e.count("repair", Run::peak_repairing);
            format!(
                "in an average run, your policy had at most {at_once} in progress; {}",
                kept_going(e)
            )
        },
        ask: "what state is a node in after a repair that didn't work, and does your policy notice?",
    },
];
