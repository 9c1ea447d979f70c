//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::lab::format::{seconds, writes};
use crate::model::system::Setup;
use crate::verdicts::trial::summary::page_afterwards;
use crate::verdicts::trial::{BOTH_COASTS, DOWNTIME, Evidence, FREEZES, PAGE_LATENCY, PROMOTIONS, STRANDED};
use design_kit::trial::{Misconception, Objective};
use sim::{Time, secs};

/// Whether a partition caused a promotion, and both coasts then accepted writes.
fn is_split_brain(e: &Evidence, unmet: &Objective) -> bool {
    let unmet = *unmet == STRANDED || *unmet == BOTH_COASTS;
    let overlapped = e.outcome.promotions > 0 && e.outcome.longest_overlap > Time::ZERO;
    unmet && overlapped && !e.probes.promotes_when_healthy && e.scenario.key.starts_with("cut")
}

/// Whether there was a split brain and the policy never freezes the partitioned side.
fn never_freezes(e: &Evidence, unmet: &Objective) -> bool {
    let would_freeze = e.probes.freezes_after.is_some() || e.probes.freezes_when_healthy;
    is_split_brain(e, unmet) && !e.timing.freeze.occurred() && !would_freeze
}

/// Whether the policy promoted a replica that lagged far behind, and also does so when probed.
fn promoted_stale_replica(e: &Evidence, unmet: &Objective) -> bool {
    let behind = *unmet == STRANDED && e.scenario.key.starts_with("behind");
    behind && e.outcome.promotions > 0 && e.probes.max_lag >= secs(40) && !e.probes.promotes_when_healthy
}

/// Describes a split brain. Writes are stranded from the start of the partition, not only during the overlap.
fn describe_overlap(e: &Evidence) -> String {
    let (both, stranded_per_run) = (seconds(e.outcome.longest_overlap), writes(e.outcome.stranded_per_run()));
    format!(
        "the East kept accepting writes that it could not replicate, which left {stranded_per_run} stranded; for up to \
         {both} of that time, the West was accepting writes too"
    )
}

/// Whether both services have the same settings, with a promotion timeout that would suit the other service.
fn reuses_settings(e: &Evidence) -> bool {
    let system = &e.scenario.system;
    system.chosen.is_some_and(|c| {
        let timeout = c.settings.promote_after;
        c.reused
            && if system.is_ledger {
                (secs(5)..=secs(15)).contains(&timeout)
            } else {
                (secs(90)..=secs(150)).contains(&timeout)
            }
    })
}

/// Whether a freeze timeout that is longer than the promotion timeout explains the failure.
fn freezes_too_late(e: &Evidence, unmet: &Objective) -> bool {
    let (freezes, promotes) = (e.probes.freezes_after, e.probes.promotes_after);
    // If nearly all stranded writes predate the promotion, the timeouts are too long in either order.
    let in_overlap = e.outcome.longest_overlap.as_secs() * Setup::default().writes_per_s * e.outcome.east_share;
    let order_matters = *unmet == BOTH_COASTS || 3.0 * in_overlap >= e.outcome.stranded_per_run();
    is_split_brain(e, unmet) && freezes > promotes && promotes.is_some() && order_matters
}

/// Whether the primary froze during a partition that caused no promotion.
fn froze_needlessly(e: &Evidence) -> bool {
    let partitioned = e.scenario.key == "blip" || e.scenario.key.starts_with("cut");
    let froze_when_healthy = e.timing.freeze.before_fault > 0 || e.probes.freezes_when_healthy;
    partitioned && e.outcome.freezes > 0 && e.outcome.promotions == 0 && !froze_when_healthy
}

