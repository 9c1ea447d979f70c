//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::policy::{Acks, Election, Settings};
use crate::model::system::Fate;
use crate::verdicts::trial::feedback::{describe_wait, needless_wait};
use crate::verdicts::trial::{DUPLICATED, Evidence, LOST, MEDIAN, Probes, REPLICAS, TIMED_OUT, format_count, settings};
use design_kit::trial::Misconception;

/// Whether the settings require at least two of three replicas to have each record.
fn requires_two_of_three(e: &Evidence) -> bool {
    matches!(
        settings(e),
        Settings { replicas: 3, acks: Acks::All, min_in_sync: 2.., .. }
    )
}

/// Whether acknowledgements wait for followers in steady state.
fn waits_for_followers(e: &Evidence) -> bool {
    e.scenario.key == "none" && settings(e).acks == Acks::All && settings(e).replicas > 1
}

/// Whether the policy's needless waiting for a leader accounts for at least half of the timeouts.
fn waiting_caused_timeouts(e: &Evidence) -> bool {
    e.decisions.named_unavailable == 0
        && 2.0 * needless_wait(e) * e.scenario.system.rate >= e.totals.per_run(Fate::TimedOut)
}

fn probes(e: &Evidence) -> Probes {
    e.probes.unwrap_or_default()
}

/// Formats the number of records per run with this fate.
fn count(e: &Evidence, fate: Fate) -> String {
    format_count(e.totals.per_run(fate))
}

/// Misconceptions about the settings (step `choose`).
pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "all_means_all",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "last-burns"
                && matches!(
                    settings(e),
                    Settings { replicas: 2.., acks: Acks::All, min_in_sync: 1, .. }
                )
        },
        assumes: "Acks::All waits for every replica",
        instead: |e| {
            format!(
                "the ISR shrank to just the leader, which kept acknowledging records; {} of them existed on no other \
                 broker",
                count(e, Fate::Lost)
            )
        },
        ask: "which replicas does the leader wait for after the followers have left the ISR?",
    },
    Misconception {
        key: "the_minimum_always_counts",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "last-burns"
                && matches!(
                    settings(e),
                    Settings { replicas: 2.., acks: Acks::Leader, min_in_sync: 2.., .. }
                )
        },
        assumes: "min_in_sync protects a record regardless of the acks setting",
        instead: |e| {
            format!(
                "the leader acknowledged records on its own without checking the size of the ISR; {} of them existed \
                 on no other broker",
                count(e, Fate::Lost)
            )
        },
        ask: "with which acks setting does the leader check the size of the ISR before acknowledging?",
    },
    Misconception {
        key: "every_copy_is_whole",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "one-by-one"
                && requires_two_of_three(e)
                && settings(e).election == Election::Unclean
        },
        assumes: "all three replicas always hold the same records",
        instead: |e| {
            format!(
                "the first broker to come back had been down the longest, but it was elected; the others discarded {} \
                 records that it didn't have",
                count(e, Fate::Lost)
            )
        },
        ask: "which replica becomes leader next, and which records is it missing?",
    },
    Misconception {
        key: "unclean_is_free",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "last-crashes"
                && matches!(
                    settings(e),
                    Settings { acks: Acks::All, election: Election::Unclean, .. }
                )
        },
        assumes: "unclean election shortens an outage at no cost",
        instead: |e| {
            format!(
                "a follower came back first and was elected, so the old leader discarded {} acknowledged records that \
                 only it had",
                count(e, Fate::Lost)
            )
        },
        ask: "which is worse for billing: a click that the producer knows is unconfirmed, or one that silently \
              disappears?",
    },
    Misconception {
        key: "copies_replace_the_disk",
        signature: |e, unmet| {
            *unmet == LOST && e.scenario.key == "power" && requires_two_of_three(e) && !settings(e).flush
        },
        assumes: "a record on three brokers is safe even if it has not been flushed to disk",
        instead: |e| {
            format!(
                "the power failed on all three brokers at once and wiped their unflushed records; {} acknowledged \
                 records were lost",
                count(e, Fate::Lost)
            )
        },
        ask: "when a broker confirms a record, where is that record stored?",
    },
    Misconception {
        key: "more_is_safer",
        signature: |e, unmet| {
            *unmet == TIMED_OUT
                && e.scenario.key == "follower"
                && settings(e).acks == Acks::All
                && settings(e).min_in_sync == settings(e).replicas
        },
        assumes: "a higher min ISR is always safer",
        instead: |e| {
            format!(
                "with one follower down, the ISR was below the minimum, so the leader rejected writes and {} records \
                 timed out",
                count(e, Fate::TimedOut)
            )
        },
        ask: "with your settings, how many brokers can be down before the leader rejects writes?",
    },
    Misconception {
        key: "a_retry_is_harmless",
        signature: |e, unmet| *unmet == DUPLICATED && e.scenario.key == "answers" && !settings(e).idempotent,
        assumes: "a record that was not acknowledged was not written",
        instead: |e| {
            format!(
                "the records were already in the log and only their acks were lost, so the producer's retries \
                 duplicated {} of them",
                count(e, Fate::Duplicated)
            )
        },
        ask: "what does the producer know about a record when no acknowledgement arrives?",
    },
    Misconception {
        key: "one_setting_for_all",
        signature: |e, unmet| {
            e.reused && settings(e).flush && (*unmet == REPLICAS || *unmet == MEDIAN && waits_for_followers(e))
        },
        assumes: "the audit log's settings are the best choice for every log",
        instead: |e| {
            if waits_for_followers(e) {
                "every price had to wait for both the followers and a flush to disk".into()
            } else {
                "the click stream paid for as many replicas as the audit log".into()
            }
        },
        ask: "which of the audit log's guarantees does this log need, and what does each one cost?",
    },
    Misconception {
        key: "waiting_is_free",
        signature: |e, unmet| *unmet == MEDIAN && waits_for_followers(e) && !e.reused,
        assumes: "waiting for the followers costs nothing in steady state",
        instead: |_| "every acknowledgement had to wait for a round trip between the leader and its followers".into(),
        ask: "what happens to the next prices while the feed is waiting for an acknowledgement?",
    },
    Misconception {
        key: "waiting_is_safe",
        signature: |e, unmet| {
            *unmet == TIMED_OUT
                && e.scenario.key == "last-crashes"
                && settings(e).replicas > 1
                && settings(e).acks == Acks::Leader
                && settings(e).election != Election::Unclean
        },
        assumes: "a log should always wait for a replica that has every record",
        instead: |e| {
            format!(
                "the followers came back before the old leader did, but none of them could be elected, so {} records \
                 timed out",
                count(e, Fate::TimedOut)
            )
        },
        ask: "which matters more to this service: old records or new ones?",
    },
];

