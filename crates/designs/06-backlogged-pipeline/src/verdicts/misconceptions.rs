//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::system::Slice;
use crate::verdicts::diagnosis::describe_losses;
use crate::verdicts::trial::{
    DISCARDED_EARLY, Evidence, INVOICES_LOST, INVOICES_WITHIN_SLO, MEDIAN_LATENCY, NOTIFICATIONS_ON_TIME, WASTED_WORK,
    discarded_early, wasted_work,
};
use design_kit::format::percentage;
use design_kit::trial::{Misconception, Objective};
use design_kit::units::mins;
use std::cmp::Reverse;

/// The workers can send this many messages within a notification's TTL, so a higher cap does not keep waits short.
const HIGH_CAP: usize = 3_600;

/// Whether a significant share of the work was wasted, and nearly all of it in the way that `count` measures.
fn wasted_on(e: &Evidence, count: fn(&Slice) -> u64) -> bool {
    let all = e.totals.span(e.scenario.system.fault_start, e.scenario.system.end);
    wasted_work(e).0 > 3.0 && 10 * count(&all) > 9 * all.wasted
}

/// Whether sending notifications too late can account for the missed objective.
fn follows_from_lateness(e: &Evidence, unmet: &Objective) -> bool {
    *unmet == WASTED_WORK || (*unmet == NOTIFICATIONS_ON_TIME || *unmet == MEDIAN_LATENCY) && discarded_early(e).0 < 2.0
}

/// Whether LIFO sent expired notifications, and that accounts for the missed objective.
fn lifo_sent_expired(e: &Evidence, unmet: &Objective) -> bool {
    (*unmet == WASTED_WORK || *unmet == INVOICES_WITHIN_SLO) && wasted_on(e, |all| all.expired_newest)
}

/// Whether invoices were discarded only from a long queue, and the length alone is enough to make the policy do so.
fn lost_to_a_length_cap(e: &Evidence) -> bool {
    e.probes.discards_by_length
        && e.totals
            .shortest_queue_at_loss
            .is_some_and(|Reverse(length)| length > 5)
}

/// Describes what the policy discarded because of the queue length rather than the message's age.
fn describe_discards(e: &Evidence) -> String {
    match describe_losses(&e.totals).filter(|_| lost_to_a_length_cap(e)) {
        Some(losses) => format!(
            "{losses}; if asked about a new invoice, it would keep it in a short queue but not in a very long one"
        ),
        None => format!(
            "your policy discarded {} of notifications at least 5 minutes before they would have expired; if asked \
             about a 4-minute-old one, it would keep it in a short queue but discard a message from a very long one",
            percentage(discarded_early(e))
        ),
    }
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "a_high_cap_is_harmless",
        signature: |e, unmet| {
            *unmet == INVOICES_LOST
                && lost_to_a_length_cap(e)
                && e.totals
                    .shortest_queue_at_loss
                    .is_some_and(|Reverse(length)| length > HIGH_CAP)
        },
        assumes: "a length cap does no harm if it is high enough",
        instead: describe_discards,
        ask: "when the queue reaches your cap, which messages are in it?",
    },
    Misconception {
        key: "short_queues_are_healthy",
        signature: |e, unmet| {
            *unmet == DISCARDED_EARLY && e.probes.discards_unexpired && e.scenario.key != "ordinary"
                || *unmet == INVOICES_LOST && lost_to_a_length_cap(e)
        },
        assumes: "keeping the queue short gets every customer served sooner",
        instead: describe_discards,
        ask: "what does a customer receive if you discard their message?",
    },
    Misconception {
        key: "old_is_worthless",
        signature: |e, unmet| {
            *unmet == INVOICES_LOST
                && e.probes.discards_invoice
                && e.totals
                    .youngest_lost_invoice
                    .is_some_and(|Reverse(age)| age >= mins(1))
        },
        assumes: "any message that has waited a long time can be discarded",
        instead: |e| describe_losses(&e.totals).unwrap_or_default(),
        ask: "which of the old messages are customers still waiting for?",
    },
    Misconception {
        key: "a_queue_is_fair",
        signature: |e, unmet| {
            follows_from_lateness(e, unmet) && e.probes.is_fifo && wasted_on(e, |all| all.expired_oldest)
        },
        assumes: "the oldest message is worth sending first, however long it has waited",
        instead: |e| {
            format!(
                "{} of the work was wasted on expired notifications while newer messages waited behind them",
                percentage(wasted_work(e))
            )
        },
        ask: "how useful is a notification by the time it reaches the front of a long queue?",
    },
    Misconception {
        key: "one_look_is_enough",
        signature: |e, unmet| lifo_sent_expired(e, unmet) && !e.probes.sends_expired && e.probes.checks_only_oldest,
        assumes: "no message expires before the oldest one does",
        instead: |e| {
            format!(
                "{} of the work was wasted on expired notifications; if asked about a queue whose oldest message is \
                 an invoice, your policy would send the newest message even though it had expired",
                percentage(wasted_work(e))
            )
        },
        ask: "which messages are queued behind an hour-old invoice, and have they expired?",
    },
    Misconception {
        key: "the_old_ones_do_no_harm",
        signature: |e, unmet| lifo_sent_expired(e, unmet) && e.probes.sends_expired,
        assumes: "old messages do no harm as long as new messages go first",
        instead: |e| {
            format!(
                "{} of the work was wasted on expired notifications, which the workers had to get through to reach \
                 older invoices",
                percentage(wasted_work(e))
            )
        },
        ask: "what do the workers send when no new message is waiting, and which messages needed that capacity?",
    },
    Misconception {
        key: "begun_in_time_is_in_time",
        signature: |e, unmet| {
            follows_from_lateness(e, unmet)
                && e.probes.sends_nearly_expired
                && !e.probes.sends_expired
                && wasted_on(e, |all| {
                    all.wasted.saturating_sub(all.expired_oldest + all.expired_newest)
                })
        },
        assumes: "a message arrives on time if a worker starts sending it before it expires",
        instead: |e| {
            format!(
                "{} of the work was wasted, nearly all of it on messages that expired while they were being sent",
                percentage(wasted_work(e))
            )
        },
        ask: "how long does sending take, and how old is the message when it arrives?",
    },
];
