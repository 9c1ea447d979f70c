//! `cargo learn report`: computes course points from saved progress, without running any tests.

mod csv;

use crate::check::Session;
use crate::claim::{self, Status};
use anyhow::{Context, Result};
use cli_support::Outcome;
use cli_support::term::{self, Term, Tone, say};
use design_schema::manifest::{Step, StepKind};
use design_schema::scorecard::Claim;
use serde::Serialize;
use workbook::opt_in;
use workbook::progress::{DesignRecord, StepRecord};
use workbook::steps::Entry;

/// Output formats of `cargo learn report`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    #[default]
    Human,
    Json,
    Csv,
}

/// Version of the JSON format.
const SCHEMA: u32 = 1;

/// The scoring rule, printed with the points.
const RULE: &str = "A solved step earns one point per minute of its time estimate. A prediction or claim earns its points when you commit it, whether it is right or wrong. Attempts, hints and solutions viewed early are reported but cost nothing, because a penalty would encourage guessing instead of asking and experimenting. The accuracy of your intervals is measured separately, by `cargo learn calibration`.";

/// The points for one step, or for its claim.
#[derive(Debug, PartialEq, Serialize)]
struct Row {
    step: String,
    /// The step's kind, or `claim`.
    kind: &'static str,
    /// `open`, `begun`, `committed` (a claim, or a worksheet with unexplained misses) or `solved`.
    state: &'static str,
    /// When it was solved, or committed.
    when: String,
    #[serde(rename = "tries")]
    attempts: u32,
    hints: u32,
    /// The learner chose to see the solution before the step was solved.
    solution_first: bool,
    points: u32,
    of: u32,
}

/// One design's points.
#[derive(Debug, PartialEq, Serialize)]
struct Design {
    design: String,
    title: String,
    points: u32,
    of: u32,
    /// The learner chose to see results before the predictions were committed.
    results_first: bool,
    short_version: bool,
    steps: Vec<Row>,
}

/// The points for all designs.
#[derive(Debug, PartialEq, Serialize)]
struct Report {
    schema: u32,
    rule: &'static str,
    points: u32,
    of: u32,
    designs: Vec<Design>,
}

/// `cargo learn report`.
pub(crate) fn report(session: &Session, format: Format) -> Result<Outcome> {
    if format != Format::Human {
        term::reserve_stdout();
    }
    let report = read(session)?;
    match format {
        Format::Json => {
            let text = serde_json::to_string_pretty(&report).context("the report cannot be written as JSON")?;
            term::print_document(&(text + "\n"));
        }
        Format::Csv => {
            say(&format!("{RULE}\n"));
            term::print_document(&csv::document(&report));
        }
        Format::Human => say(&human(&session.term, &report)),
    }
    if let Some(notice) = opt_in::notice(&session.catalogue) {
        say(&format!("\n{}", session.term.hang("", 0, &notice)));
    }
    Ok(Outcome::Done)
}

fn read(session: &Session) -> Result<Report> {
    let progress = session.store.read()?;
    let mut designs = Vec::new();
    for (index, entry) in session.catalogue.entries.iter().enumerate() {
        if opt_in::is_left_out(entry) {
            continue;
        }
        let record = progress.design(&entry.folder);
        let mut steps = Vec::new();
        for at in session.catalogue.of_design(index) {
            let short = session.catalogue.short(at);
            let done = progress.step(&session.catalogue.key(at));
            // A damaged claims file must not cost the learner their other points.
            let status = claim::status(session, at, &done).unwrap_or_else(|error| {
                term::warn(&format!("note: the claim of {short} is not counted: {error:#}"));
                Some(Status::Due)
            });
            steps.push(row(short.clone(), session.catalogue.step(at), &done, &record));
            steps.extend(status.map(|status| claim_row(&short, status)));
        }
        designs.push(design(entry, &record, steps));
    }
    Ok(Report {
        schema: SCHEMA,
        rule: RULE,
        points: designs.iter().map(|d| d.points).sum(),
        of: designs.iter().map(|d| d.of).sum(),
        designs,
    })
}

fn design(entry: &Entry, record: &DesignRecord, steps: Vec<Row>) -> Design {
    Design {
        design: entry.folder.clone(),
        title: entry.manifest.title.clone(),
        points: steps.iter().map(|s| s.points).sum(),
        of: steps.iter().map(|s| s.of).sum(),
        results_first: record.shown_anyway,
        short_version: record.short_version,
        steps,
    }
}

