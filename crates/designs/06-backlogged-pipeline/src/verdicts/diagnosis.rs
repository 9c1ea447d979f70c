//! Describes a failing policy's runs, for a verdict that names no misconception.

use crate::model::system::{INVOICE_SLO, Slice, System, Totals, ratio};
use crate::verdicts::probes::Probes;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::fraction;
use design_kit::units::mins;
use figures::number;
use sim::Time;
use std::cmp::Reverse;

/// The length of a window in a series.
const WINDOW: Time = mins(10);

/// Formats a time for a verdict.
pub(crate) fn format_time(t: Time) -> String {
    match t {
        t if t >= mins(20) => format!("{:.0} min", t.as_secs() / 60.0),
        t if t >= mins(2) => format!("{:.1} min", t.as_secs() / 60.0),
        t => format!("{:.1} s", t.as_secs()),
    }
}

/// Says in which circumstances invoices were discarded, if any were.
pub(crate) fn describe_losses(totals: &Totals) -> Option<String> {
    let (Reverse(length), Reverse(age)) = totals.shortest_queue_at_loss.zip(totals.youngest_lost_invoice)?;
    Some(format!(
        "your policy discarded invoices, which stay useful for a day; the youngest was {} old, and the shortest \
         queue that lost one had a length of {}",
        format_time(age),
        number(length as f64, 0, "")
    ))
}

/// Reports what the policy discarded, and what it sent too late.
pub(crate) fn summary(system: &System, totals: &Totals, probes: &Probes) -> String {
    let judged = totals.span(system.measured_period.0, system.measured_period.1);
    let all = totals.span(system.fault_start, system.end);
    let mut parts = Vec::new();
    if let Some(losses) = describe_losses(totals) {
        parts.push(losses);
        if probes.discards_wrong_end {
            parts.push(
                "if asked about a queue with an expired notification at one end and an invoice at the other, it would \
                 discard the invoice"
                    .into(),
            );
        }
    }
    let mut report = |count, total, what: &str| {
        let share = ratio(count, total);
        if share >= 0.001 {
            parts.push(format!("{} of {what}", fraction(share)));
        }
    };
    let expired = all.expired_oldest + all.expired_newest;
    report(
        all.discarded_early,
        all.notifications,
        "the whole run's notifications were discarded with at least 5 minutes left",
    );
    report(
        expired,
        all.sent,
        "the work went on messages that had expired before a worker took them",
    );
    report(
        all.wasted.saturating_sub(expired),
        all.sent,
        "the work went on messages that expired while being sent",
    );
    parts.push(format!(
        "{} of notifications were on time",
        fraction(ratio(judged.on_time, judged.notifications))
    ));
    // In a short run, an unsent invoice may not be overdue yet.
    if system.measured_period.1 + INVOICE_SLO <= system.end {
        parts.push(format!(
            "{} of invoices were sent within 2 hours",
            fraction(ratio(judged.invoices_within_slo, judged.invoices))
        ));
    }
    parts.join("\n")
}

/// A question about the main kind of wasted work, if there was much.
pub(crate) fn waste_question(system: &System, totals: &Totals) -> Option<&'static str> {
    let all = totals.span(system.fault_start, system.end);
    if ratio(all.wasted, all.sent) < 0.03 {
        None
    } else if 2 * (all.expired_oldest + all.expired_newest) > all.wasted {
        Some("how old can a notification be when your policy sends it, compared with its TTL?")
    } else {
        Some("how much time does a message have left when your policy sends it, and how long can sending take?")
    }
}

/// The series to compare with a passing policy's.
pub(crate) fn series(system: &System, totals: &Totals) -> Vec<Series> {
    let over_time = |name, unit, margin, of: &dyn Fn(Slice) -> f64| {
        let signal = Signal { name, unit, decimals: 1, worse: Worse::HigherBy(margin) };
        signal.over_time((system.fault_start, system.end), WINDOW, |from, to| {
            of(totals.span(from, to))
        })
    };
    // Passing policies differ in which notifications they let expire, so only the total is comparable.
    let on_time = Signal {
        name: "the share of notifications on time",
        unit: "%",
        decimals: 1,
        worse: Worse::LowerBy(5.0),
    };
    let judged = totals.span(system.measured_period.0, system.measured_period.1);
    vec![
        over_time("the mean number of invoices discarded", "", 0.1, &|s| {
            ratio(s.lost_invoices, totals.runs)
        })
        .explaining(&["invoices_lost"]),
        over_time(
            "the share of new notifications that would be discarded early",
            "%",
            0.5,
            &|s| 100.0 * ratio(s.discarded_early, s.notifications),
        )
        .explaining(&["discarded_early", "notifications_on_time"]),
        over_time("the share of work wasted", "%", 5.0, &|s| {
            100.0 * ratio(s.wasted, s.sent)
        })
        .explaining(&["wasted_work", "notifications_on_time", "invoices_within_slo"]),
        on_time
            .overall(100.0 * ratio(judged.on_time, judged.notifications))
            .explaining(&["notifications_on_time"]),
    ]
}
