//! The misconceptions that a failed operate step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::system::ROUND;
use crate::verdicts::trial::summary::holder_behaviour;
use crate::verdicts::trial::{CORRUPTED, DOWNTIME, Evidence, ORDERS_WITHOUT_LEASE, corrupted, format_time};
use design_kit::format::percentage;
use design_kit::trial::Misconception;
use sim::{Time, secs};

/// The holder's self-fencing deadline, or `Time::MAX` if it never stops.
fn deadline(e: &Evidence) -> Time {
    e.probes.deadline.unwrap_or(Time::MAX)
}

/// Completes an explanation with the corruption that it caused.
fn caused_corruption(cause: &str, e: &Evidence) -> String {
    format!(
        "{cause}, so {} of incidents corrupted the list",
        percentage(corrupted(e))
    )
}

/// Describes the requests that the store should have accepted.
fn rejected_current_holder(e: &Evidence) -> String {
    format!(
        "the store rejected {:.1} requests per incident from the current holder",
        e.totals.rejected_per_incident()
    )
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "a_lock_held_is_held",
        signature: |e, unmet| *unmet == CORRUPTED && e.probes.accepts_stale_after_write && e.probes.deadline.is_none(),
        assumes: "a holder keeps the lock until it is told otherwise",
        instead: |e| {
            let corruption = caused_corruption("the store accepted a former holder's late writes", e);
            format!("{corruption}; {}", holder_behaviour(e))
        },
        ask: "how would a process know that it had been paused?",
    },
    Misconception {
        key: "a_look_is_enough",
        signature: |e, unmet| {
            *unmet == CORRUPTED && e.probes.accepts_stale_after_write && deadline(e) <= e.scenario.system.lease_duration
        },
        assumes: "nothing can happen between the clock check and the write",
        instead: |e| {
            let cause = "the holder passed its clock check, but its write arrived after the new holder had read the \
                         list";
            caused_corruption(cause, e)
        },
        ask: "once the clock check has passed, which component can still stop the write?",
    },
    Misconception {
        key: "the_first_write_is_soon_enough",
        signature: |e, unmet| {
            *unmet == CORRUPTED
                && e.probes.accepts_stale_after_read
                && !e.probes.accepts_stale_after_write
                && !e.probes.trusts_sender_clock
                && e.totals.corrupted_before_first_write == e.totals.corrupted
        },
        assumes: "the store knows about a new holder as soon as the lease changes hands",
        instead: |e| {
            let cause = "the store accepted late writes that arrived after the new holder's read but before its \
                         first write";
            caused_corruption(cause, e)
        },
        ask: "what is the first request that the store receives from a new holder?",
    },
    Misconception {
        key: "clocks_agree",
        signature: |e, unmet| {
            let accepts_by_clock = !e.probes.accepts_stale_after_write && e.probes.trusts_sender_clock;
            let rejects_by_clock = e.probes.accepts_second_write && !e.probes.tolerates_skew;
            match e.scenario.key {
                "ahead" => *unmet == CORRUPTED && accepts_by_clock,
                "wrong clock" => *unmet == DOWNTIME && rejects_by_clock && e.totals.rejected > 0,
                _ => false,
            }
        },
        assumes: "the holder's clock and the store's clock show the same time",
        instead: |e| {
            if e.scenario.key == "wrong clock" {
                let rejected = rejected_current_holder(e);
                return format!("{rejected}; it would reject a holder whose clock is wrong by a minute");
            }
            let skew = e.scenario.system.clock_skew.as_secs();
            let cause = format!(
                "the store accepted writes whose lease appeared to be valid, but the sender's clock was {skew:.0} s \
                 ahead"
            );
            caused_corruption(&cause, e)
        },
        ask: "which part of a request distinguishes a former holder from a new one without relying on a clock?",
    },
    Misconception {
        key: "each_number_once",
        signature: |e, unmet| {
            let needs_new_token = !e.probes.accepts_second_write && e.probes.accepts_higher_token;
            *unmet == DOWNTIME && e.totals.rejected > 0 && needs_new_token
        },
        assumes: "each write carries a higher token than the previous write",
        instead: |e| {
            let rejected = rejected_current_holder(e);
            format!("{rejected}; it would accept a holder's second write only with a higher token")
        },
        ask: "does the token change with each write, or with each holder?",
    },
    Misconception {
        key: "silence_means_loss",
        signature: |e, unmet| {
            *unmet == DOWNTIME
                && e.scenario.key == "election"
                && e.totals.rejected == 0
                && (secs(2)..secs(8)).contains(&deadline(e))
        },
        assumes: "a holder that misses a renewal or two has lost the lease",
        instead: |e| {
            format!(
                "the holder skipped {:.1} rounds per incident, although the other worker could not have acquired \
                 the lease; {}",
                e.totals.skipped_per_incident(),
                holder_behaviour(e)
            )
        },
        ask: "for how long after a renewal is the lease guaranteed not to change hands?",
    },
    Misconception {
        key: "the_store_stops_it",
        signature: |e, unmet| {
            *unmet == ORDERS_WITHOUT_LEASE && e.probes.deadline.is_none() && !e.probes.trusts_sender_clock
        },
        assumes: "a former holder can do no harm as long as the store rejects its writes",
        instead: |e| {
            format!(
                "no rejection reached the holder during the partition, and it sent {:.1} orders per incident without \
                 the lease",
                e.totals.orders_per_incident()
            )
        },
        ask: "which of the holder's actions go through the store?",
    },
    Misconception {
        key: "a_second_is_a_second",
        signature: |e, unmet| {
            let system = &e.scenario.system;
            // The deadline would be safe on an accurate clock, but is too long on this one.
            let needs_accurate_clock =
                system.lease_duration.scale(1.0 - system.clock_drift)..=system.lease_duration + ROUND;
            *unmet == ORDERS_WITHOUT_LEASE
                && system.clock_drift > 0.0
                && needs_accurate_clock.contains(&deadline(e))
                && e.probes.resumes.is_none()
        },
        assumes: "the holder's clock runs at the same rate as the lock service's clock",
        instead: |e| {
            format!(
                "the holder kept sending orders after the lease had changed hands; {}, and on this slow clock that \
                 takes {}",
                holder_behaviour(e),
                format_time(deadline(e).scale(1.0 / (1.0 - e.scenario.system.clock_drift)))
            )
        },
        ask: "when the lease expires, how much elapsed time does a slow clock show?",
    },
];
