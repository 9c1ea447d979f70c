//! The measurements that show each misconception, and the kind of decision that each one blames.

use super::cause::{Cause, FEW_SPILLS};
use super::{
    EARLY_REJECTIONS, Evidence, LATE, MISS_RATE, ON_TIME, STARVED_TENANTS, behaviour, share_of_admitted, spilled,
    spills_often,
};
use design_kit::trial::Objective;

/// Above this share of the admitted requests, the diagnosis is spilling in general, wherever the requests go.
const CONSTANT_SPILLS: f64 = 0.3;

type Signature = fn(&Evidence, &Objective) -> bool;

/// In the order of the misconceptions, since a verdict names the first that matches.
const CAUSES: &[(Signature, Option<Cause>)] = &[
    (cache_breaks_ties, Some(Cause::Spills)),
    (balance_is_enough, Some(Cause::Spills)),
    (hashing_spreads_load, None),
    (always_follow_the_cache, None),
    (fixed_concurrency_limit, Some(Cause::Rejections)),
    (queue_everything, Some(Cause::Queueing)),
    (spill_under_overload, Some(Cause::Spills)),
    (no_queue_means_headroom, Some(Cause::Spills)),
    (hits_need_no_limit, Some(Cause::Queueing)),
    (any_queue_limit_will_do, Some(Cause::Queueing)),
    (spilling_is_cheap, Some(Cause::Spills)),
];

/// The kind of decision that explains a missed objective, and shows the misconception if there is one.
pub(super) fn cause_of(e: &Evidence, unmet: &Objective) -> Cause {
    let main = behaviour(e).main_cause();
    match CAUSES.iter().find(|(signature, _)| signature(e, unmet)) {
        _ if *unmet == MISS_RATE && main != Cause::UnusedReplica => Cause::Spills,
        _ if *unmet == EARLY_REJECTIONS => Cause::Rejections,
        Some((_, Some(cause))) => *cause,
        _ if *unmet == LATE && main != Cause::UnusedReplica => Cause::Queueing,
        _ => main,
    }
}

pub(crate) fn cache_breaks_ties(e: &Evidence, _: &Objective) -> bool {
    balances_strictly(e) && e.totals.decisions.spilled_needlessly == 0
}

pub(crate) fn balance_is_enough(e: &Evidence, _: &Objective) -> bool {
    balances_strictly(e)
}

pub(crate) fn hashing_spreads_load(e: &Evidence, _: &Objective) -> bool {
    pins_the_hot_tenant(e) && e.probes.ignores_the_cache
}

pub(crate) fn always_follow_the_cache(e: &Evidence, _: &Objective) -> bool {
    pins_the_hot_tenant(e)
}

pub(crate) fn fixed_concurrency_limit(e: &Evidence, unmet: &Objective) -> bool {
    let outcomes = &e.totals.outcomes;
    *unmet == ON_TIME && e.scenario.key == "short" && e.probes.limits_concurrency && outcomes.rejected > outcomes.late
}

pub(crate) fn queue_everything(e: &Evidence, _: &Objective) -> bool {
    queues_after_a_crash(e) && e.totals.outcomes.rejected == 0
}

pub(crate) fn spill_under_overload(e: &Evidence, unmet: &Objective) -> bool {
    *unmet != STARVED_TENANTS && e.scenario.key == "crash" && reacts_to_a_crash(e) && spilled(e) > CONSTANT_SPILLS
}

/// The queues are short, so it is the spills that slow the replicas down.
pub(crate) fn no_queue_means_headroom(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == ON_TIME || *unmet == LATE)
        && is_overloaded(e)
        && follows_the_cache(e)
        && e.probes.spills_from_a_queue
        && !e.probes.allows_long_queues
        && (FEW_SPILLS..=CONSTANT_SPILLS).contains(&spilled(e))
}

pub(crate) fn hits_need_no_limit(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == ON_TIME || *unmet == LATE)
        && is_overloaded(e)
        && follows_the_cache(e)
        && e.totals.outcomes.late_share() > 0.05
        && e.probes.admits_every_hit
        && e.probes.limits_misses
}

pub(crate) fn any_queue_limit_will_do(e: &Evidence, _: &Objective) -> bool {
    (queues_after_a_crash(e) || fills_its_queues_in_a_surge(e))
        && e.probes.allows_long_queues
        && !e.probes.admits_every_hit
}

pub(crate) fn spilling_is_cheap(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == ON_TIME || *unmet == MISS_RATE)
        && e.probes.ignores_the_cache
        && e.probes.spills_when_full
        && spills_often(e)
}

fn balances_strictly(e: &Evidence) -> bool {
    share_of_admitted(e, e.totals.decisions.to_least_loaded) > 0.99 && spilled(e) > 0.15
}

fn pins_the_hot_tenant(e: &Evidence) -> bool {
    e.scenario.key == "hot"
        && e.totals.decisions.spilled == 0
        && (0.4..0.9).contains(&e.totals.outcomes.on_time_share())
        && e.totals.decisions.rejected_without_queues == 0
}

/// Any other policy has a placement problem, which admission control may not fix.
fn follows_the_cache(e: &Evidence) -> bool {
    !e.probes.ignores_the_cache && !e.probes.avoids_the_cache
}

fn is_overloaded(e: &Evidence) -> bool {
    matches!(e.scenario.key, "crash" | "surge")
}

fn reacts_to_a_crash(e: &Evidence) -> bool {
    e.scenario.system.crashed > 0 && follows_the_cache(e)
}

fn queues_after_a_crash(e: &Evidence) -> bool {
    reacts_to_a_crash(e) && e.totals.outcomes.late_share() > 0.05
}

fn fills_its_queues_in_a_surge(e: &Evidence) -> bool {
    let outcomes = &e.totals.outcomes;
    e.scenario.key == "surge" && follows_the_cache(e) && outcomes.rejected > 0 && outcomes.late > outcomes.on_time
}
