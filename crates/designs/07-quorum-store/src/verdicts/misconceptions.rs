//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::lab::format::fraction;
use crate::model::system::Repair;
use crate::verdicts::trial::merging::{self, ITEMS_LOST, ITEMS_RESURRECTED, OUT_OF_DATE, REPAIRS, has_fault};
use crate::verdicts::trial::quorums::{
    self, Condition, READ_SUCCESS, STALE_READS, STORAGE, Service, WRITE_LATENCY, WRITE_SUCCESS, describe_operations,
    latency, settings,
};
use design_kit::trial::Misconception;

/// Misconceptions about the three services' configurations (step `choose`).
pub(crate) static CHOOSE: &[Misconception<quorums::Evidence>] = &[
    Misconception {
        key: "one_setting_for_all",
        signature: |e, _| e.scenario.system.reused,
        assumes: "one configuration can suit all three services",
        instead: |e| {
            format!(
                "all three services have the same configuration. For this one, {}",
                describe_operations(e)
            )
        },
        ask: "which of the three services would notice a stale read, which a slow write, and which a failed write?",
    },
    Misconception {
        key: "every_replica_acknowledges",
        signature: |e, unmet| {
            let s = settings(e);
            e.scenario.system.service != Service::Prices
                && (*unmet == WRITE_LATENCY || *unmet == WRITE_SUCCESS)
                && s.write == s.copies
                && s.copies >= 2
        },
        assumes: "this service's writes can afford to wait for every replica",
        instead: |e| {
            let replicas = settings(e).copies;
            format!(
                "each write had to wait for all {replicas} replicas; {}",
                describe_operations(e)
            )
        },
        ask: "what happens to such a write when any one replica is slow or down?",
    },
    Misconception {
        key: "a_zone_is_only_a_zone",
        signature: |e, unmet| {
            let s = settings(e);
            e.scenario.system.lacks_one_zone() && *unmet == READ_SUCCESS && s.read == s.copies && s.copies >= 2
        },
        assumes: "a read that waits for every replica can survive a zone outage",
        instead: |e| {
            format!(
                "{} of writes and {} of reads succeeded",
                fraction(e.written()),
                fraction(e.read_success_rate())
            )
        },
        ask: "can an operation complete if one of the replicas it waits for is down?",
    },
    Misconception {
        key: "more_copies_are_fresher",
        signature: |e, unmet| {
            e.scenario.system.condition == Condition::SteadyState
                && *unmet == STALE_READS
                && settings(e).copies > 3
                && settings(e).read == 1
                && settings(e).write == 1
        },
        assumes: "adding replicas makes a read more likely to see a new write",
        instead: |e| {
            format!(
                "each read waited for {} of {} replicas, and {} of reads were stale",
                settings(e).read,
                settings(e).copies,
                fraction(e.stale())
            )
        },
        ask: "how many replicas have the write when it succeeds, and what fraction of all the replicas is that?",
    },
    Misconception {
        key: "eventually_is_at_once",
        signature: |e, unmet| {
            e.scenario.system.condition == Condition::SteadyState
                && *unmet == STALE_READS
                && settings(e).copies <= 3
                && settings(e).read == 1
                && settings(e).write == 1
        },
        assumes: "the replicas have converged by the time anyone reads",
        instead: |e| {
            format!(
                "{} of reads were served by a replica that the write had not reached yet",
                fraction(e.stale())
            )
        },
        ask: "how long does a write take to reach the slower replicas, and how soon does the read start?",
    },
    Misconception {
        key: "overlap_is_free",
        signature: |e, unmet| {
            e.scenario.system.service == Service::Basket
                && e.scenario.system.condition == Condition::SteadyState
                && *unmet == WRITE_LATENCY
                && settings(e).overlap()
                && e.stale() == 0.0
                && (2..settings(e).copies).contains(&settings(e).write)
        },
        assumes: "every service needs R + W > N, whatever it costs",
        instead: |e| {
            format!(
                "no read was stale, but each write waited for {} replicas, so the p99.9 write latency was {}",
                settings(e).write,
                latency(e.write_times.quantile(0.999))
            )
        },
        ask: "what percentage of stale reads does the brief allow here, and what could you gain by using that \
              allowance?",
    },
    Misconception {
        key: "reads_mend_everything",
        signature: |e, unmet| {
            e.scenario.system.condition == Condition::Recovered
                && *unmet == STALE_READS
                && settings(e).repair == Repair::AfterReads
        },
        assumes: "read repair keeps every replica up to date",
        instead: |e| {
            format!(
                "each key was repaired only after its first read, and {} of those reads were stale",
                fraction(e.stale())
            )
        },
        ask: "when is a key repaired if nobody has read it since the outage?",
    },
    Misconception {
        key: "copies_catch_up_alone",
        signature: |e, unmet| {
            e.scenario.system.condition == Condition::Recovered
                && *unmet == STALE_READS
                && settings(e).repair == Repair::Never
        },
        assumes: "a replica catches up by itself soon after it recovers",
        instead: |e| {
            format!(
                "nothing sent the replica the writes it had missed, and {} of reads were stale",
                fraction(e.stale())
            )
        },
        ask: "which component knows about the writes that the replica missed while it was down?",
    },
    Misconception {
        key: "a_third_copy_is_a_habit",
        signature: |e, unmet| {
            e.scenario.system.service == Service::History && *unmet == STORAGE && settings(e).copies == 3
        },
        assumes: "a store always needs three replicas",
        instead: |e| {
            format!(
                "the same {:.0} GB was stored three times",
                e.scenario.system.service.gigabytes()
            )
        },
        ask: "which outage does this service have to survive, and how many replicas does that take?",
    },
];

