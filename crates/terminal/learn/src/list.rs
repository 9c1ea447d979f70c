//! `cargo learn list`: progress as text or, with `--format json` and `--out FILE`, in machine-readable form.
//!
//! The document has `schema` (1; incremented when a field is removed or changes meaning) and `steps`. Each step has
//! `design`, `step` (its command-line name), `kind`, `minutes`, `day_step` (part of the taught day), `state` (`open`,
//! `begun` or `solved`), `solved` (a timestamp or `null`), `tries`, `hints` and `current` (where `cargo learn`
//! resumes).

mod text;

pub(crate) use text::{overview, solved_count};

use crate::check::Session;
use anyhow::{Context, Result};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term;
use design_schema::manifest::StepKind;
use serde::Serialize;
use std::path::Path;

/// Output formats of `cargo learn list`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    #[default]
    Human,
    Json,
}

/// Version of the JSON format.
const SCHEMA: u32 = 1;

#[derive(Serialize)]
struct Document<'a> {
    schema: u32,
    steps: Vec<Row<'a>>,
}

#[derive(Serialize)]
struct Row<'a> {
    design: &'a str,
    step: String,
    kind: StepKind,
    minutes: u32,
    day_step: bool,
    state: &'static str,
    solved: Option<String>,
    #[serde(rename = "tries")]
    attempts: u32,
    hints: u32,
    current: bool,
}

/// Prints one design's steps, or else a list that fits a screen. Scripts get every step.
pub(crate) fn human(session: &Session, design: Option<usize>) -> Result<Outcome> {
    let current = session.current(None)?;
    term::say(&match design {
        Some(design) => text::in_full(session, design..design + 1, current)?,
        None if session.term.terminal => overview(session, current)?,
        None => text::in_full(session, 0..session.catalogue.entries.len(), current)?,
    });
    Ok(Outcome::Done)
}

/// Prints the list as JSON.
pub(crate) fn json(session: &Session, design: Option<usize>) -> Result<Outcome> {
    term::reserve_stdout();
    term::print_document(&document(session, design)?);
    Ok(Outcome::Done)
}

/// Writes the JSON to a file for the book to import. Redirecting in Windows PowerShell would produce UTF-16.
pub(crate) fn file(session: &Session, design: Option<usize>, path: &Path) -> Result<Outcome> {
    files::write_atomically(path, &document(session, design)?)?;
    term::say(&format!(
        "{}  saved your progress as JSON; import it on the book's “Your data” page\n",
        path.display()
    ));
    Ok(Outcome::Done)
}

fn document(session: &Session, design: Option<usize>) -> Result<String> {
    let progress = session.store.read()?;
    let current = session.current(None)?;
    let catalogue = &session.catalogue;
    let steps = catalogue
        .all()
        .filter(|at| design.is_none_or(|design| design == at.design))
        .map(|at| {
            let record = progress.step(&catalogue.key(at));
            let step = catalogue.step(at);
            Row {
                design: &catalogue.entry(at).folder,
                step: catalogue.short(at),
                kind: step.kind,
                minutes: step.minutes,
                day_step: step.kind == catalogue.entry(at).manifest.day_step,
                state: match (&record.solved, record.attempts) {
                    (Some(_), _) => "solved",
                    (None, 0) => "open",
                    (None, _) => "begun",
                },
                solved: record.solved,
                attempts: record.attempts,
                hints: record.hints,
                current: current == Some(at),
            }
        })
        .collect();
    let text = serde_json::to_string_pretty(&Document { schema: SCHEMA, steps })
        .context("the list cannot be written as JSON")?;
    Ok(text + "\n")
}
