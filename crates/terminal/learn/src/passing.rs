//! Keeps each Rust step's latest passing answer, so that an experiment can be undone, and its customers' first scores.
//!
//! The files are in `.learn/passing/`. An exercise's `kept/` would not do, because a backup there is never replaced and
//! is tracked by git, and watch mode sees a pass on every save. No problem with these files may block a verdict.

use crate::check::{self, Session};
use crate::reset::same_text;
use anyhow::{Context, Result, bail};
use cli_support::files;
use cli_support::term::say;
use design_schema::manifest::StepKind;
use judge::score::Score;
use serde::{Deserialize, Serialize};
use std::fs;
use std::path::PathBuf;
use workbook::progress::Progress;
use workbook::steps::StepId;

const FOLDER: &str = "passing";
/// Version of the files' format.
const SCHEMA: u32 = 1;
/// The size of the largest file that is written or read.
const MAX_BYTES: usize = 1_000_000;

/// One step's file. The field names are part of the format.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Record {
    schema: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    first: Vec<Score>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    won: Vec<Score>,
}

/// The text of a Rust step's answer as it is now.
pub(crate) fn current_text(session: &Session, at: StepId) -> Option<String> {
    let is_rust = session.catalogue.kind(at) != StepKind::Predict;
    is_rust.then(|| fs::read_to_string(session.answer_path(at)).ok())?
}

/// The text of the step's latest passing answer.
pub(crate) fn text(session: &Session, at: StepId) -> Option<String> {
    read(session, at)?.text
}

pub(crate) fn set_text(session: &Session, at: StepId, text: &str) {
    update(session, at, |record| record.text = Some(text.to_owned()));
}

/// How the answer that the learner started from served the customers. Empty until one has been measured.
pub(crate) fn first_scores(session: &Session, at: StepId) -> Vec<Score> {
    read(session, at).unwrap_or_default().first
}

pub(crate) fn set_first_scores(session: &Session, at: StepId, scores: Vec<Score>) {
    update(session, at, |record| (record.first, record.won) = (scores, Vec::new()));
}

/// How the latest answer that satisfied the requested customer served both. Empty until there is one.
pub(crate) fn winning_scores(session: &Session, at: StepId) -> Vec<Score> {
    read(session, at).unwrap_or_default().won
}

pub(crate) fn set_winning_scores(session: &Session, at: StepId, scores: Vec<Score>) {
    update(session, at, |record| record.won = scores);
}

/// Whether the answer differs from the latest one that passed, or `None` if that isn't kept.
pub(crate) fn is_edited(session: &Session, at: StepId) -> Option<bool> {
    let kept = text(session, at)?;
    Some(!fs::read(session.answer_path(at)).is_ok_and(|current| same_text(&current, &kept)))
}

/// For a step that no longer passes, the line that says how to get the passing answer back. Empty if that can't help.
pub(crate) fn restore_advice(session: &Session, at: StepId) -> String {
    // After a reset, the learner has chosen to start again.
    let is_solved = |progress: Progress| progress.step(&session.catalogue.key(at)).solved.is_some();
    if is_edited(session, at) != Some(true) || !session.store.read().is_ok_and(is_solved) {
        return String::new();
    }
    let command = format!("cargo learn restore {}", session.catalogue.short(at));
    session
        .term
        .labelled_command("  To get your passing answer back: ", &command)
}

fn path(session: &Session, at: StepId) -> PathBuf {
    let (design, kind) = (&session.catalogue.entry(at).folder, session.catalogue.kind(at).word());
    session
        .workspace
        .records
        .join(FOLDER)
        .join(format!("{design}.{kind}.toml"))
}

/// A missing, damaged or oversized file is an empty record. Returns `None` for another release's, which is left alone.
fn read(session: &Session, at: StepId) -> Option<Record> {
    #[derive(Deserialize)]
    struct Head {
        schema: u32,
    }
    let path = path(session, at);
    let fits = fs::metadata(&path).is_ok_and(|file| file.len() <= MAX_BYTES as u64);
    let source = fits
        .then(|| fs::read_to_string(&path).ok())
        .flatten()
        .unwrap_or_default();
    if toml::from_str(&source).is_ok_and(|head: Head| head.schema != SCHEMA) {
        return None;
    }
    Some(toml::from_str(&source).unwrap_or(Record { schema: SCHEMA, ..Record::default() }))
}

/// A failure is only noted, because the verdict stands without the file.
fn update(session: &Session, at: StepId, change: impl FnOnce(&mut Record)) {
    let Some(before) = read(session, at) else { return };
    let mut after = before.clone();
    change(&mut after);
    if after != before
        && let Err(error) = write(session, at, after).context("your passing answer could not be kept")
    {
        say(&check::note(session, &error));
    }
}

fn write(session: &Session, at: StepId, record: Record) -> Result<()> {
    let source = toml::to_string(&record)?;
    if source.len() > MAX_BYTES && record.text.is_some() {
        // An earlier text must not be taken for the latest.
        write(session, at, Record { text: None, ..record })?;
        bail!("it is larger than {} MB", MAX_BYTES / 1_000_000);
    }
    let folder = session.workspace.records.join(FOLDER);
    fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    files::sweep_old(&folder);
    files::write_atomically(&path(session, at), &source)
}
