//! A step's scorecard: every result against its limit and, after a pass, against other answers.

mod text;

pub(crate) use feedback::scorecard::keep_best;
pub(crate) use text::{render, summary};

use crate::check::Session;
use anyhow::{Context, Result};
use design_schema::comparisons::{COMPARISONS_FILE, Compared, Comparisons};
use judge::{Report, price};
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

/// What the answer that passed with these reports pays, if the step has a price.
pub(crate) fn price(session: &Session, at: StepId, reports: &[Report]) -> Result<Option<String>> {
    let Some(declared) = session.catalogue.step(at).price() else {
        return Ok(None);
    };
    let design = design_folder(session, at);
    let alternatives = price::read_alternatives(&design, session.catalogue.kind(at).word())
        .ok()
        .with_context(|| missing_or_damaged(session, &design.join(price::PRICES_FILE)))?;
    Ok(price::text(&declared, reports, &alternatives))
}

fn design_folder(session: &Session, at: StepId) -> PathBuf {
    let designs = session.workspace.root.join("crates/designs");
    designs.join(&session.catalogue.entry(at).folder)
}

fn missing_or_damaged(session: &Session, path: &Path) -> String {
    let shown = session.workspace.display_path(path);
    format!("{shown} is missing or damaged; restore it from git or a fresh download")
}