/// Misconceptions about the policy (step `operate`).
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "silence_means_death",
        signature: |e, unmet| {
            let hasty = e.probes.promotes_after.is_some_and(|t| t <= secs(5)) && !e.probes.promotes_when_healthy;
            let led_by_the_west = e.outcome.promotions > 0 && e.outcome.page(true).is_some();
            e.scenario.key == "blip" && *unmet == PAGE_LATENCY && hasty && led_by_the_west
        },
        assumes: "an unresponsive primary must be dead",
        instead: |e| {
            format!(
                "the primary was healthy, and reachable again after 5 s; there were {:.1} promotions per run, and {}",
                e.outcome.promotions_per_run(),
                page_afterwards(e.outcome.page(true))
            )
        },
        ask: "how long have past partitions on this network lasted?",
    },
    Misconception {
        key: "every_hiccup_is_a_cut",
        signature: |e, unmet| e.scenario.key == "blip" && *unmet == DOWNTIME && froze_needlessly(e),
        assumes: "stopping writes costs nothing",
        instead: |e| {
            format!(
                "the East, which has most of the users, was frozen although nothing was promoted, and write downtime \
                 was {}",
                seconds(e.outcome.downtime())
            )
        },
        ask: "what does a freeze protect against before the replica has been promoted?",
    },
    Misconception {
        key: "freeze_from_afar",
        signature: |e, unmet| never_freezes(e, unmet) && e.probes.freezes_remotely,
        assumes: "the majority side can stop a primary that it cannot reach",
        instead: describe_overlap,
        ask: "which side of the partition sends your freeze, and which link does it have to cross?",
    },
    Misconception {
        key: "the_deposed_know",
        signature: |e, unmet| never_freezes(e, unmet) && !e.freeze_misses_partition,
        assumes: "a partitioned primary stops accepting writes by itself",
        instead: describe_overlap,
        ask: "who tells the old primary, and over which link?",
    },
    Misconception {
        key: "freeze_comes_second",
        signature: |e, unmet| freezes_too_late(e, unmet),
        assumes: "the order of the freeze and the promotion does not matter",
        instead: describe_overlap,
        ask: "what does each coast do after the West is promoted but before the East freezes?",
    },
    Misconception {
        key: "a_silent_stream_means_lag",
        signature: |e, unmet| {
            e.scenario.key == "lost" && *unmet == DOWNTIME && e.outcome.promotions == 0 && e.needs_live_stream
        },
        assumes: "a replica that receives no data must be stale",
        instead: |_| {
            "this policy promotes only while `stream_silent` is low, but `stream_silent` also grows when the primary \
             dies, so the West was never promoted"
                .into()
        },
        ask: "how can you tell how much data the replica was missing when the primary stopped?",
    },
    Misconception {
        key: "the_site_comes_back",
        signature: |e, unmet| {
            let attempts =
                e.outcome.promotions + e.outcome.promotions_without_majority + e.outcome.promotions_without_database;
            e.scenario.key == "lost" && *unmet == DOWNTIME && attempts == 0 && !e.probes.ever_promotes
        },
        assumes: "the failed site will come back",
        instead: |_| "the replica was never promoted, so every write failed for the rest of the run".into(),
        ask: "how much write downtime is allowed, and how long would an operator need to confirm the loss?",
    },
    Misconception {
        key: "a_majority_keeps_the_data",
        signature: |e, unmet| promoted_stale_replica(e, unmet),
        assumes: "a replica that is over 40 s behind is safe to promote",
        instead: |e| {
            format!(
                "the majority promoted a replica that was missing over 40 s of writes; together with what the East \
                 accepted while partitioned, that left {} stranded",
                writes(e.outcome.stranded_per_run())
            )
        },
        ask: "what did the majority agree on, and what did nobody check about the replica?",
    },
    Misconception {
        key: "home_at_once",
        signature: |e, unmet| *unmet == PROMOTIONS && e.timing.failbacks > 0 && e.probes.fails_back,
        assumes: "it is safe to fail back once the link has recovered",
        instead: |e| {
            format!(
                "the primary changed {:.1} times per run and moved back to the East, leaving {} stranded",
                e.outcome.promotions_per_run(),
                writes(e.outcome.stranded_per_run())
            )
        },
        ask: "which writes would the East be missing if it became the primary again now?",
    },
];

/// Misconceptions about the two services' settings (step `choose`).
pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "any_replica_will_do",
        signature: |e, unmet| promoted_stale_replica(e, unmet),
        assumes: "a replica always has all the data",
        instead: |e| {
            format!(
                "the replica lagged by over 40 s when it was promoted; together with what the East accepted while \
                 partitioned, that left {} stranded",
                writes(e.outcome.stranded_per_run())
            )
        },
        ask: "how far can a replica lag before promoting it costs more than waiting?",
    },
    Misconception {
        key: "promotion_is_enough",
        signature: |e, unmet| never_freezes(e, unmet),
        assumes: "a promotion redirects all writes to the new primary",
        instead: describe_overlap,
        ask: "what would redirect the East's users while no message can reach the East?",
    },
    Misconception {
        key: "freeze_comes_second",
        signature: |e, unmet| !reuses_settings(e) && freezes_too_late(e, unmet),
        assumes: "the order of the freeze and the promotion does not matter",
        instead: describe_overlap,
        ask: "what does each coast do after the West is promoted but before the East freezes?",
    },
    Misconception {
        key: "to_stop_is_safe",
        signature: |e, unmet| !reuses_settings(e) && (*unmet == DOWNTIME || *unmet == FREEZES) && froze_needlessly(e),
        assumes: "stopping writes costs nothing",
        instead: |e| {
            format!(
                "there was no promotion, so nothing would have been stranded even without the freeze; it stopped the \
                 East, which has most of the users, and write downtime was {}",
                seconds(e.outcome.downtime())
            )
        },
        ask: "what does a freeze protect against before the replica has been promoted?",
    },
    Misconception {
        key: "one_setting_for_both",
        signature: |e, _| reuses_settings(e),
        assumes: "one set of settings suits every service that uses the tool",
        instead: |e| {
            format!(
                "with the same settings for both services, this one had {} of write downtime and {} stranded",
                seconds(e.outcome.downtime()),
                writes(e.outcome.stranded_per_run())
            )
        },
        ask: "compared with the other service, what does this one lose by waiting, and what does it lose by failing \
              over?",
    },
];
