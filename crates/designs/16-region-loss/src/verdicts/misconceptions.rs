//! The misconceptions that a failed operate step can demonstrate.

use crate::verdicts::trial::{
    Evidence, HEALTHY_REGION_DOWNTIME, MINUTES_LOST, USERS_RESTORED, describe_overload, has_machines,
};
use design_kit::format::fraction;
use design_kit::trial::Misconception;

/// The utilisation after the first order, if each moved user generates `work` times the usual load.
fn utilisation_after_first_order(e: &Evidence, work: f64) -> f64 {
    e.scenario.system.utilisation_with(e.first_step(), work)
}

/// Whether the first order exceeded the regions' capacity, and responses timed out before its caches were warm.
fn first_order_overloads(e: &Evidence) -> bool {
    let system = &e.scenario.system;
    let warm_at = (system.decision_time + system.warm_up_time).as_secs() / 60.0;
    // If utilisation varies between runs, a load computed from its mean describes none of them.
    system.utilisation_spread == 0.0
        && utilisation_after_first_order(e, system.cold_cache_load) > 1.0
        && e.totals
            .mean_overload()
            .is_some_and(|overload| overload.minute <= warm_at)
}

/// Whether the policy was still moving users in the minutes before the regions became overloaded.
fn overloads_while_moving(e: &Evidence) -> bool {
    e.totals
        .mean_overload()
        .is_some_and(|overload| overload.cold_share > 0.01)
}

/// Describes the overload, and then what a probe found that the policy would do about one.
fn overload_and_probe(e: &Evidence, would: &str) -> String {
    format!(
        "{}. Even if utilisation were 110% with half of the users moved, your policy would {would}",
        describe_overload(e).unwrap_or_default()
    )
}

/// Misconceptions about the evacuation.
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "everybody_at_once",
        signature: |e, unmet| {
            *unmet == HEALTHY_REGION_DOWNTIME
                && e.first_step() >= 0.9
                && e.probes.ignores_headroom
                && first_order_overloads(e)
        },
        assumes: "the sooner everyone is moved, the shorter the outage",
        instead: |e| {
            format!(
                "the first step raised the load on the surviving regions to {} of capacity, so responses arrived \
                 too late and every user retried",
                fraction(utilisation_after_first_order(e, e.scenario.system.cold_cache_load))
            )
        },
        ask: "what does this evacuation do to the users in the healthy regions?",
    },
    Misconception {
        key: "a_user_is_a_user",
        signature: |e, unmet| {
            *unmet == HEALTHY_REGION_DOWNTIME
                // In a surge, the policy may have allowed for cold caches but overestimated the headroom.
                && e.scenario.system.surge == 0.0
                && first_order_overloads(e)
                && utilisation_after_first_order(e, 1.0) <= 1.0
        },
        assumes: "the load that moved users add is known in advance",
        instead: |e| {
            format!(
                "the first step would have raised utilisation to {} with warm caches, but the caches were cold, so \
                 it reached {}",
                fraction(utilisation_after_first_order(e, 1.0)),
                fraction(utilisation_after_first_order(e, e.scenario.system.cold_cache_load))
            )
        },
        ask: "when do you find out how much load the moved users add, and how much headroom can you safely use \
              before then?",
    },
    Misconception {
        key: "slow_is_safe",
        signature: |e, unmet| {
            *unmet == HEALTHY_REGION_DOWNTIME
                && e.scenario.system.utilisation_spread == 0.0
                && !first_order_overloads(e)
                && overloads_while_moving(e)
                && e.probes.adds_when_overloaded
                && e.totals.per_run(e.totals.largest_step) <= 0.25
        },
        assumes: "there is always capacity for users who are moved slowly",
        instead: |e| overload_and_probe(e, "still move more"),
        ask: "how could your policy tell that the next step would overload the regions?",
    },
    Misconception {
        key: "moved_is_moved",
        signature: |e, unmet| {
            let never_checked_the_fit = e.probes.adds_when_overloaded && e.totals.recent_mean(|m| m.moved) > 0.99;
            *unmet == HEALTHY_REGION_DOWNTIME
                && !first_order_overloads(e)
                && !overloads_while_moving(e)
                && !e.probes.removes_when_overloaded
                && e.scenario.system.growth > 0.0
                && !never_checked_the_fit
        },
        assumes: "users who fit when they were moved will still fit later",
        instead: |e| format!("traffic grew, and {}", overload_and_probe(e, "not move any back out")),
        ask: "if you cannot serve everyone, is it better to drop some users or to lose them all?",
    },
    Misconception {
        key: "machines_will_come",
        signature: |e, unmet| {
            *unmet == MINUTES_LOST
                && !has_machines(e)
                && e.machines_requested() > 0.0
                && e.totals.largest_step == 0.0
                && e.probes.moves_once_machines_run
        },
        assumes: "new machines can always be launched after a region is lost",
        instead: |_| {
            "the Launcher was down, so no machines arrived, and your policy left the existing headroom unused".into()
        },
        ask: "what launches the machines while the control plane is down?",
    },
    Misconception {
        key: "the_room_is_all_there_is",
        signature: |e, unmet| {
            (*unmet == MINUTES_LOST || *unmet == USERS_RESTORED)
                && has_machines(e)
                && e.machines_requested() == 0.0
                && e.scenario.system.utilisation_with(1.0, 1.0) > 1.05
        },
        assumes: "new machines are not worth requesting",
        instead: |e| {
            format!(
                "the Launcher was healthy, but your policy requested no machines and had moved {} of the lost \
                 region's users by the end of the run",
                fraction(e.totals.recent_mean(|m| m.moved))
            )
        },
        ask: "which costs more: requesting machines that never arrive, or not requesting machines that would have \
              arrived?",
    },
];