/// Misconceptions about the policy (step `operate`).
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "one_copy_is_a_copy",
        signature: |e, unmet| *unmet == LOST && e.scenario.key == "last-burns" && e.decisions.accepted_alone > 0,
        assumes: "it is safe to acknowledge writes as long as there is a leader",
        instead: |e| {
            format!(
                "the leader acknowledged records while it was the only ISR member; {} of them existed on no other \
                 broker",
                count(e, Fate::Lost)
            )
        },
        ask: "how many replicas have a record that was acknowledged by an ISR of one?",
    },
    Misconception {
        key: "all_three_or_none",
        signature: |e, unmet| {
            *unmet == TIMED_OUT
                && e.scenario.key == "leader"
                && e.decisions.rejected_with_two > 0
                && e.decisions.rejected_with_three == 0
        },
        assumes: "a record is safe only if all three replicas have it",
        instead: |e| {
            format!(
                "with just one broker down, this policy rejected writes and {} records timed out",
                count(e, Fate::TimedOut)
            )
        },
        ask: "why are you paying for a third replica?",
    },
    Misconception {
        key: "the_longest_is_whole",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "one-by-one"
                && e.decisions.elected_ineligible > 0
                && e.decisions.named_unavailable == 0
                && probes(e).elects_ineligible
        },
        assumes: "the best replica that is currently up is good enough to lead",
        instead: |e| {
            format!(
                "this policy elected an ineligible replica while an eligible one was down, and {} acknowledged \
                 records were discarded",
                count(e, Fate::Lost)
            )
        },
        ask: "which records might be on the replicas that are down?",
    },
    Misconception {
        key: "only_the_set_may_lead",
        signature: |e, unmet| {
            *unmet == TIMED_OUT
                && (e.scenario.key == "last-burns" || e.scenario.key == "one-by-one")
                && waiting_caused_timeouts(e)
                && e.decisions.elected_outside_isr == 0
                && probes(e).elects_in_isr
                && !probes(e).elects_outside_isr
        },
        assumes: "a replica that has left the ISR must be missing acknowledged records",
        instead: |e| {
            format!(
                "a replica with every acknowledged record was up, but this policy kept waiting, and {} records timed \
                 out",
                count(e, Fate::TimedOut)
            )
        },
        ask: "which records were acknowledged after that replica left the ISR?",
    },
    Misconception {
        key: "in_sync_means_whole",
        signature: |e, unmet| {
            *unmet == LOST
                && e.scenario.key == "last-power"
                && e.decisions.elected_damaged > 0
                && e.decisions.accepted_alone == 0
                && probes(e).elects_damaged
                && probes(e).elects_outside_isr
                && !probes(e).elects_ineligible
        },
        assumes: "an ISR member always has every acknowledged record",
        instead: |e| {
            format!(
                "the last ISR member came back without the tail of its log and was elected; the others discarded {} \
                 records that it didn't have",
                count(e, Fate::Lost)
            )
        },
        ask: "which records does a broker still have after it loses power?",
    },
    Misconception {
        key: "a_damaged_log_never_leads",
        signature: |e, unmet| {
            *unmet == TIMED_OUT && e.scenario.key == "power" && e.decisions.elected == 0 && waiting_caused_timeouts(e)
        },
        assumes: "a replica with a complete log always comes back eventually",
        instead: |e| {
            format!(
                "all three brokers had lost power, and this policy never elected any of them, so {} records timed \
                 out",
                count(e, Fate::TimedOut)
            )
        },
        ask: "once all three brokers are back, what is left to wait for?",
    },
    Misconception {
        key: "waiting_longer_is_safer",
        signature: |e, unmet| *unmet == TIMED_OUT && e.decisions.elected >= e.totals.runs && waiting_caused_timeouts(e),
        assumes: "a longer wait makes an election safer, even when no better replica can appear",
        instead: |e| {
            format!(
                "this policy did elect a leader, but it waited too long: {}, and {} records timed out",
                describe_wait(e),
                count(e, Fate::TimedOut)
            )
        },
        ask: "what could this policy still learn by waiting?",
    },
];