fn describe_items(e: &merging::Evidence) -> String {
    let (lost, resurrected) = (fraction(e.merged.lost()), fraction(e.merged.resurrected()));
    format!("{lost} of added items were lost, and {resurrected} of removed items were resurrected")
}

/// Misconceptions about merging and repair (step `operate`).
pub(crate) static OPERATE: &[Misconception<merging::Evidence>] = &[
    Misconception {
        key: "the_clock_knows",
        signature: |e, unmet| *unmet == ITEMS_LOST && e.probes.last_write_wins,
        assumes: "the later of two concurrent versions contains everything in the earlier one",
        instead: |e| {
            format!(
                "{}; if given two concurrent versions, this policy would keep only the later one",
                describe_items(e)
            )
        },
        ask: "what happens to an item that is only in the version with the earlier timestamp?",
    },
    Misconception {
        key: "any_copy_will_do",
        signature: |e, unmet| {
            (*unmet == ITEMS_LOST || *unmet == ITEMS_RESURRECTED)
                && (e.probes.keeps_the_first || e.probes.keeps_the_second)
        },
        assumes: "either of two different versions will do",
        instead: describe_items,
        ask: "what happens to updates that are only in the version you discard?",
    },
    Misconception {
        key: "more_is_never_wrong",
        signature: |e, unmet| {
            *unmet == ITEMS_RESURRECTED && e.probes.unions_with_ancestor && e.probes.order_dependent_on.is_none()
        },
        assumes: "keeping every item is always safe",
        instead: |e| {
            format!(
                "{}; if given a version and its ancestor, your policy would keep the items of both",
                describe_items(e)
            )
        },
        ask: "if an item is only in the older version, what did the newer version do to it?",
    },
    Misconception {
        key: "the_next_write_mends",
        signature: |e, unmet| {
            *unmet == OUT_OF_DATE
                && e.merged.repairs == 0
                && !e.probes.repairs_old_writes
                && !e.probes.repairs_recent_writes
        },
        assumes: "the next write brings every replica up to date",
        instead: |e| {
            format!(
                "{} of replicas were still out of date at the end",
                fraction(e.merged.out_of_date())
            )
        },
        ask: "what happens to a basket that is still read but never updated again?",
    },
    Misconception {
        key: "a_difference_is_a_fault",
        signature: |e, unmet| {
            *unmet == REPAIRS && !has_fault(e) && e.probes.repairs_recent_writes && e.probes.repairs_old_writes
        },
        assumes: "replicas differ only when one of them has missed a write",
        instead: |e| {
            format!(
                "there were {:.1} repairs per 100 reads, although no write was dropped; if asked about a write that is \
                 only 5 ms old, your policy would repair it",
                100.0 * e.merged.repairs_per_read()
            )
        },
        ask: "how long does a write take to reach the slowest replica, and how old were the writes that you repaired?",
    },
];
