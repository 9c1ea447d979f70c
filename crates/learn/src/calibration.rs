//! `cargo learn calibration`: scores how often the learner's 90% intervals contained the result.

mod chart;
mod report;

use crate::check::Session;
use anyhow::{Result, bail};
use cli_support::Outcome;
use cli_support::term::{self, Tone, say};
use cli_support::text;
use judge::calibration::Calibration;
use judge::worksheet::{Interval, Question, Sheet, Side, asked};
use std::path::Path;
use workbook::simulator::Simulator;
use workbook::steps::Entry;
use workbook::worksheet::WorksheetFile;

/// One design's first commit.
struct Committed<'a> {
    entry: &'a Entry,
    /// The intervals, paired with the version of the question they answered.
    first: Vec<(&'a Question, Interval)>,
}

/// A scored interval.
struct ScoredInterval {
    /// `02 busy_slots`.
    name: String,
    /// Where the result falls relative to the interval.
    side: Side,
    /// The interval's bounds as multiples of the result.
    relative: (f64, f64),
}

/// One design's scores, which are empty until its worksheet is committed.
struct DesignScore<'a> {
    entry: &'a Entry,
    counted: Calibration,
    scored: Vec<ScoredInterval>,
}

/// `cargo learn calibration`.
pub(crate) fn calibration(session: &Session, svg: Option<&Path>) -> Result<Outcome> {
    if let Some(path) = svg {
        chart::may_write(path)?;
    }
    let commits = commits(session)?;
    let entries = commits.iter().filter(|c| !c.first.is_empty()).map(|c| c.entry);
    let asked: Vec<String> = entries.clone().map(Entry::number).collect();
    if asked.is_empty() {
        say(&report::no_commit(&session.term, commits.first().map(|c| c.entry)));
        return Ok(Outcome::Done);
    }
    let text = format!("· running the simulator for {} …\n\n", asked.join(", "));
    say(&session.term.tone(Tone::Faint, &text));
    let simulator = Simulator::ready(&session.workspace, entries)?;
    let parts: Vec<DesignScore> = commits
        .iter()
        .map(|c| score_commit(c, &simulator))
        .collect::<Result<_>>()?;
    let mut all = Calibration::default();
    parts.iter().for_each(|p| all.join(&p.counted));
    say(&report::report(&session.term, &parts, &all));
    if let Some(path) = svg {
        chart::write(path, &parts, &all)?;
        say(&format!("\nSaved the chart to {}.\n", path.display()));
    }
    Ok(Outcome::Done)
}

/// Collects first commits from worksheets and saved progress, reporting unreadable worksheets.
fn commits(session: &Session) -> Result<Vec<Committed<'_>>> {
    let progress = session.store.read()?;
    let mut commits = Vec::new();
    for entry in &session.catalogue.entries {
        let remembered = progress.design(&entry.folder);
        let written: Option<Sheet> = match WorksheetFile::read(&session.workspace, entry) {
            Ok(disk) => Some(disk.sheet),
            Err(e) => {
                let counts = if remembered.first.is_empty() {
                    "its intervals are not counted"
                } else {
                    "using the first commit recorded in your progress file"
                };
                term::warn(&format!(
                    "note: design {}: {}; {counts}",
                    entry.number(),
                    text::one_line(&format!("{e:#}"))
                ));
                if remembered.first.is_empty() {
                    continue;
                }
                None
            }
        };
        // Saved progress takes precedence, because a worksheet can be edited by hand.
        let first = |id: &str| remembered.first_of(id).or_else(|| written.as_ref()?.answer(id)?.first);
        let first = asked(&entry.manifest.questions, |id| first(id).is_some())
            .into_iter()
            .filter_map(|q| Some((q, first(&q.id)?)))
            .collect();
        commits.push(Committed { entry, first });
    }
    if commits.is_empty() {
        bail!(
            "no worksheet can be read; fix the first one listed above, or replace it with a copy of its starter worksheet"
        );
    }
    Ok(commits)
}

/// Scores a commit, running the simulator only if it has intervals.
fn score_commit<'a>(commit: &Committed<'a>, simulator: &Simulator) -> Result<DesignScore<'a>> {
    let mut part = DesignScore { entry: commit.entry, counted: Calibration::default(), scored: Vec::new() };
    if commit.first.is_empty() {
        return Ok(part);
    }
    let truths = simulator.truths(commit.entry, commit.first.iter().map(|(q, _)| *q))?;
    for ((q, interval), truth) in commit.first.iter().zip(truths) {
        let name = format!("{} {}", commit.entry.number(), q.id);
        match part.counted.add(*interval, truth, q.scale) {
            Ok(side) => {
                part.scored
                    .push(ScoredInterval { name, side, relative: (interval.low / truth, interval.high / truth) })
            }
            Err(why) => term::warn(&format!("note: {name} is not counted: {why}")),
        }
    }
    Ok(part)
}
