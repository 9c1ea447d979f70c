//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::trial::{
    DISCARDED_EARLY, Evidence, INVOICES_WITHIN_SLO, NOTIFICATIONS_ON_TIME, discarded_early, invoices_within_slo,
    wasted_work,
};
use design_kit::format::percentage;
use design_kit::trial::Misconception;

/// Describes what the policy discarded because of the queue length rather than the message's age.
fn describe_discards(e: &Evidence) -> String {
    if e.probes.discards_by_length {
        return format!(
            "with thousands of messages waiting, your policy discarded invoices too, and only {} of invoices were sent \
             within 2 hours",
            percentage(invoices_within_slo(e))
        );
    }
    format!(
        "with thousands of messages waiting, your policy discarded {} of notifications at least 5 minutes before they \
         would have expired",
        percentage(discarded_early(e))
    )
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "short_queues_are_healthy",
        signature: |e, unmet| {
            *unmet == DISCARDED_EARLY && e.probes.discards_unexpired
                || *unmet == INVOICES_WITHIN_SLO && e.probes.discards_by_length
        },
        assumes: "keeping the queue short gets every customer served sooner",
        instead: describe_discards,
        ask: "what does a customer receive if you discard their message?",
    },
    Misconception {
        key: "old_is_worthless",
        signature: |e, unmet| *unmet == INVOICES_WITHIN_SLO && e.probes.discards_invoice,
        assumes: "any message that has waited a long time can be discarded",
        instead: |e| {
            format!(
                "when the checker showed your policy a 90-minute-old invoice, the policy discarded it, and in the runs \
                 only {} of invoices were sent within 2 hours",
                percentage(invoices_within_slo(e))
            )
        },
        ask: "which of the old messages are customers still waiting for?",
    },
    Misconception {
        key: "a_queue_is_fair",
        signature: |e, unmet| *unmet != INVOICES_WITHIN_SLO && e.probes.is_fifo && wasted_work(e).0 > 3.0,
        assumes: "first come, first served is always the fair way to run a queue",
        instead: |e| {
            format!(
                "{} of the work was wasted on expired notifications while new notifications waited behind them",
                percentage(wasted_work(e))
            )
        },
        ask: "how useful is a notification by the time it reaches the front of a long queue?",
    },
    Misconception {
        key: "one_look_is_enough",
        signature: |e, unmet| {
            *unmet != NOTIFICATIONS_ON_TIME
                && !e.probes.sends_expired
                && e.probes.checks_only_oldest
                && wasted_work(e).0 > 3.0
        },
        assumes: "if the oldest message has not expired, none of the others have either",
        instead: |e| {
            format!(
                "{} of the work was wasted on expired notifications, which your policy missed because the oldest \
                 message was an unexpired invoice",
                percentage(wasted_work(e))
            )
        },
        ask: "which messages are queued behind an hour-old invoice, and have they expired?",
    },
    Misconception {
        key: "the_old_ones_do_no_harm",
        signature: |e, unmet| {
            *unmet != NOTIFICATIONS_ON_TIME && !e.probes.is_fifo && e.probes.sends_expired && wasted_work(e).0 > 3.0
        },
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
            *unmet != INVOICES_WITHIN_SLO
                && !e.probes.sends_expired
                && e.probes.sends_nearly_expired
                && wasted_work(e).0 > 3.0
        },
        assumes: "a message arrives on time if a worker starts sending it before it expires",
        instead: |e| {
            format!(
                "your policy discarded expired messages, but {} of the work was still wasted on messages that expired \
                 while they were being sent",
                percentage(wasted_work(e))
            )
        },
        ask: "how long does sending take, and how old is the message when it arrives?",
    },
];
