//! Describes a failure that matches no misconception.

use crate::model::system::IncidentKind;
use crate::verdicts::probes::{ErraticSkips, STEADY_ROUNDS};
use crate::verdicts::trial::{Evidence, corrupted, format_time};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::format::percentage;

/// What the probes suggest, and what happened in the runs.
pub(crate) fn describe(e: &Evidence) -> String {
    let mut lines = [probe_findings(e), results(e)].concat();
    // The holder's deadline is a side issue if the store did the damage.
    let concerns_store = e.totals.rejected > 0 || e.totals.corrupted > 0;
    lines.insert(if concerns_store { lines.len() } else { 0 }, holder_behaviour(e));
    lines.join("\n")
}

fn results(e: &Evidence) -> Vec<String> {
    let totals = &e.totals;
    let mut clauses = vec![format!(
        "the average incident had {} of downtime and {:.1} orders without the lease",
        format_time(totals.downtime_per_incident()),
        totals.orders_per_incident()
    )];
    if totals.corrupted > 0 {
        clauses.push(format!(
            "{} of incidents corrupted the list, and in {} of those {}, a late write was accepted before the new \
             holder's first write",
            percentage(corrupted(e)),
            totals.corrupted_before_first_write,
            totals.corrupted
        ));
    }
    // Smaller averages would be printed as zero.
    if totals.rejected_per_incident() >= 0.05 {
        clauses.push(format!(
            "the store rejected {:.1} requests per incident from the current holder",
            totals.rejected_per_incident()
        ));
    }
    if totals.skipped_per_incident() >= 0.05 {
        clauses.push(format!(
            "the current holder skipped {:.1} rounds per incident",
            totals.skipped_per_incident()
        ));
    }
    clauses
}

/// The probes use made-up inputs, so their findings are worded as hypotheticals.
fn probe_findings(e: &Evidence) -> Vec<String> {
    let mut clauses = Vec::new();
    if !e.probes.accepts_first_write {
        clauses.push("the store would reject the very first holder's read or its first write".into());
    } else if e.probes.accepts_second_write && !e.probes.tolerates_skew {
        clauses.push("the store would reject a current holder whose clock is wrong by a minute".into());
    }
    clauses
}

/// When the holder would stop, as a hypothetical.
pub(crate) fn holder_behaviour(e: &Evidence) -> String {
    // The deadline probe would mistake these skips for a deadline.
    if let Some(ErraticSkips { first, count }) = e.probes.erratic_skips {
        return format!(
            "over {STEADY_ROUNDS} rounds in which every renewal succeeds, the holder would skip {count} of \
             them, starting with round {first}, although it would run others with an equally old or older renewal"
        );
    }
    let Some(deadline) = e.probes.deadline.map(format_time) else {
        return "the holder would still run rounds five minutes after its last renewal".into();
    };
    let stops = format!("the holder would skip a round when its clock shows {deadline} since the last renewal");
    match e.probes.resumes {
        Some(resumes) => format!("{stops}, but run one again at {}", format_time(resumes)),
        None if e.probes.ignores_renewal => format!("{stops}, and keep skipping after a new renewal"),
        None => stops,
    }
}

/// A run is a series of separate incidents, so there is no timeline to compare.
pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    let count = |name, margin| Signal { name, unit: "", decimals: 1, worse: Worse::HigherBy(margin) };
    let corruption = Signal { unit: "%", ..count("the share of incidents that corrupted the list", 0.1) };
    let totals = &e.totals;
    let mut series = vec![
        count("the number of the current holder's requests rejected per incident", 0.5)
            .overall(totals.rejected_per_incident())
            .explaining(&["downtime"]),
        corruption
            .overall(totals.corrupted_percent())
            .explaining(&["corrupted"]),
        count("the number of orders without the lease per incident", 1.0)
            .overall(totals.orders_per_incident())
            .explaining(&["orders_without_the_lease"]),
    ];
    // Where the reference skips rounds too, their number would reveal its deadline.
    if e.scenario.system.fault == IncidentKind::Outage && e.scenario.key != "long election" {
        series.push(
            count("the number of rounds skipped per incident", 1.0)
                .overall(totals.skipped_per_incident())
                .explaining(&["downtime"]),
        );
    }
    series
}
