//! A step's scorecard: every result against its limit and, after a pass, against other answers.

mod text;

pub(crate) use feedback::scorecard::keep_best;
pub(crate) use text::{narrow_passes, render};

use crate::check::Session;
use anyhow::{Context, Result};
use design_schema::comparisons::{COMPARISONS_FILE, Compared, Comparisons};
use std::path::{Path, PathBuf};
use workbook::steps::StepId;

/// The precomputed results of the answers that a step's scorecard compares with.
pub(crate) fn rivals(session: &Session, at: StepId) -> Result<Vec<Compared>> {
    let path = design_folder(session, at).join(COMPARISONS_FILE);
    let damaged = || missing_or_damaged(session, &path);
    let text = workbook::read_text(&path).with_context(damaged)?;
    let mut all: Comparisons = toml::from_str(&text).ok().with_context(damaged)?;
    all.remove(session.catalogue.kind(at).word()).with_context(damaged)
}

/// The folder with the design's manifest and generated results.
pub(crate) fn design_folder(session: &Session, at: StepId) -> PathBuf {
    let designs = session.workspace.root.join("crates/designs");
    designs.join(&session.catalogue.entry(at).folder)
}

pub(crate) fn missing_or_damaged(session: &Session, path: &Path) -> String {
    let shown = session.workspace.display_path(path);
    format!("{shown} is missing or damaged; restore it from git or a fresh download")
}