fn row(short: String, step: &Step, done: &StepRecord, design: &DesignRecord) -> Row {
    let committed = design.committed.as_ref().filter(|_| step.kind == StepKind::Predict);
    // Resetting a solved step does not forfeit its points.
    let (state, when) = match (committed, done.solved.as_ref().or(done.before_reset.as_ref())) {
        (committed, Some(solved)) => ("solved", committed.unwrap_or(solved).clone()),
        (Some(committed), None) => ("committed", committed.clone()),
        (None, None) if done.attempts > 0 => ("begun", String::new()),
        (None, None) => ("open", String::new()),
    };
    Row {
        step: short,
        kind: step.kind.word(),
        state,
        points: if when.is_empty() { 0 } else { step.minutes },
        when,
        attempts: done.attempts,
        hints: done.hints,
        solution_first: done.solution_shown,
        of: step.minutes,
    }
}

fn claim_row(short: &str, status: Status) -> Row {
    let (state, when, points) = match status {
        Status::Committed(when) => ("committed", when, Claim::MINUTES),
        Status::Locked | Status::Due => ("open", String::new(), 0),
    };
    Row {
        step: format!("{short}/claim"),
        kind: "claim",
        state,
        when,
        attempts: 0,
        hints: 0,
        solution_first: false,
        points,
        of: Claim::MINUTES,
    }
}

fn human(term: &Term, report: &Report) -> String {
    let mut out = String::new();
    for design in &report.designs {
        let number = design.design.split('-').next().unwrap_or_default();
        let head = format!("{number}  {}", design.title);
        out += &format!(
            "{}  {} of {} points\n",
            term.tone(Tone::Strong, &head),
            design.points,
            design.of
        );
        for s in &design.steps {
            let mark = if s.points > 0 {
                term.tone(Tone::Good, "✓")
            } else {
                "·".to_owned()
            };
            let mut state = match s.state {
                "open" => "not started",
                "begun" => "in progress",
                other => other,
            }
            .to_owned();
            if let Some((day, _)) = s.when.split_once('T') {
                state += &format!(" {day}");
            }
            for (n, one, many) in [(s.attempts, "attempt", "attempts"), (s.hints, "hint", "hints")] {
                match n {
                    0 => {}
                    1 => state += &format!(", 1 {one}"),
                    n => state += &format!(", {n} {many}"),
                }
            }
            if s.solution_first {
                state += ", solution viewed early";
            }
            let name = if s.kind == "claim" { "   its claim" } else { &s.step };
            let head = format!("  {mark} {name:<14} {:>3} of {:>3}  ", s.points, s.of);
            out += &term.hang(&head, term::display_width(&head), &state);
        }
        if design.short_version {
            out += &term.hang("", 4, "took the short version");
        }
        if design.results_first {
            let text = "results were viewed before the predictions were committed";
            out += &term.hang("", 4, text);
        }
    }
    out += &format!(
        "{}\n\n",
        term.tone(
            Tone::Strong,
            &format!("Total  {} of {} points", report.points, report.of)
        )
    );
    out + &term.hang("", 0, RULE)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step(kind: StepKind) -> Step {
        Step {
            kind,
            minutes: 20,
            serves: vec![1],
            task: "t".into(),
            hints: Default::default(),
            scorecard: None,
            claim: None,
            price: None,
            customers: None,
            see_also: None,
        }
    }

    #[test]
    fn attempts_and_hints_are_free_and_a_commit_earns_points() {
        let when = Some("2026-01-02T03:04:05Z".to_owned());
        let solved = StepRecord { attempts: 9, hints: 3, solved: when.clone(), ..StepRecord::default() };
        let put_back = StepRecord { solved: None, before_reset: when, ..solved.clone() };
        let committed = DesignRecord { committed: Some("2026-01-01T00:00:00Z".into()), ..DesignRecord::default() };
        let nothing = (StepRecord::default(), DesignRecord::default());
        let of = |kind, done: &StepRecord, design: &DesignRecord| {
            let row = row("02/x".into(), &step(kind), done, design);
            (row.state, row.points)
        };
        let predict = StepKind::Predict;
        let operate = StepKind::Operate;
        assert_eq!(of(operate, &solved, &nothing.1), ("solved", 20));
        assert_eq!(of(operate, &put_back, &nothing.1), ("solved", 20));
        assert_eq!(of(operate, &nothing.0, &committed), ("open", 0));
        assert_eq!(
            of(operate, &StepRecord { attempts: 2, ..nothing.0.clone() }, &nothing.1),
            ("begun", 0)
        );
        assert_eq!(of(predict, &nothing.0, &committed), ("committed", 20));
        assert_eq!(of(predict, &solved, &committed), ("solved", 20));
        assert_eq!(of(predict, &nothing.0, &nothing.1), ("open", 0));
    }
}
