//! Formats the list of designs and steps.

use crate::check::Session;
use crate::claim::{self, Status};
use crate::show;
use anyhow::Result;
use cli_support::term::{Tone, display_width};
use std::ops::Range;
use workbook::progress::Progress;
use workbook::steps::{Catalogue, StepId};

/// One line per design and a total, with the steps of the design that has `current`.
pub(crate) fn overview(session: &Session, current: Option<StepId>) -> Result<String> {
    let (catalogue, term) = (&session.catalogue, &session.term);
    let progress = session.store.read()?;
    let titles = catalogue.entries.iter().map(|e| display_width(&e.manifest.title));
    let title_width = titles.max().unwrap_or(0);
    let mut out = String::new();
    for (design, entry) in catalogue.entries.iter().enumerate() {
        let is_current = current.is_some_and(|at| at.design == design);
        let solved = solved_count(catalogue, &progress, catalogue.of_design(design));
        let steps = entry.manifest.steps.len();
        let mark = if solved == steps {
            term.tone(Tone::Good, "✓")
        } else {
            "·".to_owned()
        };
        let name = format!("{}  {:<title_width$}", entry.number(), entry.manifest.title);
        let name = if is_current {
            term.tone(Tone::Strong, &name)
        } else {
            name
        };
        let line = format!("{mark} {name}  {solved}/{steps}");
        let time = format!("  {:>3} min", minutes(catalogue, design));
        out += &line;
        if term.fits(display_width(&line) + time.len()) {
            out += &term.tone(Tone::Faint, &time);
        }
        out.push('\n');
        if is_current {
            out += &step_lines(session, &progress, design, current);
        }
    }
    let total = format!(
        "{} of {} steps solved. For another design's steps, run `cargo learn list NN`.",
        solved_count(catalogue, &progress, catalogue.all()),
        catalogue.all().count()
    );
    // The legend takes the place of a blank line, so that the list still fits 24 rows.
    let legend = current.map_or_else(|| "\n".into(), |at| legend(session, &progress, at.design));
    Ok(out + &legend + &term.hang("", 0, &total))
}

/// Every step of these designs. Scripts may read this format.
pub(super) fn in_full(session: &Session, designs: Range<usize>, current: Option<StepId>) -> Result<String> {
    let (catalogue, term) = (&session.catalogue, &session.term);
    let progress = session.store.read()?;
    let mut out = String::new();
    for design in designs {
        let entry = &catalogue.entries[design];
        out += &format!(
            "{}  {}\n",
            term.tone(Tone::Strong, &format!("{}  {}", entry.number(), entry.manifest.title)),
            term.tone(Tone::Faint, &format!("{} min", minutes(catalogue, design)))
        );
        out += &step_lines(session, &progress, design, current);
        if term.terminal {
            out += &format!("\n{}", legend(session, &progress, design));
        }
    }
    Ok(out)
}

/// How many of `steps` need no more work.
pub(crate) fn solved_count(catalogue: &Catalogue, progress: &Progress, steps: impl Iterator<Item = StepId>) -> usize {
    steps.filter(|at| !progress.step(&catalogue.key(*at)).is_open()).count()
}

fn minutes(catalogue: &Catalogue, design: usize) -> u32 {
    catalogue.of_design(design).map(|at| catalogue.step(at).minutes).sum()
}

fn is_claim_due(session: &Session, progress: &Progress, at: StepId) -> bool {
    let record = progress.step(&session.catalogue.key(at));
    record.solved.is_some() && matches!(claim::status(session, at, &record), Ok(Some(Status::Due)))
}

/// Explains the labels beside a design's steps.
fn legend(session: &Session, progress: &Progress, design: usize) -> String {
    let (catalogue, term) = (&session.catalogue, &session.term);
    let mut out = term.hang("in class", 11, "the step that is done in a taught class");
    if let Some(at) = catalogue
        .of_design(design)
        .find(|at| is_claim_due(session, progress, *at))
    {
        let meaning = format!(
            "predict a new scenario's result: `cargo learn claim {}`",
            catalogue.short(at)
        );
        out += &term.hang("claim due", 11, &meaning);
    }
    out
}

fn step_lines(session: &Session, progress: &Progress, design: usize, current: Option<StepId>) -> String {
    let mut out = String::new();
    for at in session.catalogue.of_design(design) {
        let record = progress.step(&session.catalogue.key(at));
        let step = session.catalogue.step(at);
        let state = show::state(&record, is_claim_due(session, progress, at));
        let mark = show::mark(session, &record, current == Some(at));
        let is_day_step = step.kind == session.catalogue.entry(at).manifest.day_step;
        let day = if is_day_step { "in class" } else { "" };
        let head = format!(
            "  {mark} {:<14} {:>3} min  {day:<9} ",
            session.catalogue.short(at),
            step.minutes
        );
        out += &if session.term.fits(display_width(&head) + display_width(&state)) {
            format!("{head}{state}\n")
        } else {
            format!("{}\n{}", head.trim_end(), session.term.hang("", 6, &state))
        };
    }
    out
}
