//! The misconceptions that a failed choose step can demonstrate. Each has a stored wrong answer of the same name.

use crate::lab::comparison::format_time;
use crate::model::sizing::{Choice, Fault, Proposal, World};
use crate::verdicts::trial::{
    ACKNOWLEDGED, BILL, Evidence, READ_SUCCESS_RATE, READS_P99, VISIBILITY_LAG, election_note, has_fault, warm_load,
};
use design_kit::format::fraction;
use design_kit::trial::Misconception;

/// The utilisation above which the machines fall behind.
const SATURATED: f64 = 0.97;
/// The highest utilisation that still counts as planned, with some allowance for rounding.
const PLANNED: f64 = 0.8;
/// Rounding and caution can't explain more than this multiple of the required partitions.
const EXCESSIVE: f64 = 1.6;

fn world(e: &Evidence) -> &World {
    &e.scenario.system.world
}

fn choice(e: &Evidence) -> &Choice {
    &e.scenario.system.choice
}

fn fault(e: &Evidence) -> Fault {
    e.scenario.system.fault
}

/// The smallest sizing of the chosen proposal that meets the brief, with two cache replicas.
fn right_sized(e: &Evidence) -> Choice {
    world(e).smallest_sizing(choice(e).proposal)
}

/// The ratio of the chosen partitions to the fewest that meet the utilisation limit with the chosen caches.
fn overprovisioning(e: &Evidence) -> f64 {
    let Choice { proposal, partitions, cache_copies } = *choice(e);
    f64::from(partitions) / world(e).min_partitions(proposal, cache_copies)
}

/// The load as a fraction of the surviving machines' capacity during a fault, with the chosen caches.
fn load(e: &Evidence, fault: Fault) -> f64 {
    world(e).utilisation(choice(e), fault)
}

/// The load during the outage that the proposal is designed to survive.
fn load_in_planned_outage(e: &Evidence) -> f64 {
    load(e, choice(e).proposal.bought_for())
}

pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "zones_are_far_enough",
        signature: |e, unmet| {
            (*unmet == ACKNOWLEDGED || *unmet == READ_SUCCESS_RATE)
                && choice(e).proposal == Proposal::Zones
                && fault(e) == Fault::Region
                && e.accepted == 0
        },
        assumes: "three replicas in three zones survive an outage at any one location",
        instead: |_| {
            "all three zones were in the region that went down, so no scans were acknowledged during the outage".into()
        },
        ask: "what do the three zones have in common?",
    },
    Misconception {
        key: "a_view_is_the_truth",
        signature: |e, unmet| {
            *unmet == VISIBILITY_LAG
                && e.scenario.key.starts_with("customs")
                && choice(e).proposal == Proposal::Regions
                && !e.visibility_lags.is_empty()
        },
        assumes: "a scan can be read as soon as it is acknowledged",
        instead: |e| {
            format!(
                "the log acknowledged each scan before readers could see it; the visibility lag was {} at p50 and {} \
                 at p99",
                format_time(e.visibility_lags.quantile(0.5)),
                format_time(e.visibility_lags.quantile(0.99))
            )
        },
        ask: "which component has the scan when the depot gets its ack, and which one serves the officer's read?",
    },
    Misconception {
        key: "one_cache_is_enough",
        signature: |e, unmet| {
            (*unmet == READ_SUCCESS_RATE || *unmet == READS_P99 || *unmet == ACKNOWLEDGED)
                && has_fault(e)
                && choice(e).cache_copies == 1
                && warm_load(e, fault(e)) <= PLANNED
                && load(e, fault(e)) > SATURATED
        },
        assumes: "one cache replica is enough, because the machines can absorb the misses when a cache is lost",
        instead: |e| {
            format!(
                "each entry was in only one cache. With warm caches, the surviving machines would have been at {} \
                 utilisation, but misses on the lost entries raised the load to as much as {} of capacity{}",
                fraction(warm_load(e, fault(e))),
                fraction(load(e, fault(e))),
                election_note(e)
            )
        },
        ask: "what percentage of reads did the lost caches serve, and what serves those reads now?",
    },
    Misconception {
        key: "every_machine_is_there",
        signature: |e, unmet| {
            (*unmet == READ_SUCCESS_RATE || *unmet == READS_P99)
                && has_fault(e)
                && choice(e).cache_copies >= 2
                && warm_load(e, Fault::Nothing) <= 0.9
                && warm_load(e, fault(e)) > SATURATED
        },
        assumes: "every machine keeps running during an outage",
        instead: |e| {
            format!(
                "in normal operation, utilisation would have been {}, but the load on the surviving machines was {} of \
                 their capacity",
                fraction(warm_load(e, Fault::Nothing)),
                fraction(warm_load(e, fault(e)))
            )
        },
        ask: "which outage does the brief tell you to expect, and which machines take over the work?",
    },
    Misconception {
        key: "a_cache_is_a_luxury",
        signature: |e, unmet| {
            let (world, choice) = (world(e), choice(e));
            *unmet == BILL
            && choice.cache_copies == 1
            && world.monthly_bill(&right_sized(e)).0 < 0.9 * world.monthly_bill(choice).0
            // The machines could absorb a lost cache's reads, and aren't sized for much more than that.
            && load_in_planned_outage(e) <= SATURATED
            && overprovisioning(e) <= EXCESSIVE
        },
        assumes: "the store should be large enough to absorb every read from a lost cache",
        instead: |e| {
            let ((world, choice), resized) = ((world(e), choice(e)), right_sized(e));
            let (partitions, machines, more) = (
                choice.partitions,
                world.machines(choice),
                world.caches(&resized) - world.caches(choice),
            );
            format!(
                "your {partitions} partitions need {machines:.0} machines, while a second replica of every cache entry \
                 needs {more:.0}"
            )
        },
        ask: "which is cheaper: keeping each entry in memory twice, or running enough machines to look it up again?",
    },
    Misconception {
        key: "more_is_safer",
        signature: |e, unmet| *unmet == BILL && overprovisioning(e) > EXCESSIVE,
        assumes: "capacity that isn't needed today will be useful one day",
        instead: |e| {
            format!(
                "even after the outage that this proposal is designed to survive, its utilisation would be only {}, \
                 against a limit of 60%",
                fraction(load_in_planned_outage(e))
            )
        },
        ask: "which scenario needs your last 50 machines?",
    },
];
