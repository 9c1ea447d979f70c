//! Describes a failure that matches no misconception.

use crate::lab::format::{hours_of, page_time, seconds, writes};
use crate::model::policy::Site;
use crate::verdicts::trial::Evidence;
use design_kit::divergence::{Series, Signal, Worse};
use sim::{Time, ms};

/// What the probes suggest, what the answer did and what that cost, each on its own line.
pub(crate) fn describe(e: &Evidence) -> String {
    let mut lines = probe_findings(e);
    lines.extend([actions(e), results(e)].map(|clauses| clauses.join("; ")));
    lines.join("\n")
}

/// Whether the policy has a freeze that this scenario's partitions never triggered.
pub(super) fn freeze_never_fired(e: &Evidence) -> bool {
    e.freeze_misses_partition && !e.timing.freeze.occurred() && e.outcome.longest_overlap > ms(0)
}

fn is_loss(e: &Evidence) -> bool {
    e.scenario.key == "lost"
}

fn actions(e: &Evidence) -> Vec<String> {
    let (o, timing) = (&e.outcome, &e.timing);
    let mut clauses = Vec::new();
    // A database that is lost needs no freeze.
    if !is_loss(e) || timing.freeze.occurred() {
        clauses.push(timing.freeze.describe(Site::East, "frozen", o.runs));
    }
    clauses.push(timing.promotion.describe(Site::West, "promoted", o.runs));
    let events = [
        (
            timing.resumed,
            "the freeze was lifted while the East was still partitioned",
        ),
        (timing.failbacks, "the primary moved back to the East"),
    ];
    for (runs, event) in events.into_iter().filter(|(runs, _)| *runs > 0) {
        clauses.push(format!("in {runs} of {} runs, {event}", o.runs));
    }
    if o.freezes > 0 && o.page(true).is_none() && !is_loss(e) {
        clauses.push("the primary was still frozen at the end".into());
    }
    if is_loss(e) && o.promotions + o.promotions_without_majority + o.promotions_without_database == 0 {
        clauses.push("neither surviving orchestrator requested a promotion".into());
    }
    if o.promotions_without_majority > 0 {
        clauses.push("this policy requested promotions without a majority, which has no effect".into());
    }
    if o.promotions_without_database > 0 {
        clauses.push("this policy tried to promote a site that has no database, which has no effect".into());
    }
    clauses
}

fn results(e: &Evidence) -> Vec<String> {
    let o = &e.outcome;
    let mut clauses = vec![format!(
        "the average run had {} of write downtime, {} stranded and {} of repair",
        seconds(o.downtime()),
        writes(o.stranded_per_run()),
        hours_of(o.repair()),
    )];
    // A shorter overlap would be printed as zero.
    if o.longest_overlap > ms(50) {
        clauses.push(format!(
            "both coasts accepted writes for up to {}",
            seconds(o.longest_overlap)
        ));
    }
    clauses.push(page_afterwards(o.page(true)));
    clauses
}

/// The probes use made-up inputs, so their findings are worded as hypotheticals.
fn probe_findings(e: &Evidence) -> Vec<String> {
    let (probes, o) = (&e.probes, &e.outcome);
    let answer = e.scenario.system.chosen.map_or("this policy", |_| "these settings");
    let never_tried = is_loss(e) && o.promotions + o.promotions_without_majority + o.promotions_without_database == 0;
    let findings = [
        (
            freeze_never_fired(e),
            "on other inputs",
            "freeze the East, but not in a partition, where the East can still reach its own database",
        ),
        (probes.freezes_when_healthy, "even with no fault", "freeze the primary"),
        (
            probes.promotes_when_healthy,
            "even with no fault",
            "promote another site",
        ),
        (
            never_tried && probes.refuses_any_lag,
            "with an unresponsive primary",
            "promote a replica with no lag, but not one with the normal lag of 0.3 s",
        ),
    ];
    let found = findings.into_iter().filter(|(applies, ..)| *applies);
    found
        .map(|(_, when, response)| format!("{when}, {answer} would {response}"))
        .collect()
}

/// Downtime, stranded writes and any timeline are left out, because the reference's would reveal its timeouts.
pub(crate) fn series(e: &Evidence) -> Vec<Series> {
    let per_run = |name, worse| Signal { name, unit: "", decimals: 1, worse };
    let harmful = if is_loss(e) {
        Worse::LowerBy(0.5)
    } else {
        Worse::HigherBy(0.5)
    };
    let promotions = per_run("the number of promotions per run", harmful);
    let overlap = Signal {
        name: "the longest time with both coasts accepting writes",
        unit: "s",
        decimals: 1,
        worse: Worse::HigherBy(1.0),
    };
    let mut series = vec![
        promotions.overall(e.outcome.promotions_per_run()),
        overlap
            .overall(e.outcome.longest_overlap.as_secs())
            .explaining(&["both_coasts"]),
    ];
    // In a flapping link, correct answers differ in how often they freeze.
    if e.scenario.key != "flapping" {
        let freezes = per_run("the number of freezes per run", Worse::HigherBy(0.5));
        series.push(
            freezes
                .overall(e.outcome.freezes_per_run())
                .explaining(&["freezes", "write_downtime"]),
        );
    }
    series
}

/// Describes the page latency at the end of a run, as a clause.
pub(crate) fn page_afterwards(t: Option<Time>) -> String {
    match t {
        Some(_) => format!("mean page latency was {} at the end of the run", page_time(t)),
        None => "no pages could be served at the end of the run".into(),
    }
}
